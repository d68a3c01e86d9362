// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/time_out_look.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/model/writer/writer_lease.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "mmm-compat/mmm_config/fencing_devices.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>

namespace mmm::config_tool {

namespace {

using KnownTime = std::optional<std::chrono::milliseconds>;

/// The value of the last line that begins with these words.
std::optional<std::string> value_behind(std::string_view text, std::string_view beginning)
{
    std::optional<std::string> value;
    for (const auto& line : split(text, "\n")) {
        if (const auto words = trim(line); words.starts_with(beginning)) {
            value = trim(words.substr(beginning.size()), " \t\"'");
        }
    }
    return value;
}

/// The milliseconds in a line of corosync-cmapctl: "quorum.device.sync_timeout (u32) = 10000".
KnownTime last_time_in(std::string_view line)
{
    const auto words = split(line);
    const auto time = words.empty() ? std::nullopt : parse_number<std::int32_t>(words.back());
    return time ? KnownTime(*time) : std::nullopt;
}

KnownTime read_sbd_timeout(ThisHost& host)
{
    auto text = host.read("/etc/default/sbd");
    text = text ? text : host.read("/etc/sysconfig/sbd");
    if (!text) {
        return std::nullopt;
    }
    const auto seconds =
        parse_number<std::int32_t>(value_behind(*text, "SBD_WATCHDOG_TIMEOUT=").value_or("5"));
    return seconds ? KnownTime(std::chrono::seconds(*seconds)) : std::nullopt;
}

KnownTime read_device_sync(ThisHost& host)
{
    const auto keys = host.run({"corosync-cmapctl", "quorum."});
    if (!keys) {
        return std::nullopt;
    }
    if (!value_behind(*keys, "quorum.device.model ")) {
        return std::chrono::milliseconds{0};
    }
    return last_time_in(value_behind(*keys, "quorum.device.sync_timeout ").value_or("30000"));
}

} // namespace

std::vector<std::string> watchdog_obstacles(
    const model::MmmConfig& config, const model::ClusterDescription& current, ThisHost& host)
{
    const auto wish = model::watchdog_of(config);
    if (!wish) {
        return {};
    }
    // Pacemaker shuts down on a node that shall wait for a watchdog and has no sbd.
    if (!model::has_sbd(properties_of(current))) {
        return {
            cat("cluster.conf has a watchdog, but sbd does not run; run \"mmm_config host\" on "
                "each node, which checks the device, enable sbd with \"mmm_config "
                "cluster\", then ",
                restart_for_sbd)};
    }
    auto sync = read_device_sync(host);
    if (sync && sync->count() > 0 && config.top.given("max_silence")) {
        sync = model::timing_of(config).device_sync;
    }
    return model::watchdog_faults({wish->wait(), read_sbd_timeout(host), sync});
}

std::vector<std::string> lease_warnings(const model::ClusterDescription& current, ThisHost& host)
{
    auto lease = model::LeaseRules().lease;
    for (const auto& resource : current.resources) {
        const auto* given = model::find_pair(resource.parameters, "lease");
        if (resource.id == model::database_id && given != nullptr) {
            lease = std::chrono::seconds(parse_number<std::int32_t>(*given).value_or(0));
        }
    }
    const auto token = last_time_in(
        host.run({"corosync-cmapctl", "-g", "runtime.config.totem.token"}).value_or(""));
    if (!token) {
        return {"warning: could not read Corosync's token timeout; the parameter lease must be "
                "longer than twice that timeout"};
    }
    const auto fault = model::lease_against_token(lease, *token);
    return fault ? std::vector{cat("warning: ", fault->text())} : std::vector<std::string>();
}

std::vector<std::string> totem_options(const model::ClusterTiming& timing)
{
    return {
        "totem",
        cat("token=", timing.token.count()),
        "token_coefficient=0",
        cat("consensus=", timing.consensus.count()),
        // By default the token spins for 30 rounds after each message, such as a lease's renewal.
        "seqno_unchanged_const=3"};
}

void plan_timing(const model::MmmConfig& config, ThisHost& host, HostChange& change)
{
    if (!config.top.given("max_silence")) {
        return;
    }
    const auto keys =
        host.run({"corosync-cmapctl", "runtime.config.totem.", "quorum."}).value_or("");
    const auto time = [&](std::string_view key) {
        return last_time_in(value_behind(keys, cat(key, " ")).value_or(""));
    };
    const auto token = time("runtime.config.totem.token");
    const auto consensus = time("runtime.config.totem.consensus");
    if (!token || !consensus) {
        change.lines.emplace_back("? Corosync's time-outs");
        change.obstacles.emplace_back(
            "could not compare max_silence with Corosync's time-outs; "
            "try: corosync-cmapctl runtime.config.totem.");
        return;
    }
    const auto wanted = model::timing_of(config);
    auto& steps =
        wanted.token + wanted.consensus > *token + *consensus ? change.after : change.before;
    const auto add = [&](const std::string& command) {
        change.lines.push_back(cat("~ max_silence: ", command));
        steps.push_back(
            {"change the time-outs (all nodes must be up, and known to \"pcs host auth\")",
             {split(command)}});
    };
    if (token != wanted.token || consensus != wanted.consensus) {
        add(cat("pcs cluster config update ", join(totem_options(wanted), " ")));
        const auto watchdog = model::watchdog_of(config);
        if (watchdog && read_sbd_timeout(host) != watchdog->timeout) {
            change.next +=
                cat("sbd cannot change its time-out while it runs; at the next downtime make it ",
                    watchdog->timeout.count(),
                    " s (docs/fencing.md)\n");
        }
    }
    if (value_behind(keys, "quorum.device.model ") &&
        (time("quorum.device.timeout") != wanted.device_timeout ||
         time("quorum.device.sync_timeout") != wanted.device_sync)) {
        add(
            cat("pcs quorum device update timeout=",
                wanted.device_timeout.count(),
                " sync_timeout=",
                wanted.device_sync.count()));
    }
}

} // namespace mmm::config_tool
