// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/make_cluster.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/cluster/cib_description.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/tools/adapters/corosync_file.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/machine_look.h"
#include "mmm-compat/mmm_config/fencing_devices.h"
#include "mmm-compat/mmm_config/time_out_look.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

/// pcs gives a node 60 s, which a slow or busy host may not keep. "cluster setup" has no such
/// option.
constexpr const char* request_timeout = "--request-timeout=600";

std::vector<std::string> nodes_with_addresses(const model::MmmConfig& config)
{
    std::vector<std::string> words;
    for (const auto& node : model::nodes_of(config)) {
        words.push_back(node.name);
        words.push_back(cat("addr=", node.address));
    }
    return words;
}

std::string shown(const ClusterCommand& command)
{
    return join(command.argv, " ");
}

std::vector<std::string> names_of(const std::vector<model::ClusterNode>& nodes)
{
    std::vector<std::string> names;
    std::ranges::transform(nodes, std::back_inserter(names), &model::ClusterNode::name);
    std::ranges::sort(names);
    return names;
}

std::vector<std::string> names_of(const model::MmmConfig& config)
{
    std::vector<std::string> names;
    for (const auto& node : model::nodes_of(config)) {
        names.push_back(node.name);
    }
    std::ranges::sort(names);
    return names;
}

std::string next_step(const std::vector<std::string>& missing)
{
    if (missing.empty()) {
        return "next: mmm_config apply\n";
    }
    return cat(
        "next: a fencing device for each host, since there is no failover until the old writer is "
        "known to be off; with IPMI for instance\n  ",
        join(missing, "\n  "),
        "\nthen: mmm_config apply\n");
}

/// A device that was made before is there already.
std::string what_next(const model::MmmConfig& config, ConfigCluster& cluster)
{
    const auto cib = cluster.read_cib();
    const auto current =
        cib ? cluster::describe_cib(*cib) : Result<model::ClusterDescription>(cib.error());
    const auto known = current.value_or({});
    const auto missing = missing_devices(config, known);
    const bool has_watchdog = model::watchdog_of(config).has_value();
    if (!has_watchdog && !wants_lease_fencing(config, known, false)) {
        return next_step(missing);
    }
    if (has_watchdog && !model::has_sbd(properties_of(known))) {
        return cat("next: ", restart_for_sbd, "\nthen: mmm_config apply\n");
    }
    return cat(
        next_step({}),
        missing.empty()
            ? ""
            : cat("after that, add power devices if you can, which also fence a host that is only "
                  "partly down, and apply again; with IPMI for instance\n  ",
                  join(missing, "\n  "),
                  "\n"));
}

ClusterCommand authentication(const model::MmmConfig& config, std::vector<std::string> machines)
{
    machines.insert(machines.begin(), {"pcs", "host", "auth", "-u", "hacluster"});
    return {std::move(machines), cat(config.top.text("cluster_password"), "\n")};
}

/// By its address, which is all that Corosync shall need to know of it.
void add_quorum_device(
    const model::MmmConfig& config,
    const ClusterSetup& setup,
    std::vector<ClusterCommand>& commands)
{
    const auto vote = model::third_vote_of(config);
    if (!vote || vote->kind != model::ThirdVote::Kind::quorum_device || setup.has_quorum_device) {
        return;
    }
    commands.push_back(authentication(config, {vote->address}));
    commands.push_back(
        {{"pcs",
          "quorum",
          "device",
          "add",
          cat("timeout=", model::timing_of(config).device_timeout.count()),
          cat("sync_timeout=", model::timing_of(config).device_sync.count()),
          "model",
          "net",
          cat("host=", vote->address),
          "algorithm=ffsplit"}});
}

/// After the quorum device: without one pcs would give an even number of nodes a tie breaker.
void add_watchdog(
    const model::MmmConfig& config,
    const ClusterSetup& setup,
    std::vector<ClusterCommand>& commands)
{
    if (const auto watchdog = model::watchdog_of(config); watchdog && !setup.has_sbd) {
        commands.push_back(
            {{"pcs",
              "stonith",
              "sbd",
              "enable",
              cat("watchdog=", watchdog->device),
              cat("SBD_WATCHDOG_TIMEOUT=", watchdog->timeout.count()),
              without_watchdog_probe}});
    }
}

/// Debian's package enables sbd's unit, with a file whose values nobody has chosen.
bool is_sbd_set_up(const model::MmmConfig& config, ThisHost& host)
{
    const auto watchdog = model::watchdog_of(config);
    if (!watchdog || !host.run({"systemctl", "is-enabled", "--quiet", "sbd"})) {
        return false;
    }
    auto text =
        host.read("/etc/default/sbd").value_or(host.read("/etc/sysconfig/sbd").value_or(""));
    std::erase_if(text, [](char c) { return c == '"' || c == '\'' || c == ' ' || c == '\t'; });
    const auto lines = split(text, "\r\n");
    const auto begins = [&](std::string_view words) {
        return std::ranges::any_of(
            lines, [&](const std::string& line) { return line.starts_with(words); });
    };
    if (begins("SBD_DEVICE=/")) {
        return true; // the site's own, with a shared disk
    }
    // pcs names the node in SBD_OPTS.
    return (begins("SBD_OPTS=-n") || host.run({"systemctl", "is-active", "--quiet", "sbd"})) &&
           contains(lines, cat("SBD_WATCHDOG_DEV=", watchdog->device)) &&
           contains(lines, cat("SBD_WATCHDOG_TIMEOUT=", watchdog->timeout.count()));
}

