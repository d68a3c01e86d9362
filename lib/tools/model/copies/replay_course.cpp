// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/replay_course.h"

#include "lib/base/cat.h"
#include "lib/model/gtid/closed_domain.h"
#include "lib/model/gtid/number_gap.h"
#include "lib/tools/model/copies/archive_line.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

Error hole_between(const Transactions& passed, const Transactions& next)
{
    const bool has_order = !last_of_domains(next).empty();
    return Error{
        Errc::refused,
        has_order ? cat("transactions are missing: those after ",
                        passed.empty() ? "the beginning" : passed.of_writers().to_text(),
                        " up to ",
                        next.ahead_of(passed).to_text())
                  : cat("transactions are missing: ", next.ahead_of(passed).to_text())};
}

} // namespace

ReplayCourse::ReplayCourse(const Backup& backup, RestoreEnd end, Logs logs)
    : backed_up_(backup.shared())
    , end_(std::move(end))
    , last_wanted_(last_of_domains(end_.transactions.value_or(Transactions())))
    , logs_(logs)
    , start_(backup.position.transactions)
    , lacking_(end_.transactions.value_or(Transactions()).ahead_of(start_))
    , has_arrived_(end_.transactions && start_.covers(*end_.transactions))
{
}

bool ReplayCourse::has_passed(const Transactions& one) const
{
    return passed_.covers(one) || start_.covers(one);
}

Transactions ReplayCourse::not_passed(const Transactions& some) const
{
    return some.ahead_of(start_).ahead_of(passed_);
}

Result<> ReplayCourse::check_passed(const Transactions& position) const
{
    const auto passed = all_passed();
    const auto wanted = position.of_writers();
    return passed.covers(wanted) ? Result<>() : hole_between(passed, wanted);
}

Result<bool> ReplayCourse::takes(const LoggedTransaction& transaction)
{
    if (end_.time && transaction.time >= *end_.time) {
        has_arrived_ = true;
        if (backed_up_.covers(transaction.gtid)) {
            return Error{
                Errc::refused,
                cat("the backup has ",
                    transaction.gtid.to_text(),
                    ", which is later than --to-time; name an older backup with --version")};
        }
        return false;
    }
    if (has_passed(transaction.gtid)) {
        return false;
    }
    if (logs_ == Logs::loose && transaction.numbers) {
        RETURN_IF_ERROR(check_number(*transaction.numbers));
    }
    if (end_.before && transaction.gtid.to_text() == end_.before->to_text()) {
        has_arrived_ = true;
        return false;
    }
    passed_ = passed_.merged_with(transaction.gtid);
    if (!is_wanted(transaction)) {
        return false;
    }
    if (logs_ == Logs::loose && !has_passed(transaction.predecessor)) {
        awaited_ = not_passed(awaited_).merged_with(transaction.predecessor);
    }
    taken_ = taken_.merged_with(transaction.gtid);
    lacking_ = lacking_.ahead_of(transaction.gtid);
    ++count_;
    last_time_ = transaction.time;
    has_arrived_ = end_.transactions && taken_.covers(lacking_);
    return true;
}

/// A writer leaves numbers out only up to the end of a gap (number_gap.h).
Result<> ReplayCourse::check_number(const GtidRange& one) const
{
    if (is_closed_domain(one.domain, one.server) || one.first % numbers_between_gaps == 0) {
        return {};
    }
    const auto before =
        Transactions::up_to(to_position({one.domain, one.server, one.first - 1, one.first - 1}));
    return has_passed(before) ? Result<>() : hole_between(all_passed(), before);
}

bool ReplayCourse::is_wanted(const LoggedTransaction& transaction) const
{
    return !end_.transactions || end_.transactions->covers(transaction.gtid) ||
           (transaction.numbers &&
            !std::ranges::contains(last_wanted_, transaction.numbers->domain, &GtidRange::domain));
}

Result<> ReplayCourse::check_end() const
{
    if (const auto lacking = not_passed(awaited_); !lacking.empty()) {
        return Error{
            Errc::refused,
            cat("transactions are missing in the binary logs, up to ",
                lacking.to_text(),
                "; restore to an earlier point with --to-gtid or --to-time")};
    }
    const auto reached = last_of_domains(position());
    const bool is_there = std::ranges::all_of(
        last_wanted_, [&](const GtidRange& last) { return std::ranges::contains(reached, last); });
    if (end_.transactions && !(has_arrived_ && is_there)) {
        return Error{
            Errc::refused,
            cat("the binary logs do not have the requested GTID set ",
                end_.transactions->to_text(),
                "; they end at ",
                position().to_text())};
    }
    if (end_.before && !has_arrived_) {
        return Error{
            Errc::refused,
            cat("the binary logs do not have the transaction ",
                end_.before->to_text(),
                "; they end at ",
                position().to_text())};
    }
    if (end_.time && !has_arrived_ && logs_ == Logs::loose) {
        return Error{
            Errc::refused,
            cat("the logs end at ",
                all_passed().to_text(),
                ", before --to-time, and later ones may be missing; without --to-time the restore "
                "goes to their end; or add the later binary logs to the directory of --logs")};
    }
    return {};
}

} // namespace mmm::model
