// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/backlog_watch.h"

#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

/// Twelve seconds, at one look in three seconds.
constexpr std::size_t kept_advances = 5;
/// The backlog may have begun one look before it was seen.
constexpr std::int64_t first_guess_seconds = 3;
/// MariaDB's numbers jump by up to a billion after a crash (lib/model/gtid/number_gap.h).
constexpr std::uint64_t most_counted = 200000000;

void list_backlog_fields(auto& table, auto& report)
{
    const FieldFormat as_text{
        [](const std::string& text) { return encode_field(text); },
        [](std::string_view text) { return decode_field(text); }};
    table.required_field("seconds", report.seconds);
    table.field("measured", report.is_measured);
    table.field_if_set("lasting", report.lasting_seconds);
    table.field_if_set("notice", report.notice_ms);
    table.field_if_set("cause", report.cause, as_text);
    table.field_if_set("next", report.next, as_text);
}

} // namespace

std::string BacklogReport::to_text() const
{
    FieldWriter writer;
    list_backlog_fields(writer, *this);
    return writer.line();
}

std::optional<BacklogReport> BacklogReport::parse(std::string_view text)
{
    BacklogReport report;
    FieldReader reader(text);
    list_backlog_fields(reader, report);
    return reader.damaged().empty() ? std::optional(report) : std::nullopt;
}

std::optional<std::int64_t> BacklogWatch::seconds_for(std::uint64_t transactions) const
{
    // The first advance began at an unknown time, perhaps with a long transaction.
    std::uint64_t applied = 0;
    for (std::size_t i = 1; i < advances_.size(); ++i) {
        applied += advances_[i].applied;
    }
    if (applied == 0 || applied > most_counted) {
        return std::nullopt;
    }
    const auto took_ms =
        static_cast<std::uint64_t>(advances_.back().at_ms - advances_.front().at_ms);
    return static_cast<std::int64_t>(transactions * took_ms / applied / 1000);
}

std::optional<BacklogReport>
BacklogWatch::look(const WritersPosition& writer, const ServerFacts& replica, std::int64_t now_ms)
{
    const bool has_lag = replica.link && replica.link->lag_seconds;
    const std::int64_t lag = has_lag ? *replica.link->lag_seconds : 0;
    const WritersPosition now{
        replica.executed.of_writers(), replica.link ? replica.link->executed_place : LogPlace()};
    const auto before = std::exchange(applied_, now).value_or(now);
    if (lag == 0 || writer.is_applied_by(replica)) {
        advances_.clear();
        falls_behind_ = false;
        behind_since_ms_.reset();
        return has_lag ? std::optional(BacklogReport()) : std::nullopt;
    }
    const auto lacking = writer.executed.count_beyond(now.executed);
    const bool can_count = replica.uses_gtid && lacking <= most_counted;
    const auto applied = now.executed.count_beyond(before.executed);
    const bool has_advanced = replica.uses_gtid ? applied > 0 : now.place != before.place;
    if (has_advanced) {
        advances_.push_back(
            {now_ms, applied, can_count ? lacking : static_cast<std::uint64_t>(lag)});
        if (advances_.size() > kept_advances) {
            advances_.pop_front();
        }
    }
    const auto counted = can_count ? seconds_for(lacking) : std::nullopt;
    // The lag is the age of a transaction, which after a copy or a long stop says nothing of the
    // work.
    behind_since_ms_ = behind_since_ms_.value_or(now_ms);
    const auto guess =
        replica.uses_gtid ? std::min(lag, (now_ms - *behind_since_ms_) / 1000 + first_guess_seconds)
                          : lag;
    BacklogReport report{counted.value_or(guess), has_advanced && counted.has_value()};
    if (has_advanced) {
        advances_.back().seconds = report.seconds;
    }
    // After one large transaction the backlog shrinks as soon as the replica advances again.
    constexpr std::uint64_t tenths = 10;
    falls_behind_ =
        falls_behind_ || (advances_.size() == kept_advances &&
                          advances_.back().left * tenths >= advances_.front().left * (tenths - 1));
    if (falls_behind_) {
        report.lasting_seconds =
            std::min(report.seconds, std::ranges::min(advances_, {}, &Advance::seconds).seconds);
    }
    return report;
}

} // namespace mmm::model
