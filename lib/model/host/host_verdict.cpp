// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/host_verdict.h"

#include "lib/base/cat.h"
#include "lib/model/host/host_reason.h"

#include <algorithm>

namespace mmm::model {

namespace {

Reason trouble(const HostMemory& memory, const HostObservation& seen, const StateRules& rules)
{
    if (!seen.why_not_following.empty()) {
        return make_reason(HostReason::other, seen.why_not_following);
    }
    if (memory.checks.failed("rep_threads") && seen.facts &&
        !(seen.facts->link && seen.facts->link->running())) {
        const bool has_error = seen.facts->link && seen.facts->link->applier_errno != 0;
        return {
            has_error ? HostReason::failed_applier : HostReason::other,
            replication_trouble(*seen.facts)};
    }
    if (memory.checks.failed("rep_threads")) {
        return {HostReason::other, "was not replicating when the writer was lost"};
    }
    return {
        HostReason::other,
        memory.checks.failed("rep_backlog")
            ? cat("more than ", rules.max_backlog, " s behind its source")
            : "its replication lag is not known yet"};
}

Reason why_it_waits(const HostMemory& memory, const HostObservation& seen, const StateRules& rules)
{
    if (seen.quarantine) {
        return {HostReason::quarantine, *seen.quarantine};
    }
    if (memory.waiting_since_ms) {
        return make_reason(HostReason::other_master);
    }
    if (!seen.doubt_of_data.empty()) {
        return make_reason(HostReason::data_in_doubt, seen.doubt_of_data);
    }
    const auto set_online = cat("mmm_control set_online ", seen.host);
    if (memory.flaps.flapping) {
        return make_reason(
            HostReason::flapping,
            cat("left ONLINE ",
                memory.flaps.drops,
                " times within ",
                rules.flap_duration,
                " s; when it is stable: ",
                set_online));
    }
    if (!memory.checks.all_ok()) {
        return make_reason(
            HostReason::recovery, cat("its replication: ", trouble(memory, seen, rules).text));
    }
    return make_reason(
        HostReason::recovery,
        rules.auto_set_online == 0 ? set_online
                                   : cat("auto_set_online (", rules.auto_set_online, " s)"));
}

std::string remark_of_online_host(const HostObservation& seen)
{
    if (seen.has_handed_over) {
        return "is read-only, so that the other site can take over; to make it writable again: "
               "mmm_site reopen";
    }
    if (seen.progress) {
        return cat("cannot be promoted yet: it ", describe(*seen.progress));
    }
    if (seen.awaits_last_writer && !seen.is_writer()) {
        return cat(
            "leaves the promotion to the last writer, ",
            seen.awaited_master,
            ", for half a minute at most");
    }
    if (!seen.awaited_master.empty() && !seen.is_writer()) {
        return cat(
            "is not promoted while ",
            seen.awaited_master,
            " is starting: that master has an older version, from which more hosts can "
            "replicate");
    }
    return seen.has_room ? "" : "it has no disk space left, so it is not promoted";
}

bool is_frozen(const HostMemory& memory, const HostObservation& seen)
{
    return memory.checks.failed("ping") && seen.elsewhere == Elsewhere::nobody &&
           memory.state != HostState::admin_offline && memory.state != HostState::hard_offline;
}

int score_by_state(const HostMemory& memory, const HostObservation& seen)
{
    switch (memory.state) {
    case HostState::online:
        return seen.facts->link ? score::following : score::unattached;
    case HostState::replication_delay:
        return score::behind;
    case HostState::replication_fail:
        return score::detached;
    case HostState::awaiting_recovery:
        return score::recovering;
    case HostState::hard_offline:
        return score::cut_off;
    case HostState::admin_offline:
    case HostState::unknown:
        break;
    }
    return score::never;
}

/// Who flaps is the last choice, and still one: two masters that flap must not leave nobody.
int candidates_score(const HostMemory& memory, const HostObservation& seen)
{
    const int score = std::min(
        score_by_state(memory, seen), seen.refuses_logins ? score::refusing : score::following);
    if (memory.flaps.flapping) {
        return std::min(score, score::flapping);
    }
    return seen.was_writer ? std::min(score, score::closed_writer) : score;
}

/// Nobody but an operator, or the writer's data, says that it may be promoted.
bool is_set_aside(const HostMemory& memory, const HostObservation& seen, const StateRules& rules)
{
    const bool returned = memory.recovering || memory.state == HostState::awaiting_recovery;
    // A host in doubt does not become ONLINE, and its promotion is refused with the reason.
    const bool awaits_operator = returned && rules.auto_set_online == 0 &&
                                 (seen.doubt_of_data.empty() || !memory.set_online);
    const auto& link = seen.facts->link;
    return seen.quarantine || !seen.has_room || seen.progress || seen.is_refused ||
           memory.waiting_since_ms || (is_unreached(memory, seen) && !seen.facts->offline_mode) ||
           (link && link->applier_errno != 0) || awaits_operator;
}

} // namespace

bool is_unreached(const HostMemory& memory, const HostObservation& seen)
{
    return seen.facts && !seen.unreached.empty() && memory.checks.failed("mysql");
}

Reason reason_of(const HostMemory& memory, const HostObservation& seen, const StateRules& rules)
{
    if (!seen.kept_out.empty() && memory.state != HostState::admin_offline) {
        return make_reason(HostReason::kept_out, seen.kept_out, seen.kept_out_error);
    }
    if (is_frozen(memory, seen)) { // a quarantine lasts all the same
        const bool is_apart = memory.state == HostState::awaiting_recovery && seen.quarantine;
        return {
            is_apart ? HostReason::quarantine : HostReason::frozen,
            make_reason(HostReason::frozen, is_apart ? *seen.quarantine : "").text};
    }
    switch (memory.state) {
    case HostState::admin_offline:
        return {
            HostReason::other,
            cat("set offline by an operator; to undo: mmm_control set_online ", seen.host)};
    case HostState::hard_offline:
        if (is_unreached(memory, seen)) {
            return {HostReason::other, cat("no client reaches its server: ", seen.unreached)};
        }
        return make_reason(
            HostReason::other,
            seen.facts ? "reaches none of ping_ips, but other hosts do" : no_server_reason);
    case HostState::awaiting_recovery:
        return why_it_waits(memory, seen, rules);
    case HostState::replication_fail:
    case HostState::replication_delay:
        return trouble(memory, seen, rules);
    case HostState::online:
        return seen.commit_wait
                   ? make_reason(HostReason::stuck_commits, describe(*seen.commit_wait))
                   : make_reason(HostReason::other, remark_of_online_host(seen));
    case HostState::unknown:
        break;
    }
    return {};
}

std::optional<int>
score_of(const HostMemory& memory, const HostObservation& seen, const StateRules& rules)
{
    if (!seen.is_master) {
        return std::nullopt;
    }
    if (!seen.kept_out.empty()) { // it could neither open the server nor close it
        return seen.was_writer ? score::writer : score::never;
    }
    if (!seen.facts) {
        return std::nullopt;
    }
    if (memory.state == HostState::admin_offline) {
        return score::never;
    }
    if (seen.is_writer() || seen.has_handed_over) {
        const bool keeps_role = seen.has_no_successor && !memory.checks.failed("ping");
        return memory.state == HostState::hard_offline && !keeps_role ? score::cut_off_writer
                                                                      : score::writer;
    }
    if (!seen.awaited_master.empty()) {
        return std::nullopt;
    }
    const int score =
        is_set_aside(memory, seen, rules) ? score::never : candidates_score(memory, seen);
    if (score == score::never) {
        return score;
    }
    const int ranked = score - std::clamp(seen.rank, 0, score::most_for_rank);
    const bool may_differ = seen.has_other_data || !seen.doubt_of_data.empty();
    return may_differ ? std::min(ranked, score::differing) : ranked;
}

} // namespace mmm::model
