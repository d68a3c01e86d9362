// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/observe/snapshot_reader.h"

#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/config/history_file.h"
#include "lib/config/option_file.h"
#include "lib/db/server.h"
#include "lib/node/configured_settings.h"
#include "lib/node/settings.h"
#include "lib/tools/adapters/backup_times_file.h"
#include "lib/tools/adapters/corosync_file.h"

namespace mmm::monitoring {

namespace {

constexpr std::chrono::milliseconds server_budget{1000};
constexpr std::chrono::milliseconds forecast_budget{2000};

/// Empty without the file: a site may do without it.
Result<std::optional<db::Account>> read_monitoring_account()
{
    const auto path = environment_value("MMM_MONITOR_FILE", "/etc/mmm-ha/monitor.cnf");
    if (::access(path.c_str(), F_OK) != 0) {
        return std::optional<db::Account>();
    }
    const auto groups = config::read_secret_option_file(path, config::SecretFor::group);
    RETURN_IF_ERROR(groups);
    if (groups->size() != 1 || !groups->begin()->second.contains("password")) {
        return Error{
            Errc::bad_on_this_host,
            cat("could not use \"",
                path,
                "\": the file must have exactly one group, [ACCOUNT_NAME], with password=...")};
    }
    const auto& [user, options] = *groups->begin();
    return std::optional(db::Account{user, options.find("password")->second});
}

/// From Corosync's file, so that a node keeps its labels while Pacemaker does not answer there.
void identify_cluster(model::Observation& seen)
{
    const auto text =
        read_whole_file(environment_value("MMM_COROSYNC_FILE", "/etc/corosync/corosync.conf"));
    const auto file = cluster::parse_corosync_file(text);
    seen.cluster_name = text.empty()
                            ? model::value_of(seen.cluster.configuration.properties, "cluster-name")
                            : file.cluster_name;
    const bool has_address = !file.nodes.empty() && !file.nodes.front().addresses.empty();
    seen.cluster_address = has_address ? file.nodes.front().addresses.front() : "";
}

/// Verifies a server wherever the agent does. Only root can record that a server has the cluster's
/// certificate, so these programs do not try one that the agent has not verified yet.
db::Endpoint monitoring_endpoint(const mysql::Settings& settings, const std::string& address)
{
    auto endpoint = mysql::endpoint_at(settings, address);
    // The site's key, and perhaps its CA file, may be readable only by the server.
    endpoint.tls_certificate.clear();
    endpoint.tls_key.clear();
    if (endpoint.tls != db::Tls::required || ::access(endpoint.tls_ca.c_str(), R_OK) != 0) {
        endpoint.tls = db::Tls::preferred;
        endpoint.tls_ca.clear();
    }
    return endpoint;
}

AskServer asking_as(const db::Account& account, const model::ResourceDefinition& database)
{
    const auto settings = mysql::configured_settings(database);
    return [=](model::HostFacts host, Deadline deadline) {
        const auto endpoint =
            monitoring_endpoint(settings, host.address.empty() ? host.name : host.address);
        const auto server = db::connect_server(endpoint, account, deadline);
        if (auto facts = server ? (*server)->read_facts() : server.error()) {
            host.facts = *std::move(facts);
        } else {
            host.error = facts.error().message;
            host.error_number = facts.error().number;
        }
        return host;
    };
}

} // namespace

SnapshotReader::SnapshotReader(
    std::string resource,
    std::chrono::seconds max_age,
    std::string memo_file,
    std::chrono::milliseconds pacemaker_timeout)
    : resource_(std::move(resource))
    , max_age_(max_age)
    , pacemaker_timeout_(pacemaker_timeout)
    , tools_(environment_value("MMM_PACEMAKER_TOOLS", "/usr/sbin"))
    , observer_(tools_, std::move(memo_file))
{
}

const model::ClusterSnapshot& SnapshotReader::get()
{
    if (!fresh_until_.passed()) {
        return snapshot_;
    }
    const auto directory = environment_value("MMM_HISTORY_DIRECTORY", model::lasting_directory);
    model::Observation seen;
    seen.taken_at = wall_clock();
    if (const auto observed = observe(seen); !observed) {
        const auto recorded = config::resources_with_history(directory);
        seen.unread = observed.error().message;
        seen.roles.database = resource_.empty() && recorded.size() == 1 ? recorded[0] : resource_;
    }
    tell_once("cluster", seen.unread);
    identify_cluster(seen);
    seen.backups = config::read_backup_times(seen.roles.database, directory);
    const auto history = config::HistoryFile(seen.roles.database, directory).read();
    tell_once("history", history ? "" : history.error().message);
    snapshot_ = model::make_snapshot(std::move(seen), history.value_or({}), local_time_and_zone);
    fresh_until_ = Deadline::after(max_age_);
    ++generation_;
    return snapshot_;
}

Result<> SnapshotReader::observe(model::Observation& seen)
{
    const cluster::PacemakerTools pacemaker(tools_);
    const auto deadline = Deadline::after(pacemaker_timeout_);
    auto status = read_status_with_transfers(pacemaker, deadline);
    RETURN_IF_ERROR(status);
    auto configuration = cluster::read_cluster_configuration(pacemaker, deadline);
    RETURN_IF_ERROR(configuration);
    seen.cluster = {*std::move(status), *std::move(configuration)};
    auto roles = model::view_roles(seen.cluster, resource_);
    RETURN_IF_ERROR(roles);
    seen.roles = *std::move(roles);
    if (!seen.roles.standby_of().empty()) {
        const auto lag = model::attribute_name("lag", seen.roles.database);
        seen.roles.add_source_lags(pacemaker.read_attribute_of_all(lag, deadline).value_or({}));
    }

    const auto account = read_monitoring_account();
    tell_once("account", account ? "" : account.error().message);
    seen.is_by_monitor = true;
    if (!account || !*account) {
        seen.not_asked = account ? "there is no monitoring account" : account.error().message;
        seen.way_to_ask = "create the account and /etc/mmm-ha/monitor.cnf; see \"man mmm_agentx\"";
    }
    const auto ask = seen.not_asked.empty() ? asking_as(**account, seen.roles.definition) : nullptr;
    // The forecast calls several of Pacemaker's tools, so it also gets what the status has left
    // over.
    observer_.complete(
        seen, ask, server_budget, Deadline::after(deadline.remaining() + forecast_budget));
    for (const auto& server : seen.servers) {
        tell_once(server.name, server.error);
    }
    const auto& loss = seen.writer_loss;
    const bool is_unknown = loss && loss->outcome == model::Outcome::unknown;
    tell_once("forecast", is_unknown ? to_text(loss->objections.front()) : "");
    return {};
}

void SnapshotReader::tell_once(const std::string& about, const std::string& what)
{
    auto& told = told_[about];
    if (told == what) {
        return;
    }
    if (what.empty()) {
        log::notice(cat(about, ": the problem reported earlier is gone"));
    } else {
        log::warning(cat(about, ": ", what));
    }
    told = what;
}

} // namespace mmm::monitoring
