// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/apply.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/cluster/cib_description.h"
#include "lib/model/host/reported_settings.h"
#include "lib/model/server/outside_source.h"
#include "lib/node/settings.h"
#include "lib/tools/adapters/cib_tools.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/account_look.h"
#include "lib/tools/setup/host_hand_over.h"
#include "lib/tools/setup/machine_look.h"
#include "mmm-compat/mmm_config/fencing_devices.h"
#include "mmm-compat/mmm_config/host_changes.h"
#include "mmm-compat/mmm_config/manual_steps.h"
#include "mmm-compat/mmm_config/parameter_change.h"
#include "mmm-compat/mmm_config/removed_host.h"
#include "mmm-compat/mmm_config/take_over_steps.h"
#include "mmm-compat/mmm_config/time_out_look.h"

#include <algorithm>
#include <iterator>
#include <optional>

namespace mmm::config_tool {

namespace {

constexpr std::string_view applied = "applied; check the cluster with \"mmm_control status\"\n";

/// The CIB as it was read, and what the files want otherwise.
struct Comparison {
    std::string cib;
    model::ClusterDescription current;
    model::ClusterDifference difference;
    /// Without the parameters that single hosts have during a change (parameter_change.h).
    std::string plain_cib;
};

Result<Comparison> compare_with(const Wanted& wanted, ConfigCluster& cluster)
{
    auto cib = cluster.read_cib();
    RETURN_IF_ERROR(cib);
    auto plain = without_new_parameters(*cib);
    auto current = plain ? cluster::describe_cib(*plain) : plain.error();
    if (!current) {
        return std::move(current).error().during("could not read the cluster's configuration");
    }
    auto difference = model::compare(
        *current,
        with_defaults_that_restart(
            wanted.description, *current, model::parameters_from(wanted.config)),
        model::parameters_from(wanted.config));
    if (has_new_parameters(*cib)) {
        difference.lines.emplace_back("~ a change of parameters has not reached all hosts");
    }
    return Comparison{
        std::move(*cib), std::move(*current), std::move(difference), std::move(*plain)};
}

std::string text_of(const model::ClusterDifference& difference)
{
    std::string text;
    for (const auto& line : difference.lines) {
        text += cat(line, "\n");
    }
    for (const auto& note : difference.notes) {
        text += cat("  ", note, "\n");
    }
    return text;
}

/// Why the files must not be applied now, all reasons at once.
std::vector<std::string> obstacles(
    const Wanted& wanted,
    const Comparison& comparison,
    const model::ClusterStatus& status,
    const HostChange& hosts)
{
    auto found = comparison.difference.obstacles;
    found.append_range(hosts.obstacles);
    if (!status.quorate) {
        found.emplace_back(
            "cannot apply the configuration: this part of the cluster has no quorum");
    }
    for (const auto& host : model::nodes_of(wanted.config)) {
        const bool is_node = std::ranges::any_of(
            status.nodes, [&](const auto& node) { return node.name == host.name; });
        if (!is_node && !contains(hosts.joining, host.name)) {
            found.push_back(
                cat("cannot apply the configuration: host \"",
                    host.name,
                    "\" is not a node of the cluster; each host must have the name of its "
                    "Pacemaker node"));
        }
    }
    return found;
}

Outcome refused(std::string text, std::vector<std::string> reasons)
{
    return {.text = std::move(text), .messages = std::move(reasons), .exit_status = exit_failed};
}

constexpr std::string_view wanted_role = "target-role";

bool is_database(const model::ResourceSpec& resource)
{
    return resource.agent == "ocf:mmm:mysql";
}

Result<>
put(const std::string& cib, const model::ClusterDifference& difference, ConfigCluster& cluster)
{
    const auto changed = cluster::change_cib(cib, difference);
    RETURN_IF_ERROR(changed);
    return cluster.change_cib(cib, *changed);
}

/// Servers that systemd has started run without the agent's options. So the cluster stops what runs
/// on its hosts before it starts a new database.
Result<> put_new_database(
    const std::string& cib, model::ClusterDifference difference, ConfigCluster& cluster)
{
    const auto database = std::ranges::find_if(difference.resources, is_database);
    const auto started = *database;
    model::set_pair(database->clone_meta, wanted_role, "Stopped");
    RETURN_IF_ERROR(put(cib, difference, cluster));
    RETURN_IF_ERROR(cluster.wait_until_settled());
    model::ClusterDifference start;
    start.resources = {started};
    const auto now = cluster.read_cib();
    RETURN_IF_ERROR(now);
    return put(*now, start, cluster);
}

bool has_no_database(const Comparison& comparison)
{
    return std::ranges::none_of(comparison.current.resources, is_database);
}

/// The first writer is a matter of chance, and the others follow it: what only another host has
/// would be lost to clients. A host in standby is left out of that.
std::vector<std::string>
differing_data(const Wanted& wanted, const model::ClusterStatus& status, Preflight& preflight)
{
    std::vector<std::string> hosts;
    for (const auto& node : status.nodes) {
        if (node.online && !node.standby && wanted.config.host(node.name) != nullptr) {
            hosts.push_back(node.name);
        }
    }
    const auto found = preflight.compare_data(wanted.description, hosts).value_or({});
    std::vector<std::string> reasons;
    for (const auto* lines : {&found.differences, &found.silent}) {
        for (const auto& line : *lines) {
            reasons.push_back(cat("cannot apply the configuration: ", line));
        }
    }
    return reasons;
}

bool is_promoted(const model::ClusterStatus& status)
{
    return std::ranges::any_of(status.instances, [](const model::ResourceInstance& instance) {
        return instance.agent == "ocf:mmm:mysql" && instance.role == model::InstanceRole::promoted;
    });
}

/// The new constraint of a cluster that writes would close it.
Result<> grant_new_tickets(const model::ClusterDifference& difference, ThisHost& host)
{
    for (const auto& constraint : difference.constraints) {
        if (const auto* spec = std::get_if<model::TicketSpec>(&constraint)) {
            RETURN_IF_ERROR(
                host.run({"crm_ticket", "--ticket", spec->ticket, "--grant", "--force"}));
        }
    }
    return {};
}

/// Without its source the cluster would open beside it.
bool ends_standby(const Wanted& wanted, const model::ClusterStatus& status)
{
    const auto ticket = status.tickets.find(model::site_ticket(model::database_id));
    return !wanted.config.top.given("source") && ticket != status.tickets.end() &&
           !ticket->second && !is_promoted(status);
}

Outcome change(const Wanted& wanted, const Comparison& comparison, ConfigCluster& cluster)
{
    if (comparison.difference.empty()) {
        return {.text = std::string(applied)};
    }
    const auto changed = cluster::change_cib(comparison.plain_cib, comparison.difference);
    const auto done = has_no_database(comparison)
                          ? put_new_database(comparison.cib, comparison.difference, cluster)
                      : changed ? cluster.change_cib(comparison.cib, *changed)
                                : changed.error();
    if (!done) {
        return failed(done.error());
    }
    const auto after = compare_with(wanted, cluster);
    if (!after) {
        return failed(after.error());
    }
    if (!after->difference.empty()) {
        return refused(
            text_of(after->difference),
            {"somebody else changed the configuration at the same time; the listed differences "
             "remain: run \"mmm_config apply\" again"});
    }
    return {.text = std::string(applied)};
}

/// The steps `before` have changed the configuration, so it is compared anew.
Outcome finish_host_change(
    const Wanted& wanted,
    const HostChange& hosts,
    ThisHost& host,
    ConfigCluster& cluster,
    bool is_on_all_hosts)
{
    const auto comparison = compare_with(wanted, cluster);
    if (!comparison) {
        return failed(comparison.error());
    }
    if (!comparison->difference.empty()) {
        if (auto changed = change(wanted, *comparison, cluster); changed.exit_status != exit_done) {
            return changed;
        }
    }
    const auto settled = hosts.after.empty() ? Result<>() : cluster.wait_until_settled();
    const auto finished = settled ? run_steps(hosts.after, host) : settled;
    return finished ? Outcome{.text = cat(applied, is_on_all_hosts ? "" : hosts.next)}
                    : failed(finished.error());
}

Outcome change_hosts(
    const Wanted& wanted,
    const HostChange& hosts,
    ThisHost& host,
    ConfigCluster& cluster,
    const Apply& command)
{
    if (const auto prepared = run_steps(hosts.before, host); !prepared) {
        return failed(prepared.error());
    }
    std::vector<std::string> warnings;
    for (const auto& removed : hosts.leaving) {
        add_new(
            warnings, delete_secrets_on(removed, wanted.config, host, !command.is_of_this_host));
    }
    auto outcome = finish_host_change(wanted, hosts, host, cluster, command.is_plan_shown);
    add_new(outcome.messages, warnings);
    return outcome;
}

/// Servers that are in use, or that an interrupted run has begun to take over.
struct RunningDatabase {
    std::vector<SurveyedHost> hosts = {}; ///< none when the cluster has the database already
    TakeOverPlan plan = {};
};

std::string unfinished_take_over(const std::string& primary)
{
    return formatted(
        "the takeover of {} has not finished: no other host can be promoted yet", primary);
}

std::optional<RunningDatabase> find_running_database(
    const Wanted& wanted,
    const Comparison& comparison,
    const model::ClusterStatus& status,
    Preflight& preflight)
{
    if (!has_no_database(comparison)) {
        const auto primary = primary_in_take_over(comparison.current);
        return primary.empty()
                   ? std::nullopt
                   : std::optional(
                         RunningDatabase{
                             .plan = {
                                 .primary = primary, .lines = {unfinished_take_over(primary)}}});
    }
    auto hosts = survey_hosts(wanted, status, preflight);
    if (!needs_take_over(wanted.config, hosts)) {
        return std::nullopt;
    }
    auto plan = plan_take_over(wanted.config, hosts, Preparation::done);
    for (const auto& host : hosts) {
        if (const auto* node = status.find_node(host.name);
            node != nullptr && (!node->online || node->maintenance)) {
            plan.obstacles.push_back(
                cat(host.name, " is offline or in maintenance; bring it back"));
        }
    }
    return RunningDatabase{std::move(hosts), std::move(plan)};
}

/// The last step of a take-over, if that was interrupted or has found a difference.
std::vector<std::string> pending_comparison(ConfigCluster& cluster)
{
    const auto names = read_uncompared_hosts(cluster).value_or({});
    return names.empty() || writer_of(cluster).empty()
               ? split("")
               : std::vector{
                     formatted("~ compare the data of {} with the writer's", join(names, ", "))};
}

Outcome take_over(
    const TakeOverMeans& means,
    const RunningDatabase& database,
    const HostChange& hosts,
    const Apply& command)
{
    auto begun = run_steps(hosts.before, means.host);
    if (begun && !database.hosts.empty()) {
        begun = begin_take_over(means, database.hosts, database.plan);
    }
    const auto& primary = database.plan.primary;
    if (const auto done = begun ? finish_take_over(means, primary) : begun; !done) {
        return refused(
            "",
            {formatted("could not take over the database: {}", done.error().message),
             "fix the cause, then run \"mmm_config apply\" again to resume from this step"});
    }
    if (const auto compared = compare_inherited_data(means, primary); !compared) {
        return failed(compared.error());
    }
    return {
        .text = formatted(
            "{}{} is the writer, and was {}\nnext: point all clients at the cluster's virtual IPs, "
            "then run \"mmm_control restart --all\" to activate the remaining settings (one "
            "switchover)\n",
            applied,
            primary,
            command.has_restarted_primary ? "restarted once" : "not restarted")};
}

/// Of the nodes that are offline. Without ssh a new machine is known by its server, which has no
/// tables, no source and no transactions. It may have a replica: the writer's link back to it.
std::vector<std::string> new_machines_among(
    const Wanted& wanted,
    const model::ClusterStatus& status,
    const Apply& command,
    Preflight& preflight)
{
    std::vector<std::string> names;
    for (const auto& node : status.nodes) {
        if (node.online || node.pending || wanted.config.host(node.name) == nullptr) {
            continue;
        }
        const auto server =
            command.is_plan_shown ? Error{} : preflight.survey(wanted.description, node.name);
        if (contains(command.new_machines, node.name) ||
            (server && server->tables.empty() && !server->facts.link &&
             server->facts.executed.empty())) {
            names.push_back(node.name);
        }
    }
    return names;
}

/// By the table with which the agent reads its parameters at each start.
std::vector<std::string> refusals_of_agent(const model::MmmClusterPlan& plan)
{
    std::vector<std::string> lines;
    for (const auto& row : mysql::parameter_table()) {
        const auto* value =
            model::find_pair(plan.description.resources.front().parameters, row.name);
        const auto read = ocf::Parameters::read({&row, 1}, [&](std::string_view) {
            return value == nullptr ? std::nullopt : std::optional(*value);
        });
        const auto place = plan.places.find(row.name);
        for (const auto& error : read.errors()) {
            lines.push_back(
                error.message + (place == plan.places.end() ? "" : place->second.to_text()));
        }
    }
    return lines;
}

} // namespace

Wanted plan_of(LoadedFiles files)
{
    Wanted wanted;
    wanted.errors = std::move(files.errors);
    wanted.warnings = std::move(files.warnings);
    if (wanted.errors.empty()) {
        auto plan = model::plan_mmm_cluster(files.config);
        wanted.errors = std::move(plan.errors);
        wanted.warnings.append_range(plan.warnings);
        if (wanted.errors.empty()) {
            wanted.errors = refusals_of_agent(plan);
        }
        wanted.description = std::move(plan.description);
    }
    if (files.files == std::vector<std::string>{model::description_path} &&
        !files.config.top.given("this")) {
        // Without the heading that the reader has added, so that other hosts name the same lines.
        const auto heading = cat("\n# ", model::description_path, "\n");
        wanted.shared_text =
            files.text.substr(files.text.starts_with(heading) ? heading.size() : 0);
    }
    wanted.config = std::move(files.config);
    return wanted;
}

Outcome show_difference(
    const Wanted& wanted,
    ThisHost& host,
    ConfigCluster& cluster,
    bool json,
    const std::vector<std::string>& of_hosts,
    const std::vector<std::string>& obstacles)
{
    const auto comparison = compare_with(wanted, cluster);
    if (!comparison) {
        return failed(comparison.error());
    }
    HostChange further;
    plan_timing(wanted.config, host, further);
    plan_fencing(wanted.config, comparison->current, false, further);
    auto difference = comparison->difference;
    add_new(difference.lines, further.lines);
    if (const auto primary = primary_in_take_over(comparison->current); !primary.empty()) {
        difference.lines.push_back(cat("~ ", unfinished_take_over(primary)));
    } else {
        add_new(difference.lines, pending_comparison(cluster));
    }
    for (const auto& line : of_hosts) {
        difference.lines.push_back(cat("~ ", line));
    }
    add_new(difference.obstacles, obstacles);
    add_new(difference.obstacles, further.obstacles);
    add_new(difference.obstacles, watchdog_obstacles(wanted.config, comparison->current, host));
    add_manual_steps(wanted, comparison->current, host, difference);
    const bool differs = !difference.empty() || !difference.obstacles.empty();
    Outcome outcome{
        .messages = difference.obstacles, .exit_status = differs ? exit_different : exit_done};
    if (json) {
        outcome.text = Json::object({{"differs", differs},
                                     {"changes", difference.lines},
                                     {"notes", difference.notes},
                                     {"obstacles", difference.obstacles}})
                           .line();
    } else {
        outcome.text = cat(text_of(difference), differs ? std::string_view() : nothing_to_do);
    }
    return outcome;
}

Outcome apply(
    const Wanted& wanted,
    const Apply& command,
    ThisHost& host,
    ConfigCluster& cluster,
    Preflight& preflight,
    const Confirm& confirm)
{
    auto comparison = compare_with(wanted, cluster);
    if (!comparison) {
        return failed(comparison.error());
    }
    add_manual_steps(
        wanted, comparison->current, host, comparison->difference, command.hosts_get_prepared);
    const auto status = cluster.read_status();
    if (!status) {
        return failed(status.error());
    }
    auto hosts = plan_host_change(
        wanted.config,
        {comparison->current,
         *status,
         host.read(corosync_path).value_or(""),
         host.name(),
         new_machines_among(wanted, *status, command, preflight),
         host.read("/var/lib/pcsd/known-hosts").value_or("")},
        command.fencing_later);
    plan_parameter_change(
        {comparison->cib, comparison->current, comparison->difference, *status}, hosts);
    plan_timing(wanted.config, host, hosts);
    plan_fencing(wanted.config, comparison->current, command.fencing_later, hosts);
    const auto running = find_running_database(wanted, *comparison, *status, preflight);
    if (running) {
        std::ranges::move(take_over_changes(running->plan), std::back_inserter(hosts.lines));
    }
    const auto to_compare = running ? split("") : pending_comparison(cluster);
    auto text =
        cat(join(hosts.lines, "\n"),
            hosts.empty() ? "" : "\n",
            text_of(comparison->difference),
            join(to_compare, ""),
            to_compare.empty() ? "" : "\n");
    auto warnings = wanted.config.top.given("max_silence")
                        ? std::vector<std::string>()
                        : lease_warnings(comparison->current, host);
    const auto against_watchdog = watchdog_obstacles(wanted.config, comparison->current, host);
    if (comparison->difference.empty() && comparison->difference.obstacles.empty() &&
        against_watchdog.empty() && hosts.empty() && to_compare.empty()) {
        return {.text = cat(text, nothing_to_do), .messages = std::move(warnings)};
    }
    auto reasons = obstacles(wanted, *comparison, *status, hosts);
    for (const auto& line : against_watchdog) {
        reasons.push_back(cat("cannot apply the configuration: ", line));
    }
    if (!has_fencing(comparison->current) && !model::watchdog_of(wanted.config) &&
        !wants_lease_fencing(wanted.config, comparison->current, command.fencing_later) &&
        (!command.fencing_later || (running && !command.dry_run))) {
        reasons.push_back(
            cat("cannot apply the configuration: the cluster has no fencing device, and cannot "
                "fail over "
                "without one; create one for each host",
                running ? "" : ", or add --fencing-later"));
        for (auto& example : missing_devices(wanted.config, comparison->current)) {
            reasons.push_back(cat("for example: ", example));
        }
    }
    if (const auto lacking = hosts_without_accounts_for(wanted.config, hosts.joining, host);
        !lacking.empty() && !command.hosts_get_prepared) {
        reasons.push_back(formatted(
            "cannot apply the configuration: {} cannot log in to the other hosts yet; first copy "
            "this cluster.conf to {}, and run \"mmm_config host\" there",
            join(hosts.joining, " and "),
            join(lacking, ", ")));
    }
    if (ends_standby(wanted, *status)) {
        reasons.emplace_back(
            "cannot apply the configuration: it has no \"source\" line, but the cluster is a "
            "standby; put the line back, or first run: mmm_site promote");
    }
    if (running) {
        for (const auto& line : running->plan.obstacles) {
            reasons.push_back(cat("cannot apply the configuration: ", line));
        }
        for (const auto& line : running->plan.warnings) {
            warnings.push_back(cat("warning: ", line));
        }
    } else if (has_no_database(*comparison)) {
        const auto data = differing_data(wanted, *status, preflight);
        reasons.append_range(data);
        if (waits_for_take_over(host)) {
            reasons.emplace_back(
                "cannot apply the configuration: this host's server was prepared for a "
                "takeover; start the servers, and run \"mmm_config host\" again");
        }
    }
    if (!reasons.empty()) {
        return refused(
            command.is_plan_shown && command.yes ? "" : std::move(text), std::move(reasons));
    }
    std::ranges::for_each(hosts.lines, confirm.note);
    std::ranges::for_each(comparison->difference.lines, confirm.note);
    std::ranges::for_each(to_compare, confirm.note);
    if (command.dry_run) {
        return {.text = std::move(text), .messages = std::move(warnings)};
    }
    if (!command.yes && !confirm(text)) {
        return refused("", {"nothing was changed"});
    }
    if (auto granted =
            is_promoted(*status) ? grant_new_tickets(comparison->difference, host) : Result<>();
        !granted) {
        return failed(granted.error());
    }
    auto outcome = running ? take_over({wanted, host, cluster, preflight}, *running, hosts, command)
                   : hosts.empty() ? change(wanted, *comparison, cluster)
                                   : change_hosts(wanted, hosts, host, cluster, command);
    if (outcome.exit_status == exit_done && !to_compare.empty()) {
        const auto compared =
            compare_inherited_data({wanted, host, cluster, preflight}, writer_of(cluster));
        outcome = compared ? std::move(outcome) : failed(compared.error());
    }
    add_new(outcome.messages, warnings);
    if (command.yes && !command.is_plan_shown) {
        outcome.text.insert(0, text);
    }
    return outcome;
}

} // namespace mmm::config_tool
