// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// fence_mmm_lease: a fence agent by the FenceAgentAPI that needs no device.
#include "lib/base/cat.h"
#include "lib/base/haste.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/membership.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/model/cluster/fence_devices.h"
#include "lib/model/cluster/lease_fencing.h"
#include "lib/node/configured_settings.h"
#include "lib/node/term_store.h"
#include "stonith/lease/lease_fence.h"

#include <algorithm>
#include <cstdio>
#include <iostream>
#include <iterator>
#include <span>
#include <string>
#include <vector>

namespace {

using namespace mmm;

constexpr std::string_view metadata = R"(<?xml version="1.0"?>
<resource-agent name="fence_mmm_lease" shortdesc="Fences a database host of mmm-ha without a power switch">
<longdesc>fence_mmm_lease waits until the lease of a lost host has run out, so that its own kernel lets neither its server nor its floating addresses answer. Then it has the other hosts stop replicating with that host. It fails whenever it cannot be sure of both, and for a host that is still a member of the cluster. mmm_config apply creates the device.</longdesc>
<vendor-url>https://github.com/mmm-ha/mmm-ha</vendor-url>
<parameters>
<parameter name="action" unique="0" required="1"><getopt mixed="--action=[action]"/><content type="string" default="reboot"/><shortdesc lang="en">What to do; reboot is the same as off</shortdesc></parameter>
<parameter name="plug" unique="0" required="0"><getopt mixed="--plug=[name]"/><content type="string"/><shortdesc lang="en">The node to fence; the cluster gives it</shortdesc></parameter>
</parameters>
<actions>
<action name="off"/>
<action name="reboot"/>
<action name="monitor"/>
<action name="validate-all"/>
<action name="metadata"/>
</actions>
</resource-agent>
)";

constexpr std::chrono::seconds look_budget{5};
/// Pacemaker repeats a failed fencing at once, and keeps each attempt in its history.
constexpr std::chrono::seconds patience_as_last_level{15};
constexpr std::chrono::milliseconds pause_between_tries{500};

/// Each of `lines` is "name=value", with or without "--" in front. The last of a name counts.
std::string value_in(const std::vector<std::string>& lines, std::string_view name)
{
    std::string value;
    for (const auto& each : lines) {
        const auto line = trim(each).substr(each.starts_with("--") ? 2 : 0);
        if (line.starts_with(cat(name, "="))) {
            value = line.substr(name.size() + 1);
        }
    }
    return value;
}

/// By Corosync itself, since Pacemaker's status may lag behind.
Result<> check_is_outvoted(const model::ClusterNode& target)
{
    auto membership = cluster::Membership::follow();
    const auto changes = membership ? membership->changes() : membership.error();
    RETURN_IF_ERROR(changes);
    const auto now = std::ranges::find_if(changes->rbegin(), changes->rend(), [](const auto& each) {
        return each.quorate.has_value();
    });
    if (now == changes->rend() || now->quorate != true) {
        return Error{Errc::refused, "this part of the cluster has no quorum"};
    }
    if (target.id == 0 || std::ranges::contains(now->members, target.id)) {
        return Error{Errc::refused, "it is still a member of the cluster, so it keeps its lease"};
    }
    return {};
}

Result<> fence_host(const model::ClusterView& view, const std::string& target)
{
    const auto* node = view.status.find_node(target);
    if (auto why = node == nullptr ? "the cluster has no such node"
                                   : model::obstacle_to_lease(view.configuration);
        !why.empty()) {
        return Error{Errc::refused, std::move(why)};
    }
    RETURN_IF_ERROR(check_is_outvoted(*node));
    for (const auto& database : view.configuration.resources) {
        if (database.agent == "ocf:mmm:mysql") {
            const auto last = mysql::TermStore(mysql::configured_settings(database))
                                  .read_last(Deadline::after(look_budget));
            RETURN_IF_ERROR(last);
            RETURN_IF_ERROR(fence::fence_by_lease(view, database, *last, target));
        }
    }
    return {};
}

Result<> fence_patiently(const std::string& target)
{
    make_haste();
    bool has_next_level = false;
    return ask_until(
        Deadline::after(patience_as_last_level),
        pause_between_tries,
        [&]() -> Result<> {
            const auto view =
                cluster::read_cluster_view(cluster::PacemakerTools(), Deadline::after(look_budget));
            RETURN_IF_ERROR(view);
            has_next_level =
                model::levels_of(view->configuration, target).size() > 1 ||
                std::ranges::count_if(view->configuration.resources, model::is_fence_device) > 1;
            return fence_host(*view, target);
        },
        [&](const Result<>& fenced) { return fenced || has_next_level; });
}

int complain(std::string_view why)
{
    std::fputs(cat("fence_mmm_lease: ", why, "\n").c_str(), stderr);
    return 1;
}

} // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): Pacemaker takes a crash for a failed fencing
int main(int argc, char** argv)
{
    const std::span all(argv, static_cast<std::size_t>(argc));
    std::vector<std::string> lines(std::next(all.begin()), all.end());
    if (lines.empty()) {
        lines = split(std::string(std::istreambuf_iterator<char>(std::cin), {}), "\n");
    } else if (lines == std::vector<std::string>{"-o", "metadata"}) {
        lines = {"action=metadata"};
    }
    const auto action = value_in(lines, "action");
    const auto target = value_in(lines, "plug");
    if (action == "metadata") {
        std::cout << metadata;
        return 0;
    }
    if (action == "monitor" || action == "validate-all") {
        return 0; // there is no device that could fail; each host reports a fault of its own lease
    }
    if ((action != "off" && action != "reboot") || target.empty()) {
        return complain("usage: fence_mmm_lease --action=off --plug=NODE; see fence_mmm_lease(8)");
    }
    const auto fenced = fence_patiently(target);
    return fenced ? 0
                  : complain(
                        cat("could not fence ", target, " by its lease: ", fenced.error().message));
}
