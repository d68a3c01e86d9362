// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/restore_plan.h"

#include "lib/base/cat.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace mmm::model {

namespace {

bool is_of_archive(const Backup& backup, const ArchiveIndex& archive)
{
    return backup.cluster.empty() || backup.cluster == archive.cluster;
}

/// The backup was not taken of data that a restore of the cluster has given up since, nor of data
/// that came with a later restore.
bool is_of_era(const Backup& backup, const ArchiveLine& line)
{
    const auto& first = *line.steps.front().piece;
    if (first.link == PieceLink::restored && backup.taken_at < first.until) {
        return is_same_position(backup.position.transactions, first.before);
    }
    const auto last = std::find_if(line.steps.rbegin(), line.steps.rend(), [&](const auto& step) {
        return step.era_from <= backup.taken_at && backup.taken_at < step.era_to;
    });
    return last != line.steps.rend() && last->withdrawals.leave(backup.shared());
}

/// The first step of the line that goes on from the backup's position; nothing when none does.
std::optional<std::size_t> step_at_position(const Backup& backup, const ArchiveLine& line)
{
    if (!line.passes(backup.shared())) {
        return std::nullopt;
    }
    const auto& position = backup.position.transactions;
    const auto last = std::find_if(line.steps.rbegin(), line.steps.rend(), [&](const auto& step) {
        return position.covers(step.piece->before.of_writers());
    });
    if (last == line.steps.rend()) {
        return std::nullopt;
    }
    // Pieces with nothing but what closed servers wrote begin where the backup is, too.
    auto at = static_cast<std::size_t>(line.steps.rend() - last) - 1;
    while (at > 0 && is_same_position(line.steps[at - 1].piece->before, position)) {
        --at;
    }
    return at;
}

/// The same for a backup whose time fits the line too.
std::optional<std::size_t> step_behind(const Backup& backup, const ArchiveLine& line)
{
    return is_of_era(backup, line) ? step_at_position(backup, line) : std::nullopt;
}

/// The newest first.
std::vector<Backup> candidates_for(const std::vector<Backup>& backups, const RestoreWish& wish)
{
    auto found = backups_before(backups, wish.end);
    std::erase_if(found, [&](const Backup& backup) {
        return wish.backup.empty() ? backup.is_apart : backup.name != wish.backup;
    });
    std::sort(found.rbegin(), found.rend(), is_older);
    return found;
}

Result<RestorePlan> plan_of_backup(const std::vector<Backup>& backups, const std::string& name)
{
    auto chain = chain_of(backups, name);
    RETURN_IF_ERROR(chain);
    return RestorePlan{std::move(*chain)};
}

class RestorePlanner {
public:
    RestorePlanner(
        const std::vector<Backup>& backups,
        const ArchiveIndex& archive,
        const RestoreWish& wish,
        const TimeText& time_text)
        : backups_(backups)
        , archive_(archive)
        , end_(wish.end)
        , time_text_(time_text)
        , candidates_(candidates_for(backups, wish))
        , lines_(lines_of(archive))
    {
    }

    [[nodiscard]] Result<RestorePlan> to_time(std::int64_t time) const
    {
        const auto line = std::ranges::find_if(
            lines_, [&](const ArchiveLine& each) { return time <= each.until; });
        if (line == lines_.end()) {
            return refuse(
                cat("the archived logs end at ",
                    time_text_(archive_.until),
                    ", before ",
                    time_text_(time),
                    "; mmm_backup --archive-logs on the writer brings them up to date"));
        }
        if (time <= line->from) {
            return refuse(cat(
                "no logs were archived for the last moments before the cluster was restored at ",
                time_text_(line->from),
                "; give a --to-time after that restore, or an earlier one that the archive "
                "covers"));
        }
        return along(*line);
    }

    [[nodiscard]] Result<RestorePlan> to_transactions(const Transactions& last) const
    {
        const auto line = std::find_if(
            lines_.rbegin(), lines_.rend(), [&](const auto& each) { return each.passes(last); });
        return line != lines_.rend() ? along(*line)
                                     : refuse(
                                           cat("the archived logs do not have ",
                                               last.to_text(),
                                               "; they end at ",
                                               archive_.pieces.back().after.to_text()));
    }

    [[nodiscard]] Result<RestorePlan> to_the_end() const
    {
        const auto& last = candidates_.front();
        const bool is_later = last.taken_at >= archive_.until && is_of_archive(last, archive_) &&
                              !step_behind(last, lines_.back());
        return is_later ? plan_of_backup(backups_, last.name) : along(lines_.back());
    }

private:
    [[nodiscard]] Result<RestorePlan> along(const ArchiveLine& line) const
    {
        for (const auto& backup : candidates_) {
            const auto first = step_behind(backup, line);
            if (!first || !is_of_archive(backup, archive_)) {
                continue;
            }
            auto plan = plan_of_backup(backups_, backup.name);
            for (auto at = *first; plan && at < line.steps.size(); ++at) {
                const auto& step = line.steps[at];
                const bool is_later = end_.time && step.piece->since >= *end_.time;
                if (!step.piece->file.name.empty() && !is_later) {
                    plan->pieces.push_back({*step.piece, step.withdrawals});
                }
            }
            return plan;
        }
        return refuse(why_not_from(candidates_.front(), line));
    }

