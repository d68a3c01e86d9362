// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/writer_need.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/promotion_score.h"
#include "lib/model/host/slow_work.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>
#include <vector>

namespace mmm::mysql {

namespace {

constexpr std::chrono::seconds usual_start_or_stop{3};
constexpr std::chrono::seconds between_looks_for_writer{1};

bool does_writer_stay(const ocf::NotifyLists& lists)
{
    return std::ranges::any_of(lists.promoted, [&](const std::string& host) {
        return !contains(lists.stop, host) && !contains(lists.demote, host);
    });
}

} // namespace

WriterNeed::WriterNeed(const ocf::Call& call, const Settings& settings)
    : call_(call)
    , settings_(settings)
    , next_look_(Deadline::after(usual_start_or_stop))
    , had_writer_(does_writer_stay(call.environment.lists))
{
}

bool WriterNeed::is_urgent()
{
    if (!is_urgent_ && call_.environment.promotable && next_look_.passed()) {
        is_urgent_ = look();
        next_look_ = Deadline::after(between_looks_for_writer);
    }
    return is_urgent_;
}

bool WriterNeed::look()
{
    const auto& lists = call_.environment.lists;
    const auto scores =
        cluster::PacemakerTools()
            .read_attribute_of_all(
                cat("master-", settings_.resource), call_.deadline.within(hearsay_budget))
            .value_or({});
    model::WriterOutlook seen{.had_writer = had_writer_};
    std::vector<std::string> writers;
    std::string candidate;
    for (const auto& master : settings_.masters) {
        if (master == call_.environment.node || contains(lists.stop, master)) {
            continue;
        }
        const auto told = scores.find(master);
        const int score = told == scores.end() ? 0 : parse_number<int>(told->second).value_or(0);
        // A new writer's score comes a moment after its promotion.
        const bool may_have_role =
            contains(lists.promoted, master) || contains(lists.promote, master);
        if (score == model::score::writer ||
            (may_have_role && (score == 0 || score > model::score::cut_off_writer))) {
            writers.push_back(master);
        }
        candidate = score > 0 ? master : candidate;
    }
    // A lost host keeps its score until it is fenced, and the fencing waits for this action too.
    seen.has_writer = std::ranges::any_of(
        observe_hosts(settings_, writers, call_.deadline.within(between_looks_for_writer)),
        &model::HostFacts::can_be_followed);
    seen.has_candidate = !candidate.empty();
    seen.may_hold_last_writes =
        !seen.has_writer && seen.has_candidate && may_hold_last_writes(candidate);
    had_writer_ = had_writer_ || seen.has_writer;
    return model::holds_up_a_writer(seen);
}

bool WriterNeed::may_hold_last_writes(const std::string& candidate) const
{
    if (call_.environment.action != "start" || model::needs_proof(settings_.durability)) {
        return false;
    }
    const auto has_had_writer = cluster::PacemakerTools().read_node_attribute(
        model::attribute_name("current", settings_.resource),
        candidate,
        call_.deadline.within(hearsay_budget));
    return has_had_writer.value_or("").empty();
}

} // namespace mmm::mysql
