// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/promotion/lost_writer.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/promotion_score.h"
#include "lib/model/promotion/former_writer.h"
#include "lib/model/writer/writer_lease.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/insist.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds writer_look_budget{500};
constexpr std::chrono::milliseconds lost_writer_pause{100};

/// The cluster ran its server until this transition, or still does.
bool in_hand(const ocf::Call& call, const std::string& host)
{
    const auto& lists = call.environment.lists;
    return host == call.environment.node || contains(lists.active, host) ||
           contains(lists.demote, host) || contains(lists.stop, host);
}

/// False if that cannot be found out.
bool takes_part_in_cluster(const ocf::Call& call, const std::string& host)
{
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(tool_budget);
    const auto nodes = tools.read_nodes(deadline).value_or({});
    return host == call.environment.node ||
           (std::ranges::contains(nodes, cluster::ListedNode{host, true}) &&
            tools.has_joined(host, deadline).value_or(false));
}

/// The last writer, when the cluster has lost it and nothing is known of its end. `by_silence`:
/// fencing may have taken a host that is only cut off for one that is off.
Result<std::optional<std::string>>
lost_writer(const ocf::Call& call, const Settings& settings, bool by_silence)
{
    const ClusterMemory memory(call.environment.resource);
    auto record = TermStore(settings).read_last(call.deadline);
    RETURN_IF_ERROR(record);
    // A member's lease does not expire, so check_former_writers() deals with it.
    if (!*record || model::is_outside((*record)->writer) ||
        (in_hand(call, (*record)->writer) && !by_silence) ||
        takes_part_in_cluster(call, (*record)->writer)) {
        return std::optional<std::string>();
    }
    const auto departure = memory.read_departure((*record)->writer, call.deadline);
    const bool left_in_order = departure && departure->has_value();
    return left_in_order ? std::optional<std::string>() : std::optional((*record)->writer);
}

/// From 3.0.2 on Pacemaker goes by fencing-enabled, before that by stonith-enabled. Where one of
/// them says no, nobody may have fenced.
Result<bool> is_fencing(const ocf::Call& call)
{
    for (const auto* option : {"stonith-enabled", "fencing-enabled"}) {
        auto enabled = insist(call.deadline, [&] {
            return cluster::PacemakerTools().read_cluster_option(option, call.deadline);
        });
        RETURN_IF_ERROR(enabled);
        if (!parse_boolean(*enabled).value_or(true)) {
            return false;
        }
    }
    return true;
}

/// Nothing when it does not answer.
std::optional<bool>
is_open(const ocf::Call& call, const Settings& settings, const std::string& writer)
{
    const auto seen = observe_hosts(settings, {writer}, call.deadline.within(writer_look_budget));
    const auto& facts = seen.front().facts;
    return facts ? std::optional(!facts->read_only) : std::nullopt;
}

Error still_open(const std::string& writer)
{
    return Error{
        Errc::refused,
        cat(writer,
            " has left the cluster and is still writable; make it read-only (SET GLOBAL "
            "read_only=1), and configure fencing; no other host is promoted while it is writable")};
}

Result<std::optional<std::string>>
wait_for(const ocf::Call& call, const Settings& settings, const std::string& writer)
{
    const auto wait = model::time_to_outlast(settings.lease);
    log::warning(
        cat("nobody has confirmed that ",
            writer,
            " is off, so it may still be writable: waiting until it has made itself read-only, at "
            "most ",
            wait.count() / 1000,
            " s; configure fencing, or give fence_mmm a status_program and verify=status"));
    const auto until = Deadline::after(wait);
    for (;;) {
        const auto open = is_open(call, settings, writer);
        if (open == false) {
            return std::optional(writer);
        }
        if (until.passed()) {
            return open ? Result<std::optional<std::string>>(still_open(writer))
                        : std::optional<std::string>();
        }
        if (call.deadline.passed()) {
            return open ? still_open(writer)
                        : Error{
                              Errc::timeout,
                              cat("the self-demotion timeout of ",
                                  writer,
                                  " outlasts the time-out of promote; raise that time-out, or "
                                  "configure fencing")};
        }
        pause_for(lost_writer_pause);
    }
}