    [[nodiscard]] std::string why_not_from(const Backup& backup, const ArchiveLine& line) const
    {
        if (!is_of_archive(backup, archive_)) {
            return cat(
                "the backup ", backup.name, " and the archived logs belong to different clusters");
        }
        const auto& begin = line.steps.front().piece->before;
        const auto& position = backup.position.transactions;
        return position.covers(begin.of_writers())
                   ? cat("the backup ",
                         backup.name,
                         " (",
                         position.to_text(),
                         ") has transactions that the cluster later discarded or lost")
                   : cat("the archived logs have a hole: the backup ",
                         backup.name,
                         " ends at ",
                         position.to_text(),
                         ", and the logs needed for this restore begin after ",
                         begin.to_text());
    }

    [[nodiscard]] Result<RestorePlan> refuse(const std::string& reason) const
    {
        std::vector<std::string> spans;
        for (const auto& span : restorable_spans(backups_, archive_)) {
            spans.push_back(cat("from ", time_text_(span.from), " to ", time_text_(span.to)));
        }
        return Error{
            Errc::refused,
            cat(reason,
                spans.empty() ? "; --version NAME restores a backup without logs"
                              : cat("; --to-time can be ", join(spans, ", or ")))};
    }

    const std::vector<Backup>& backups_;
    const ArchiveIndex& archive_;
    RestoreEnd end_;
    const TimeText& time_text_;
    std::vector<Backup> candidates_;
    std::vector<ArchiveLine> lines_;
};

} // namespace

Result<RestorePlan>
plan_restore_with_logs(const std::vector<Backup>& backups, const RestoreWish& wish)
{
    const auto candidates = candidates_for(backups, wish);
    auto plan = plan_of_backup(backups, candidates.empty() ? wish.backup : candidates.front().name);
    if (!plan || !candidates.empty()) {
        return plan;
    }
    const auto& last = plan->chain.back();
    return Error{
        Errc::refused,
        backups_before({last}, wish.end).empty()
            ? cat(last.name,
                  " already has changes from after the requested point; only an older backup can "
                  "be restored to that point")
            : cat(last.name,
                  last.partial.empty() ? " was taken from a quarantined host"
                                       : cat(" is partial (", last.host, ": ", last.partial, ")"),
                  "; use --version ",
                  last.name,
                  " if you want its data")};
}

Result<RestorePlan> plan_restore(
    const std::vector<Backup>& backups,
    const ArchiveIndex& archive,
    const RestoreWish& wish,
    const TimeText& time_text)
{
    auto alone = plan_restore_with_logs(backups, wish);
    const auto& [time, transactions, before] = wish.end;
    RETURN_IF_ERROR(alone);
    const bool is_enough =
        transactions ? alone->chain.back().position.transactions.covers(*transactions)
                     : !time && !before && (!wish.backup.empty() || archive.pieces.empty());
    if (is_enough && (!transactions || archive.pieces.empty())) {
        return alone;
    }
    if (archive.pieces.empty()) {
        return Error{
            Errc::refused,
            "no binary logs are archived with the backups (mmm_backup --archive-logs); name a "
            "directory that has them with --logs"};
    }
    const RestorePlanner planner(backups, archive, wish, time_text);
    if (transactions || before) {
        auto plan = planner.to_transactions(before ? *before : *transactions);
        return plan || !is_enough ? plan : alone;
    }
    return time ? planner.to_time(*time) : planner.to_the_end();
}

std::vector<RestorableSpan> restorable_spans(
    const std::vector<Backup>& backups,
    const ArchiveIndex& archive,
    const std::set<std::uint64_t>& missing)
{
    std::vector<RestorableSpan> found;
    for (const auto& line : lines_of(archive)) {
        for (const auto& backup : backups) {
            const auto first = step_behind(backup, line);
            if (!first || backup.is_apart || !is_of_archive(backup, archive) ||
                !chain_of(backups, backup.name)) {
                continue;
            }
            RestorableSpan span{std::max(backup.taken_at, line.from) + 1, line.until};
            for (auto at = *first; at < line.steps.size(); ++at) {
                const auto& piece = *line.steps[at].piece;
                span.to = missing.contains(piece.number) ? std::min(span.to, piece.since) : span.to;
            }
            if (span.from <= span.to) {
                found.push_back(span);
            }
        }
    }
    std::ranges::sort(found, {}, &RestorableSpan::from);
    std::vector<RestorableSpan> spans;
    for (const auto& span : found) {
        if (!spans.empty() && span.from <= spans.back().to + 1) {
            spans.back().to = std::max(spans.back().to, span.to);
        } else {
            spans.push_back(span);
        }
    }
    return spans;
}

std::uint64_t first_needed_piece(const std::vector<Backup>& backups, const ArchiveIndex& archive)
{
    if (archive.pieces.empty()) {
        return 0;
    }
    auto first = archive.pieces.back().number;
    for (const auto& line : lines_of(archive)) {
        for (const auto& backup : backups) {
            // The backup's time may be wrong, and must not cost it its logs.
            if (const auto step = step_at_position(backup, line)) {
                first = std::min(first, line.steps[*step].piece->number);
            }
        }
    }
    return first;
}

} // namespace mmm::model
