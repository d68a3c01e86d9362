// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/repair.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

// The servers' error numbers; those above 13000 are of MySQL 8.
constexpr std::array refusals_of_the_source{1236, 13114};
constexpr std::array unreadable_relay_log{1594, 13121};
/// A lock wait has timed out, a deadlock, too many transactions.
constexpr std::array passing_conflicts{1205, 1213, 1637};
constexpr std::array damaged_tables{126, 144, 145, 1034, 1194, 1195, 1712, 1812, 1877, 1932};
/// A database, row, table, column, key, routine, trigger or parent row is missing.
constexpr std::array missing_objects{1008, 1032, 1049, 1051, 1054, 1091, 1146, 1305, 1360, 1452};
/// One of those is there already, or a table has another definition.
constexpr std::array objects_in_the_way{
    1007, 1050, 1060, 1061, 1062, 1304, 1359, 1396, 1451, 1535, 1677, 13146};
/// The xid is unknown, or is in use.
constexpr std::array states_of_xa{1397, 1440};

bool is_among(const auto& numbers, int error)
{
    return std::ranges::contains(numbers, error);
}

/// Error 1030 only passes the storage engine's own number on, which may also mean a full disk.
bool reports_damage(const ReplicationLink& link)
{
    constexpr int error_of_the_engine = 1030;
    constexpr std::array crashed_or_missing_file{126, 127, 134, 144, 145, 155, 180, 194};
    const auto is_named = [&link](int number) {
        return link.applier_error.contains(cat("Got error ", number, " "));
    };
    return link.applier_errno == error_of_the_engine
               ? std::ranges::any_of(crashed_or_missing_file, is_named)
               : is_among(damaged_tables, link.applier_errno);
}

Diagnosis diagnose_applier(const ReplicationLink& link, bool has_fetched_again)
{
    const auto error = link.applier_errno;
    const auto rebuild = [error](Defect::Kind kind, std::string_view what) {
        return Diagnosis{
            Repair::rebuild,
            Defect{
                kind,
                cat("its replication SQL thread has stopped at ", what, " (error ", error, ")")}};
    };
    if (is_among(passing_conflicts, error)) {
        return {Repair::apply_again};
    }
    if (is_among(unreadable_relay_log, error) && link.uses_gtid) {
        return has_fetched_again
                   ? rebuild(Defect::Kind::rows_differ, "an event that it cannot read")
                   : Diagnosis{Repair::fetch_again};
    }
    if (reports_damage(link)) {
        return rebuild(Defect::Kind::damage, "a damaged table");
    }
    if (is_among(states_of_xa, error)) {
        return rebuild(Defect::Kind::xa_differs, "an XA transaction that it has in another state");
    }
    if (is_among(missing_objects, error)) {
        return rebuild(Defect::Kind::rows_differ, "data that the host lacks");
    }
    if (is_among(objects_in_the_way, error)) {
        return rebuild(Defect::Kind::rows_in_the_way, "data that the writer does not have");
    }
    return {Repair::call_person};
}

void list_report_fields(auto& table, auto& report)
{
    const FieldFormat text{encode_field, decode_field};
    table.field("cause", report.cause, text);
    table.field_if_set("obstacle", report.obstacle, text);
    table.field_if_set("next", report.next, text);
}

} // namespace

Diagnosis diagnose(const ServerFacts& self, bool has_fetched_again)
{
    if (!self.read_only || !self.link) {
        return {};
    }
    const auto& link = *self.link;
    const bool has_receiver_failed = link.receiver == Receiver::stopped && link.receiver_errno != 0;
    // The number stands for every refusal of the source; both families use this word for this one.
    if (has_receiver_failed && is_among(refusals_of_the_source, link.receiver_errno) &&
        link.receiver_error.contains("purged")) {
        return {
            Repair::rebuild,
            Defect{
                Defect::Kind::purged_log, "the writer has purged binary logs that it still needs"}};
    }
    if (!link.applier_running && link.applier_errno != 0) {
        return diagnose_applier(link, has_fetched_again);
    }
    return {has_receiver_failed ? Repair::reconnect : Repair::none};
}

bool is_applier_on_trial(const ServerFacts& self, std::optional<std::int64_t> repaired_ms_ago)
{
    constexpr std::int64_t trial_ms = 10000;
    const auto repair = diagnose(self).repair;
    return repair == Repair::apply_again || repair == Repair::fetch_again ||
           (self.read_only && repaired_ms_ago && *repaired_ms_ago >= 0 &&
            *repaired_ms_ago < trial_ms);
}

bool has_logged_next_gtid(const ServerFacts& self)
{
    constexpr int number_out_of_order = 1950;
    return self.link && self.link->applier_errno == number_out_of_order;
}

std::string RebuildReport::to_text() const
{
    FieldWriter writer;
    list_report_fields(writer, *this);
    return writer.line();
}

RebuildReport RebuildReport::parse(std::string_view text)
{
    RebuildReport report;
    FieldReader reader(text);
    list_report_fields(reader, report);
    return report;
}

} // namespace mmm::model