ClusterSetup
look_at_setup(const model::MmmConfig& config, ThisHost& host, const model::ClusterStatus& status)
{
    const auto corosync = cluster::parse_corosync_file(host.read(corosync_path).value_or(""));
    const bool is_new = !host.exists("/var/lib/pacemaker/cib/cib.xml");
    const bool runs = !status.nodes.empty();
    return {
        .is_joined = std::ranges::all_of(
            model::nodes_of(config),
            [&](const auto& node) { return corosync.has_address(node.address); }),
        .runs = runs,
        .has_quorum_device = !corosync.quorum_device.empty(),
        // pcs may have failed half way, after this host and before another one.
        .has_sbd = (runs || !is_new) && is_sbd_set_up(config, host),
        .is_new = is_new,
        .is_half_started = status.instances.empty() &&
                           !std::ranges::all_of(status.nodes, &model::ClusterNode::online)};
}

std::string advice_after(const ClusterCommand& command)
{
    if (contains(command.argv, "auth")) {
        return "each host needs \"mmm_config host\" first, and TCP port 2224 open in its firewall";
    }
    return contains(command.argv, "setup")
               ? "run \"mmm_config cluster\" again; if pcs then finds files of this attempt on a "
                 "host, run \"pcs cluster destroy\" on that host to remove them"
               : "fix the cause, then run \"mmm_config cluster\" again to resume from this step";
}

} // namespace

std::vector<ClusterCommand>
cluster_commands(const model::MmmConfig& config, const ClusterSetup& setup)
{
    std::vector<ClusterCommand> commands;
    const auto nodes = nodes_with_addresses(config);
    if (!setup.runs) {
        commands.push_back(authentication(config, nodes));
    }
    if (!setup.runs && !setup.is_joined) {
        auto& argv = commands.emplace_back().argv;
        argv = {"pcs", "cluster", "setup", config.top.text("cluster_name")};
        argv.append_range(nodes);
        if (config.top.given("max_silence")) {
            std::ranges::copy(totem_options(model::timing_of(config)), std::back_inserter(argv));
        }
    }
    if (!setup.runs && setup.is_joined && setup.is_new) {
        commands.push_back({{"pcs", "cluster", "sync"}});
    }
    add_quorum_device(config, setup, commands);
    add_watchdog(config, setup, commands);
    // In this order: a start that times out may lead to a cluster that runs, and is not enabled.
    if (!setup.runs) {
        commands.push_back({{"pcs", "cluster", "enable", "--all"}});
    }
    if (!setup.runs || setup.is_half_started) {
        commands.push_back({{"pcs", "cluster", "start", "--all", "--wait=300"}});
    }
    return commands;
}

Outcome make_cluster(
    const Wanted& wanted,
    const HostWish& wish,
    ThisHost& host,
    ConfigCluster& cluster,
    const Confirm& confirm)
{
    const bool is_sample = present_cluster(host) == PresentCluster::sample;
    // A dry run of "mmm_config host" has not removed the distribution's example.
    const auto status = is_sample && wish.keeps_nodes && wish.dry_run ? model::ClusterStatus()
                                                                      : cluster.read_status();
    const bool runs = status && !status->nodes.empty();
    if (runs) {
        const auto there = names_of(status->nodes);
        if (there != names_of(wanted.config) && wish.keeps_nodes && !is_sample) {
            return {
                .text = cat(
                    "the cluster exists already, with ", join(there, ", "), "; ", next_step({}))};
        }
        if (there != names_of(wanted.config)) {
            return {
                .messages = {cat(
                    "this host is in a cluster already, with ",
                    join(there, ", "),
                    "; if that cluster is not needed, \"pcs cluster destroy --all\" removes it")},
                .exit_status = exit_failed};
        }
    }
    const auto setup = look_at_setup(wanted.config, host, status.value_or({}));
    if (const auto usable = setup.has_sbd ? Result<>() : check_watchdog(wanted.config, host);
        !usable) {
        return failed(usable.error());
    }
    const auto commands = cluster_commands(wanted.config, setup);
    if (commands.empty()) {
        return {.text = cat("the cluster exists already; ", what_next(wanted.config, cluster))};
    }
    if (!wanted.config.top.given("cluster_password")) {
        return {
            .messages =
                {"the files have no cluster_password, with which pcs logs in to the hosts: "
                 "\"mmm_config new\" converts MMM's files into a cluster.conf that has one; or "
                 "make the cluster by hand (\"pcs host auth\", \"pcs cluster setup\")"},
            .exit_status = exit_failed};
    }
    std::string text;
    for (const auto& command : commands) {
        text += cat(shown(command), "\n");
        confirm.note(shown(command));
    }
    if (wish.dry_run) {
        return {.text = text};
    }
    if (!wish.yes && !confirm(text)) {
        return {.messages = {"nothing was changed"}, .exit_status = exit_failed};
    }
    for (std::size_t i = 0; i < commands.size(); ++i) {
        const auto& command = commands[i];
        host.tell(cat("step ", i + 1, " of ", commands.size(), ": ", shown(command)));
        auto argv = command.argv;
        if (!contains(argv, "setup")) {
            argv.emplace_back(request_timeout);
        }
        if (const auto done = host.run(argv, command.input); !done) {
            return failed(
                {done.error().code, cat(done.error().message, "; ", advice_after(command))});
        }
    }
    return {.text = cat("the cluster runs; ", what_next(wanted.config, cluster))};
}

} // namespace mmm::config_tool
