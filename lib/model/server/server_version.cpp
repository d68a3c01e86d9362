// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/server_version.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>
#include <limits>

namespace mmm::model {

namespace {

using ReleaseNumbers = std::array<int, 3>;

constexpr int beyond_all_releases = std::numeric_limits<int>::max();
constexpr ReleaseNumbers no_release{};

/// The first release of each product that has a capability.
struct Introduction {
    Capability capability;
    ReleaseNumbers in_mysql;
    ReleaseNumbers in_mariadb;
};

constexpr std::array introductions{
    Introduction{Capability::supported, {5, 6, 0}, {10, 5, 0}},
    Introduction{Capability::acknowledgement_thread, {5, 7, 4}, no_release},
    Introduction{Capability::fair_acknowledgement_thread, {5, 7, 23}, no_release},
    Introduction{Capability::receiver_changes_alone, {5, 7, 4}, no_release},
    Introduction{Capability::wait_for_executed_gtids, {5, 7, 5}, no_release},
    Introduction{Capability::group_commit_delay, {5, 7, 5}, {10, 0, 0}},
    Introduction{Capability::gtids_without_binary_log, {5, 7, 5}, {10, 0, 0}},
    Introduction{Capability::channels, {5, 7, 6}, no_release},
    Introduction{Capability::online_filters, {5, 7, 3}, {10, 0, 0}},
    Introduction{Capability::crash_safe_workers, {5, 7, 0}, {10, 0, 0}},
    Introduction{Capability::workers_for_mixed_engines, {5, 6, 0}, {10, 6, 0}},
    Introduction{Capability::crash_safe_xa, {8, 0, 30}, no_release},
    Introduction{Capability::write_sets, {8, 0, 2}, no_release},
    Introduction{Capability::write_sets_by_default, {8, 2, 0}, no_release},
    Introduction{Capability::aborts_at_binlog_error, {5, 7, 7}, no_release},
    Introduction{Capability::places_in_tables, {8, 0, 2}, no_release},
    Introduction{Capability::filter_table, {8, 0, 2}, no_release},
    Introduction{Capability::source_public_key, {8, 0, 4}, no_release},
    Introduction{Capability::gtids_stored_with_data, {8, 0, 17}, {10, 0, 0}},
    Introduction{Capability::fractional_waits, {8, 4, 0}, {10, 0, 0}},
    Introduction{Capability::certificate_proved_by_password, no_release, {11, 4, 0}},
    Introduction{Capability::purge_waits_for_replicas, no_release, {11, 4, 0}},
    Introduction{Capability::replica_statements, {8, 0, 22}, no_release},
    Introduction{Capability::change_replication_source, {8, 0, 23}, no_release},
    Introduction{Capability::replica_variables, {8, 0, 26}, no_release},
    Introduction{Capability::binary_log_statements, {8, 2, 0}, no_release},
    Introduction{Capability::super_read_only, {5, 7, 8}, no_release},
    Introduction{Capability::long_user_names, {5, 7, 8}, {10, 0, 0}},
    Introduction{Capability::alter_user, {5, 7, 6}, {10, 2, 0}},
    Introduction{Capability::password_expiry, {5, 7, 4}, {10, 4, 0}},
    Introduction{Capability::dynamic_privileges, {8, 0, 0}, no_release},
    Introduction{Capability::roles_as_accounts, {8, 0, 0}, no_release},
    Introduction{Capability::caching_sha2_password, {8, 0, 4}, no_release},
    Introduction{Capability::grant_needs_account, {8, 0, 11}, no_release},
    Introduction{Capability::any_definer_privilege, {8, 2, 0}, no_release},
    Introduction{Capability::native_password_off, {8, 4, 0}, no_release},
    Introduction{Capability::hexadecimal_hashes, {8, 0, 17}, no_release},
    Introduction{Capability::public_role, no_release, {10, 11, 0}},
    Introduction{Capability::narrow_super, no_release, {11, 0, 0}},
    Introduction{Capability::generated_columns, {5, 7, 6}, {10, 2, 0}},
    Introduction{Capability::data_dictionary, {8, 0, 0}, no_release},
    Introduction{Capability::unicode_9_collations, {8, 0, 1}, no_release},
    Introduction{Capability::column_statistics, {8, 0, 2}, no_release},
    Introduction{Capability::clone, {8, 0, 17}, no_release},
    Introduction{Capability::data_of_later_patches, {8, 0, 35}, no_release},
    Introduction{Capability::clone_between_patches, {8, 0, 37}, no_release},
    Introduction{Capability::history_inserts, no_release, {10, 11, 0}},
    Introduction{Capability::timestamps_until_2106, no_release, {11, 5, 0}},
};
static_assert(introductions.size() == static_cast<std::size_t>(Capability::count));

/// Earlier releases of these series were previews.
constexpr std::array first_stable_releases{
    ServerVersion{ServerFamily::mysql, 5, 7, 9}, ServerVersion{ServerFamily::mysql, 8, 0, 11}};

} // namespace

std::optional<ServerVersion> ServerVersion::parse(std::string_view text)
{
    const auto numbers = split(text.substr(0, text.find_first_not_of("0123456789.")), ".");
    if (numbers.size() < 2) {
        return std::nullopt;
    }
    const auto first = parse_number<int>(numbers[0]);
    const auto second = parse_number<int>(numbers[1]);
    const auto third = numbers.size() > 2 ? parse_number<int>(numbers[2]) : 0;
    if (!first || !second || !third) {
        return std::nullopt;
    }
    return ServerVersion{
        is_mariadb(text) ? ServerFamily::mariadb : ServerFamily::mysql, *first, *second, *third};
}

bool ServerVersion::has(Capability capability) const
{
    const auto* row = std::ranges::find(introductions, capability, &Introduction::capability);
    if (row == introductions.end()) {
        return false;
    }
    const auto& since = family == ServerFamily::mysql ? row->in_mysql : row->in_mariadb;
    return since != no_release && ReleaseNumbers{major, minor, patch} >= since;
}

bool ServerSeries::has(Capability capability) const
{
    const auto* stable = std::ranges::find(first_stable_releases, *this, &ServerVersion::series);
    const int patch = stable == first_stable_releases.end() ? 0 : stable->patch;
    return ServerVersion{family, major, minor, patch}.has(capability);
}

bool ServerSeries::gains(Capability capability) const
{
    return ServerVersion{family, major, minor, beyond_all_releases}.has(capability);
}

std::string ServerSeries::to_text() const
{
    return cat(family == ServerFamily::mariadb ? "mariadb-" : "mysql-", major, ".", minor);
}

bool is_mariadb(std::string_view version)
{
    return version.contains("MariaDB");
}

bool version_has(std::string_view version, Capability capability)
{
    const auto parsed = ServerVersion::parse(version);
    return parsed && parsed->has(capability);
}

std::optional<ServerSeries> series_of_version(std::string_view version)
{
    const auto parsed = ServerVersion::parse(version);
    return parsed ? std::optional(parsed->series()) : std::nullopt;
}

} // namespace mmm::model