/// Reads only as much as the decision needs, because a failover waits for it.
Result<model::FormerWriter> observe_former_writer(
    const ocf::Call& call,
    const Settings& settings,
    const model::PromotionInputs& inputs,
    const std::string& host)
{
    const auto peer = std::ranges::find(inputs.peers, host, &model::HostFacts::name);
    const bool was_asked = peer != inputs.peers.end();
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(tool_budget);
    const auto history = tools.read_node_history(host, settings.resource, deadline);
    RETURN_IF_ERROR(history);
    model::FormerWriter writer{*history};
    if (model::is_known_read_only(writer)) {
        return writer;
    }
    const auto score = tools.read_node_attribute(cat("master-", settings.resource), host, deadline);
    RETURN_IF_ERROR(score);
    writer.has_writers_score = model::score::is_of_writer(parse_number<int>(*score).value_or(0));
    const auto departure = ClusterMemory(settings.resource).read_departure(host, deadline);
    RETURN_IF_ERROR(departure);
    writer.has_departed = departure->has_value();
    if (model::is_known_read_only(writer)) {
        return writer;
    }
    const auto fences = is_fencing(call);
    RETURN_IF_ERROR(fences);
    writer.is_fencing_enabled = *fences;
    writer.is_node = contains(call.environment.lists.all, host);
    if (was_asked && peer->facts) {
        writer.is_read_only = peer->facts->read_only;
    } else if (!was_asked) {
        writer.is_read_only = is_open(call, settings, host).transform(std::logical_not());
    }
    return writer;
}

} // namespace

Result<std::string> check_former_writers(
    const ocf::Call& call, const Settings& settings, const model::PromotionInputs& inputs)
{
    const auto& lists = call.environment.lists;
    const model::PromotionView view{inputs.self, inputs.peers, inputs.rules};
    for (const auto& host : model::possible_last_writers(inputs.self.name, inputs.rules)) {
        const auto* answer = view.answer_of(host);
        // Pacemaker begins a promotion only after the demotions, stops and fencings of its
        // transition have succeeded.
        if (!call.environment.promotable || (answer != nullptr && answer->facts->read_only) ||
            contains(lists.demote, host) || contains(lists.stop, host)) {
            continue;
        }
        const auto writer = observe_former_writer(call, settings, inputs, host);
        RETURN_IF_ERROR(writer);
        if (!model::is_known_read_only(*writer)) {
            return model::describe_possible_writer(host, *writer);
        }
    }
    return std::string();
}

Result<std::optional<std::string>>
outlast_lost_writer(const ocf::Call& call, const Settings& settings)
{
    const bool all_in_hand = std::ranges::all_of(
        settings.masters, [&](const std::string& master) { return in_hand(call, master); });
    // The cluster lists a fenced host among those that it stops.
    if (settings.lease.count() == 0 || !call.environment.promotable ||
        (all_in_hand && call.environment.lists.stop.empty())) {
        return std::optional<std::string>();
    }
    const auto by_silence = insist(
        call.deadline, [&] { return cluster::PacemakerTools().fences_by_silence(call.deadline); });
    RETURN_IF_ERROR(by_silence);
    if (!*by_silence) {
        const auto is_stopped = all_in_hand ? Result<bool>(true) : is_fencing(call);
        RETURN_IF_ERROR(is_stopped);
        if (*is_stopped) {
            return std::optional<std::string>();
        }
    }
    auto lost = insist(call.deadline, [&] { return lost_writer(call, settings, *by_silence); });
    return lost && *lost ? wait_for(call, settings, **lost) : lost;
}

} // namespace mmm::mysql
