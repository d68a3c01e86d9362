// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/log_sorter.h"

#include "lib/model/gtid/number_gap.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

/// By how many seconds the clocks of two hosts may differ.
constexpr std::int64_t clocks_differ = 60;

template<typename Fits>
std::optional<std::size_t> last_header(const std::vector<Transactions>& headers, const Fits& fits)
{
    const auto found = std::find_if(headers.rbegin(), headers.rend(), fits);
    return found == headers.rend()
               ? std::nullopt
               : std::optional(static_cast<std::size_t>(headers.rend() - found) - 1);
}

} // namespace

std::optional<std::size_t>
first_file_to_read(const ArchiveLine& line, const std::vector<Transactions>& headers)
{
    const auto is_on_line = [&](const Transactions& header) {
        return line.passes(header) || line.steps.front().piece->before.covers(header.of_writers());
    };
    // What closed servers wrote may have come to this host with a copy, and be in no log.
    const auto with_all = last_header(headers, [&](const Transactions& header) {
        return is_on_line(header) && line.steps.back().piece->after.covers(header);
    });
    return with_all ? with_all : last_header(headers, is_on_line);
}

std::size_t first_file_of_archive(
    const std::optional<Transactions>& backed_up, const std::vector<Transactions>& headers)
{
    const auto leads_on = [&](const Transactions& header) {
        return backed_up && backed_up->covers(header.of_writers());
    };
    return last_header(headers, leads_on).value_or(headers.size() - 1);
}

LogSorter::LogSorter(
    const ArchiveLine& line, Transactions start, std::optional<Transactions> executed)
    : line_(line)
    , end_(line.steps.empty() ? Transactions() : line.steps.back().piece->after)
    , common_(std::move(start))
    , executed_(std::move(executed))
{
}

LogSorter::Sort LogSorter::sort(const LoggedTransaction& transaction)
{
    if (executed_ && !executed_->covers(transaction.gtid)) {
        return Sort::uncommitted;
    }
    if (is_archived(transaction)) {
        common_ = executed_ ? common_ : common_.merged_with(transaction.gtid);
        return Sort::archived;
    }
    if (executed_) {
        wanted_ = wanted_.merged_with(transaction.gtid);
    } else if (transaction.numbers && parted_.insert(transaction.numbers->domain).second) {
        begin_domain(*transaction.numbers);
    }
    return Sort::wanted;
}

/// A transaction that was written after a piece is not in that piece, whatever its GTID is:
/// somebody has put older data in the cluster's place, and MariaDB gives its numbers again.
bool LogSorter::is_archived(const LoggedTransaction& transaction) const
{
    if (!end_.covers(transaction.gtid)) {
        return false;
    }
    if (!transaction.numbers) {
        return true;
    }
    const auto& first = line_.steps.front();
    const bool is_older =
        first.piece->before.covers(transaction.gtid) && first.withdrawals.leave(transaction.gtid);
    const auto* step = is_older ? &first : line_.step_with(*transaction.numbers);
    return step != nullptr && !parted_.contains(transaction.numbers->domain) &&
           transaction.time <= step->piece->until + clocks_differ;
}

/// The log of a server that got its data by hand does not tell what was before it.
void LogSorter::begin_domain(const GtidRange& first)
{
    const auto known = last_of_domains(common_);
    if (std::ranges::contains(known, first.domain, &GtidRange::domain) || first.first <= 1 ||
        first.first == numbers_between_gaps) {
        return;
    }
    GtidRange before{first.domain, first.server, first.first - 1, first.first - 1};
    for (const auto& last : last_of_domains(end_)) {
        before = last.domain == before.domain && last.last == before.last ? last : before;
    }
    common_ = common_.merged_with(Transactions::up_to(to_position(before)));
}

Transactions LogSorter::before() const
{
    return executed_ ? executed_->ahead_of(wanted_) : common_;
}

bool LogSorter::leaves_hole() const
{
    return !end_.covers(before().of_writers());
}

std::string LogSorter::withdrawn() const
{
    return end_.of_writers().ahead_of(before()).to_text();
}

} // namespace mmm::model
