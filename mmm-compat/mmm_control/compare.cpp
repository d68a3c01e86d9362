// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/compare.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/model/following/stopped_replicas.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/doubted_tables.h"
#include "lib/node/term_store.h"
#include "lib/tools/compare/schema_comparison.h"
#include "lib/tools/compare/xa_comparison.h"
#include "mmm-compat/mmm_control/login_file.h"
#include "mmm-compat/mmm_control/watch.h"

#include <algorithm>
#include <memory>

namespace mmm::control {
namespace {

/// The hosts that the command names, or all but the writer.
Result<std::vector<const model::Host*>>
hosts_to_compare(const model::MmmView& roles, const Command& command, const std::string& reference)
{
    for (const auto& name : command.arguments) {
        if (roles.find_host(name) == nullptr || name == reference) {
            return Error{
                Errc::bad_parameter,
                name == reference ? cat(name, " is the writer; name the hosts to compare with it")
                                  : cat("there is no host '", name, "'")};
        }
    }
    std::vector<const model::Host*> hosts;
    for (const auto& host : roles.hosts) {
        if (host.name != reference &&
            (command.arguments.empty() || contains(command.arguments, host.name))) {
            hosts.push_back(&host);
        }
    }
    if (hosts.empty()) {
        return Error{Errc::refused, "the cluster has no other host"};
    }
    return hosts;
}

void note_missing_privileges(
    const ComparedServer& server, const Command& command, model::HostComparison& found)
{
    if (server.missing_privileges.empty()) {
        return;
    }
    const auto* remedy = model::is_outside(server.name)
                             ? "type the statements of \"mmm_site grants\" there"
                             : "mmm_config host, on that host";
    found.covers_crash = false;
    found.omissions.push_back(
        {std::nullopt,
         cat("whatever the account cannot see: on ",
             server.name,
             " it lacks ",
             join(server.missing_privileges, ", "),
             " on *.*. Next: ",
             command.login.empty() ? remedy : "grant these")});
}

Result<db::Account> comparing_account(const mysql::Settings& settings, const Command& command)
{
    const auto accounts = mysql::read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    return command.login.empty() ? accounts->agent : account_in(command.login);
}

bool lacks_memory_rows(const model::Host* host)
{
    return host != nullptr && host->crash && !host->crash->emptied.empty();
}

bool is_doubted(const model::Host& host)
{
    return host.is_known_to_differ() || host.has_inherited_data() ||
           (host.crash && host.crash->is_of_crash());
}

/// False for a host whose rows differ on purpose, or cannot be read.
bool replicates_everything(const model::Host& host)
{
    return host.running && host.why() != model::HostReason::quarantine && host.bystander.empty() &&
           host.filter.empty();
}

/// The first host that the command names is the reference. Further ones limit the comparison.
Result<std::vector<const model::Host*>>
peers_to_compare(const model::MmmView& roles, const Command& command, const std::string& reference)
{
    for (const auto& name : command.arguments) {
        if (roles.find_host(name) == nullptr) {
            return Error{Errc::bad_parameter, formatted("there is no host '{}'", name)};
        }
    }
    std::vector<const model::Host*> hosts;
    for (const auto& host : roles.hosts) {
        if (host.name != reference && replicates_everything(host) &&
            (command.arguments.size() < 2 || contains(command.arguments, host.name))) {
            hosts.push_back(&host);
        }
    }
    if (hosts.empty()) {
        return Error{
            Errc::refused,
            formatted(
                "there is no writer, and no other host to compare {} with. Next: mmm_control why",
                reference)};
    }
    return hosts;
}

/// In a cluster without a writer. Empty if no master runs.
std::string reference_among_peers(const model::MmmView& roles, const Command& command)
{
    if (!command.arguments.empty()) {
        return command.arguments.front();
    }
    const auto master = std::ranges::find_if(roles.hosts, [](const model::Host& host) {
        return host.mode == model::HostMode::master && replicates_everything(host);
    });
    return master == roles.hosts.end() ? "" : master->name;
}

model::TablesInDoubt find_tables_in_doubt(
    const model::MmmView& roles, const Command& command, const model::ComparisonReport& report)
{
    model::TablesInDoubt in_doubt{.are_all = !command.is_automatic};
    for (const auto& host : roles.hosts) {
        if (report.is_among_peers
                ? host.name == report.reference
                : command.arguments.empty() || contains(command.arguments, host.name)) {
            in_doubt.add(
                host.comparison,
                host.crash,
                host.crash ? mysql::read_doubted_tables(roles.database, host.name, *host.crash)
                           : std::nullopt);
        }
    }
    // Without a writer there is nothing to refill them from.
    in_doubt.are_those_in_memory = in_doubt.are_those_in_memory && !report.is_among_peers;
    return in_doubt;
}

/// Opens CompareMonitor::find_stand_in's server when it is first needed.
auto stand_in_finder(
    const model::MmmView& roles, const mysql::Settings& settings, const db::Account& account)
{
    return [&, opened = std::make_shared<std::optional<ComparedServer>>()]() -> ComparedServer* {
        for (const auto& host : roles.hosts) {
            if (!*opened && !host.promoted && host.state == model::HostState::online &&
                !host.crash && !host.ring_write && !is_doubted(host) &&
                replicates_everything(host)) {
                if (auto server = open_compared_server(settings, host.name, account)) {
                    *opened = *std::move(server);
                }
            }
        }
        return *opened ? &**opened : nullptr;
    };
}

Result<> fill_report(
    model::ComparisonReport& report,
    const ClusterLook& look,
    const Command& command,
    CompareMonitor monitor)
{
    const auto wanted = report.is_among_peers
                            ? peers_to_compare(look.roles, command, report.reference)
                            : hosts_to_compare(look.roles, command, report.reference);
    RETURN_IF_ERROR(wanted);
    const auto settings = mysql::configured_settings(look.roles.definition);
    const auto account = comparing_account(settings, command);
    RETURN_IF_ERROR(account);
    auto reference = open_compared_server(settings, report.reference, *account);
    RETURN_IF_ERROR(reference);

    reference->is_at_rest = report.is_among_peers;
    if (report.is_among_peers) {
        constexpr std::chrono::seconds record_budget{10};
        const auto last = mysql::TermStore(settings).read_last(Deadline::after(record_budget));
        RETURN_IF_ERROR(last);
        reference->last_term = *last;
    }
    reference->lacks_memory_rows = lacks_memory_rows(look.roles.find_host(report.reference));
    if (command.is_automatic && !report.is_among_peers) {
        monitor.refills = true;
        // A difference between two replicas counts against the one in doubt.
        if (!command.arguments.empty()) {
            monitor.find_stand_in = stand_in_finder(look.roles, settings, *account);
        }
    }

    const auto in_doubt = find_tables_in_doubt(look.roles, command, report);
    report.is_limited = report.is_limited || !in_doubt.are_all;
    report.covers_reference = report.is_among_peers ? command.arguments.size() < 2
                                                    : in_doubt.are_all || command.arguments.empty();

    std::vector<ComparedHost> hosts;
    for (const auto* host : *wanted) {
        model::HostComparison found{host->name, host->why() == model::HostReason::quarantine};
        found.is_in_doubt = is_doubted(*host);
        auto server = host->running ? open_compared_server(settings, host->name, *account)
                                    : Error{Errc::unreachable, "its server does not run"};
        if (server && found.is_apart && command.arguments.empty()) {
            server = Error{
                Errc::refused,
                cat("the host is quarantined; \"mmm_control compare ",
                    host->name,
                    "\" compares its current data, without waiting for replication; mmm_control "
                    "why explains the quarantine")};
        }
        if (!server) {
            found.omissions.push_back({std::nullopt, server.error().message});
            found.covers_crash = false;
            report.hosts.push_back(std::move(found));
            continue;
        }
        if (!found.is_apart && (!command.arguments.empty() || report.is_among_peers)) {
            found.has_stopped =
                model::has_failed_applier(server->replication->read_facts().value_or({}));
            found.is_apart = found.has_stopped && !report.is_among_peers;
        }
        server->is_apart = found.is_apart;
        server->lacks_memory_rows = lacks_memory_rows(host);
        note_missing_privileges(*reference, command, found);
        note_missing_privileges(*server, command, found);
        found.covers_memory = !report.is_among_peers;
        hosts.push_back({*std::move(server), std::move(found)});
    }
    if (!hosts.empty()) {
        // First: the locks of such a transaction can keep a host from catching up.
        for (auto& host : hosts) {
            compare_prepared_xa(*reference, host, in_doubt.is_xa, monitor);
        }
        RETURN_IF_ERROR(compare_schemas(*reference, hosts, command.tables, in_doubt, monitor));
    }
    for (auto& host : hosts) {
        report.hosts.push_back(std::move(host.found));
    }
    std::ranges::sort(report.hosts, {}, &model::HostComparison::host);
    return {};
}

/// Configuration management may remove the attribute at any time. It is safe once its host has a
/// copy on disk (kept_attributes.h).
Result<> wait_for_copy(
    const std::string& database,
    const std::string& host,
    const std::string& result,
    ControlCluster& cluster,
    const Limits& limits)
{
    const auto name = model::attribute_name("compared", database);
    for (const auto deadline = Deadline::after(limits.read); !deadline.passed();
         cluster.pause(limits.poll)) {
        const auto copies = cluster.read_private_attribute(
            model::attribute_name("compared-copy", database), deadline);
        if (model::value_of(copies, host) == result) {
            return {};
        }
        const auto configuration = cluster.read_configuration(deadline);
        if (configuration && configuration->permanent(host, name) != result) {
            RETURN_IF_ERROR(cluster.set_permanent_attribute(name, result, host, deadline));
        }
    }
    return Error{
        Errc::timeout,
        cat("the result for ",
            host,
            " is in the cluster's configuration, but that host has not stored its copy, so a "
            "removal of the node attributes would lose it; see the log of ",
            host)};
}

/// A crash during the comparison stays in doubt: `before` is the cluster at the beginning.
void record_results(
    model::ComparisonReport& report,
    const model::MmmView& before,
    const model::MmmView& now,
    ControlCluster& cluster,
    const Limits& limits)
{
    const auto write = [&](const std::string& name,
                           const std::string& value,
                           const std::string& host) {
        if (const auto written =
                cluster.set_permanent_attribute(name, value, host, Deadline::after(limits.read));
            !written) {
            report.warnings.push_back(
                cat("the result for ", host, " was not recorded: ", written.error().message));
        }
    };
    const auto end_crash = [&](const model::Host& host,
                               const std::vector<model::HostComparison>& found) {
        const auto* earlier = before.find_host(host.name);
        if (!host.crash || earlier == nullptr || host.crash != earlier->crash) {
            return;
        }
        if (const auto left = model::doubts_after_comparison(*host.crash, report, found);
            left != host.crash) {
            write(
                model::attribute_name("crashed", now.database),
                left ? left->to_text() : "",
                host.name);
        }
    };
    if (report.is_among_peers) {
        const auto* host = now.find_host(report.reference);
        if (const auto agreeing = model::agreeing_peers(report.hosts);
            host != nullptr && !agreeing.empty() && report.covers_reference) {
            end_crash(*host, agreeing);
        }
        return;
    }
    // The two masters are equal, whichever of them is the writer by now.
    const auto end_ring_write = [&](const std::string& name) {
        const auto* host = now.find_host(name);
        const auto* earlier = before.find_host(name);
        if (host != nullptr && earlier != nullptr && host->ring_write &&
            host->ring_write == earlier->ring_write) {
            write(model::attribute_name("written", now.database), "", name);
        }
    };
    for (const auto& found : report.hosts) {
        const auto* host = now.find_host(found.host);
        if (host == nullptr) {
            continue;
        }
        if (const auto last = model::comparison_to_record(host->comparison, report, found);
            last && last != host->comparison) {
            write(model::attribute_name("compared", now.database), last->to_text(), host->name);
            if (const auto copied =
                    last->result == model::DataResult::differs
                        ? wait_for_copy(now.database, host->name, last->to_text(), cluster, limits)
                        : Result<>();
                !copied) {
                report.warnings.push_back(copied.error().message);
            }
            if (last->result == model::DataResult::equal && host->mode == model::HostMode::master) {
                end_ring_write(host->name);
                end_ring_write(report.reference);
            }
        }
        if (!found.is_apart) {
            end_crash(*host, {found});
        }
    }
    // What is known of the writer ends when all other hosts have been measured against the writer.
    const auto* writer = now.find_host(report.reference);
    const bool covers_all = writer != nullptr && report.hosts.size() + 1 == now.hosts.size() &&
                            std::ranges::all_of(report.hosts, &model::HostComparison::covers_crash);
    if (covers_all && report.covers_reference) {
        end_crash(*writer, report.hosts);
    }
    if (covers_all && writer->comparison && !report.is_limited) {
        write(model::attribute_name("compared", now.database), "", writer->name);
    }
}

Reply comparison_failure(const Command& command, const std::string& reason)
{
    return Reply{
        .output = command.json ? Json::object({{"result", "failed"}, {"text", reason}}).compact()
                               : cat("ERROR: Can't compare: ", reason, "."),
        .is_bad_news = true};
}

} // namespace

Reply compare(const CommandLine& line, ControlCluster& cluster, const Limits& limits)
{
    const auto& command = *line.command;
    const auto look = look_at_cluster(cluster, line.cluster, limits);
    if (!look) {
        return blind_reply(look.error());
    }
    const auto writer = std::ranges::find_if(look->roles.hosts, &model::Host::promoted);
    const bool has_writer = writer != look->roles.hosts.end();
    model::ComparisonReport report{
        has_writer ? writer->name : look->roles.standby_of(),
        !has_writer,
        !command.tables.empty(),
        cluster.wall_clock_ms() / 1000};
    if (report.reference.empty()) {
        report.reference = reference_among_peers(look->roles, command);
        report.is_standby = false;
        report.is_among_peers = true;
    }
    if (report.reference.empty()) {
        return comparison_failure(command, "no master is running. Next: mmm_control why");
    }
    constexpr std::chrono::seconds progress_interval{5};
    auto next_line = Deadline::after(progress_interval);
    const CompareMonitor monitor{
        .tell =
            [&](const std::string& progress) {
                if (next_line.passed()) {
                    cluster.tell_progress(cat("# ", progress));
                    next_line = Deadline::after(progress_interval);
                }
            },
        .is_interrupted = [&] { return cluster.interrupted() != 0; },
        .is_gentle = command.is_automatic};
    if (const auto filled = fill_report(report, *look, command, monitor); !filled) {
        return comparison_failure(command, filled.error().message);
    }
    report.seconds = cluster.wall_clock_ms() / 1000 - report.began_at;
    if (const auto now = look_at_cluster(cluster, line.cluster, limits)) {
        record_results(report, look->roles, now->roles, cluster, limits);
    } else {
        report.warnings.push_back(cat("the result was not recorded: ", now.error().message));
    }
    return Reply{
        .output = command.json ? model::comparison_json(report) : model::comparison_text(report),
        .exit_status = exit_status(cluster),
        .is_bad_news = report.result() != model::DataResult::equal};
}

} // namespace mmm::control
