// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/host_progress.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

#include <array>

namespace mmm::model {

namespace {

/// In the order of HostProgress::Work.
constexpr std::array<std::string_view, 4> work_words{"applying", "starting", "stopping", "pausing"};

/// Bytes are counted within one file only; a later one holds as much as nobody knows.
std::uint64_t bytes_left(const LogPlace& from, const LogPlace& to)
{
    return from.file == to.file && to.position > from.position ? to.position - from.position : 0;
}

/// The applier works, and nobody wants it to wait.
bool gets_on(const ServerFacts& facts)
{
    const auto& link = facts.link;
    return link && link->applier_running && link->applier_errno == 0 && link->delay_seconds == 0;
}

} // namespace

std::string HostProgress::to_text() const
{
    return cat(
        "work=",
        as_words<Work>(work_words).print(work),
        ";since=",
        since,
        ";left=",
        left,
        ";counted_at=",
        counted_at,
        ";goal=",
        goal.to_text(),
        ";goal_place=",
        goal_place.known() ? goal_place.to_text() : "");
}

Result<HostProgress> HostProgress::parse(std::string_view text)
{
    const auto fields = fields_in(text);
    const auto work = as_words<Work>(work_words).parse(field(fields, "work"));
    const auto since = parse_number<std::int64_t>(field(fields, "since"));
    auto goal = Transactions::parse(field(fields, "goal"));
    if (!work || !since || !goal) {
        return Error{
            Errc::malformed_input,
            cat("\"",
                text,
                "\" is not a valid progress report of a host, and is ignored; check that all hosts "
                "run the same version of mmm-ha")};
    }
    HostProgress progress;
    progress.work = *work;
    progress.since = *since;
    progress.goal = std::move(*goal);
    progress.goal_place = LogPlace::parse(field(fields, "goal_place")).value_or(LogPlace{});
    progress.left = parse_number<std::uint64_t>(field(fields, "left")).value_or(0);
    progress.counted_at = parse_number<std::int64_t>(field(fields, "counted_at")).value_or(0);
    return progress;
}

std::optional<HostProgress> find_unapplied(const ServerFacts& facts, std::int64_t now)
{
    if (!gets_on(facts)) {
        return std::nullopt;
    }
    HostProgress progress;
    progress.since = now;
    if (facts.uses_gtid) {
        progress.goal = facts.unapplied();
    } else {
        progress.goal_place = facts.link->received_place;
    }
    return progress_of(progress, facts, now);
}

std::optional<HostProgress>
progress_of(const HostProgress& before, const ServerFacts& facts, std::int64_t now)
{
    const bool is_there = facts.uses_gtid ? facts.executed.covers(before.goal)
                                          : !facts.link || !before.goal_place.known() ||
                                                facts.link->executed_place >= before.goal_place;
    if (is_there || !gets_on(facts)) {
        return std::nullopt;
    }
    auto progress = before;
    progress.left = facts.uses_gtid ? facts.executed.missing_up_to(before.goal)
                                    : bytes_left(facts.link->executed_place, before.goal_place);
    progress.counted_at = now;
    return progress;
}

std::string describe(const HostProgress& progress)
{
    if (progress.work == HostProgress::Work::starting) {
        return "is starting its server (crash recovery, or a large buffer pool); for progress see "
               "the server's log_error, or else its log in /var/log/mmm-ha";
    }
    if (progress.work == HostProgress::Work::stopping) {
        return "is still shutting down its server, which writes its changed pages";
    }
    if (progress.work == HostProgress::Work::pausing) {
        return "cannot start its server, and tries again after growing pauses";
    }
    if (progress.goal_place.known()) {
        return cat(
            "is applying its relay log, up to ",
            progress.goal_place.to_text(),
            " of its source's binary log",
            progress.left == 0 ? "" : cat(": ", progress.left, " bytes are left"));
    }
    return cat(
        "is applying its relay log: ",
        progress.left,
        progress.left == 1 ? " transaction" : " transactions",
        " up to ",
        progress.goal.to_text(),
        progress.left == 1 ? " is left" : " are left");
}

} // namespace mmm::model
