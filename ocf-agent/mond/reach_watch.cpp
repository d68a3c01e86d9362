// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/reach_watch.h"

#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/host/reach.h"

#include <algorithm>
#include <utility>

namespace mmm::mond {

namespace {

/// A server that has just been restarted is still missed for a moment.
constexpr std::chrono::milliseconds complaint_counts_after{2000};

} // namespace

std::optional<model::WritersReach> ReachWatch::run(const ocf::Call& call)
{
    model::UnreachedWriter seen{mysql::read_unreached(call).of(call.environment.node)};
    if (seen.witnesses.empty()) {
        forget();
    }
    if (seen.witnesses.empty() || (complaint_ && complaint_->is_refuted)) {
        return std::nullopt;
    }
    const auto server =
        mysql::connect_local(settings_, call.deadline.within(settings_.check_timeout));
    const auto facts = server ? (*server)->read_facts() : server.error();
    const auto sessions = facts ? (*server)->read_client_sessions() : facts.error();
    if (!sessions || facts->read_only) {
        return std::nullopt;
    }
    const auto position = model::WritersPosition::of(*facts);
    if (!complaint_) {
        const auto newest = std::ranges::max_element(*sessions, {}, &model::ClientSession::id);
        complaint_ = {uptime_ms(), newest == sessions->end() ? 0 : newest->id, position};
    }
    const std::chrono::milliseconds lasted(uptime_ms() - complaint_->since_ms);
    if (lasted < complaint_counts_after) {
        return std::nullopt;
    }
    add_candidate(call, std::exchange(complaint_->position, position), seen);
    complaint_->is_refuted = model::do_clients_get_in(
        *sessions,
        complaint_->newest_session,
        std::chrono::duration_cast<std::chrono::seconds>(lasted),
        seen.candidate_receives);
    return complaint_->is_refuted ? std::nullopt
                                  : std::optional(model::judge_unreached_writer(seen));
}

void ReachWatch::add_candidate(
    const ocf::Call& call,
    const model::WritersPosition& position,
    model::UnreachedWriter& seen) const
{
    const auto term =
        mysql::TermStore(settings_).read_record(call.environment.node, call.deadline).value_or({});
    if (!term || !term->broken_log.empty()) {
        return;
    }
    seen.replicas_have_all = term->durability == model::Durability::lossless && !term->is_alone() &&
                             term->strangers.empty();
    auto masters = settings_.masters;
    std::erase_if(
        masters, [&](const std::string& name) { return !contains(seen.witnesses, name); });
    for (const auto& host :
         mysql::observe_hosts(settings_, masters, call.deadline.within(settings_.check_timeout))) {
        if (host.facts && host.facts->link && host.facts->link->filter.empty() &&
            !seen.candidate_receives) {
            seen.candidate = host.name;
            seen.candidate_receives =
                host.facts->link->running() && position.is_received_by(*host.facts);
        }
    }
}

} // namespace mmm::mond
