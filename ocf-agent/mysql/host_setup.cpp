// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host_setup.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/model/cluster/setting_advice.h"
#include "lib/model/server/outside_source.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/cluster_settings.h"
#include "ocf-agent/mysql/host/promise_watch.h"
#include "ocf-agent/mysql/host/unsafe_tables.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>
#include <filesystem>

namespace mmm::mysql {

namespace {

/// Every host whose server this one can ask: those the cluster named, the masters, and those with a
/// mapped address.
std::vector<std::string> known_peers(const ocf::Call& call, const Settings& settings)
{
    std::vector<std::string> hosts = call.environment.lists.all;
    hosts.append_range(settings.masters);
    for (const auto& [host, address] : settings.host_map) {
        hosts.push_back(host);
    }
    std::ranges::sort(hosts);
    hosts.erase(std::ranges::unique(hosts).begin(), hosts.end());
    std::erase(hosts, call.environment.node);
    return hosts;
}

/// What a distribution's package enables, by the links that systemd follows.
std::vector<std::string> enabled_units()
{
    std::vector<std::string> units;
    for (const std::string_view unit :
         {"multi-user.target.wants/mariadb.service",
          "multi-user.target.wants/mysql.service",
          "multi-user.target.wants/mysqld.service",
          "sockets.target.wants/mariadb.socket"}) {
        std::error_code ignored;
        const auto link = std::filesystem::path("/etc/systemd/system") / unit;
        if (std::filesystem::is_symlink(link, ignored)) {
            units.push_back(link.filename());
        }
    }
    return units;
}

std::vector<std::string> names_of_source(const Settings& settings)
{
    const auto source = model::parse_outside_source(settings.source);
    return source ? std::vector{source->host, host_address(settings, settings.source).value_or("")}
                  : std::vector<std::string>();
}

model::PreflightSetup read_setup(const Settings& settings)
{
    const auto accounts = read_accounts(settings);
    return {
        .replication_password_length = accounts ? accounts->replication.password.size() : 0,
        .enabled_units = enabled_units(),
        .source = names_of_source(settings)};
}

} // namespace

Result<PreflightReport>
look_at_setup(const ocf::Call& call, const Settings& settings, const ForeseeSetup& foresee)
{
    auto server = connect_local(settings, call.deadline);
    RETURN_IF_ERROR(server);
    auto facts = (*server)->read_facts();
    auto read = (*server)->read_settings();
    RETURN_IF_ERROR(facts);
    RETURN_IF_ERROR(read);
    const auto address = host_address(settings, call.environment.node);
    // As others see the server, who come to this host's own address.
    const auto outside =
        connect_host(settings, call.environment.node, call.deadline.within(peer_budget));
    const auto refusal = address && !outside ? outside.error() : Error();
    model::PreflightHost self{
        call.environment.node,
        address ? *address : "",
        settings.is_master(call.environment.node),
        std::move(*facts),
        std::move(*read),
        refusal.message,
        !settings.source.empty() || settings.masters.size() > 2,
        refusal.number};
    auto peers = observe_for_preflight(
        settings, known_peers(call, settings), call.deadline.within(peer_budget));
    auto setup = read_setup(settings);
    if (foresee) {
        foresee(self, peers, setup);
    }
    PreflightReport report;
    if (!address) {
        report.faults.push_back(address.error().message);
    }
    for (const auto& fault : model::preflight_faults(self, peers, setup)) {
        (fault.is_warning ? report.warnings : report.faults)
            .push_back(cat(fault.host, ": ", fault.text()));
    }
    const auto& node = call.environment.node;
    if (const auto tables = find_tables_without_transactions(settings.datadir);
        tables && !tables->empty()) {
        report.warnings.push_back(cat(node, ": ", model::engines_fault(*tables).text()));
    }
    // Before the cluster is there, no Corosync tells.
    if (const auto lease =
            find_lease_fault(settings, call.deadline.within(tool_budget)).value_or({})) {
        report.warnings.push_back(cat(node, ": ", lease->text()));
    }
    return report;
}

Result<std::vector<std::string>> run_preflight(const ocf::Call& call, const Settings& settings)
{
    auto report = look_at_setup(call, settings);
    RETURN_IF_ERROR(report);
    return std::move(report->faults);
}

std::vector<std::string> cluster_warnings(const ocf::Call& call)
{
    // A tool is called for each setting of each resource.
    constexpr std::chrono::seconds settings_budget{12};
    const auto configuration = read_cluster_settings(call.deadline.within(settings_budget));
    if (!configuration && configuration.error().code == Errc::timeout) {
        return {
            cat("not checked: the cluster's settings (",
                configuration.error().message,
                "); mmm_control status checks them too")};
    }
    if (!configuration) {
        log::debug(configuration.error().message);
        return {};
    }
    std::vector<std::string> lines;
    if (configuration->resources.empty()) {
        return lines; // the cluster is there, and has yet to be configured
    }
    for (const auto& advice : model::setting_advice(*configuration)) {
        lines.push_back(cat("the cluster: ", advice.reason, "; ", advice.command));
    }
    return lines;
}

} // namespace mmm::mysql
