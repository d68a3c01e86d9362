// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/server_version.h"

#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

namespace mmm::model {
namespace {

/// Both are empty for a product that never has the capability.
struct VersionBoundary {
    std::string without;
    std::string with;
};

struct CapabilityCase {
    Capability capability;
    VersionBoundary of_mysql;
    VersionBoundary of_mariadb;
};

std::vector<CapabilityCase> capability_cases()
{
    return {
        {Capability::supported, {"5.5.99", "5.6.0"}, {"10.4.99", "10.5.0"}},
        {Capability::acknowledgement_thread, {"5.7.3", "5.7.4"}, {"", ""}},
        {Capability::fair_acknowledgement_thread, {"5.7.22", "5.7.23"}, {"", ""}},
        {Capability::receiver_changes_alone, {"5.7.3", "5.7.4"}, {"", ""}},
        {Capability::wait_for_executed_gtids, {"5.7.4", "5.7.5"}, {"", ""}},
        {Capability::group_commit_delay, {"5.7.4", "5.7.5"}, {"5.5.68", "10.0.0"}},
        {Capability::gtids_without_binary_log, {"5.7.4", "5.7.5"}, {"5.5.68", "10.0.0"}},
        {Capability::channels, {"5.7.5", "5.7.6"}, {"", ""}},
        {Capability::online_filters, {"5.7.2", "5.7.3"}, {"5.5.68", "10.0.0"}},
        {Capability::crash_safe_xa, {"8.0.29", "8.0.30"}, {"", ""}},
        {Capability::crash_safe_workers, {"5.6.99", "5.7.0"}, {"5.5.68", "10.0.0"}},
        {Capability::workers_for_mixed_engines, {"5.5.99", "5.6.0"}, {"10.5.99", "10.6.0"}},
        {Capability::write_sets, {"8.0.1", "8.0.2"}, {"", ""}},
        {Capability::write_sets_by_default, {"8.1.99", "8.2.0"}, {"", ""}},
        {Capability::aborts_at_binlog_error, {"5.7.6", "5.7.7"}, {"", ""}},
        {Capability::places_in_tables, {"8.0.1", "8.0.2"}, {"", ""}},
        {Capability::filter_table, {"8.0.1", "8.0.2"}, {"", ""}},
        {Capability::source_public_key, {"8.0.3", "8.0.4"}, {"", ""}},
        {Capability::gtids_stored_with_data, {"8.0.16", "8.0.17"}, {"5.5.68", "10.0.0"}},
        {Capability::fractional_waits, {"8.3.99", "8.4.0"}, {"5.5.68", "10.0.0"}},
        {Capability::certificate_proved_by_password, {"", ""}, {"11.3.99", "11.4.0"}},
        {Capability::purge_waits_for_replicas, {"", ""}, {"11.3.99", "11.4.0"}},
        {Capability::replica_statements, {"8.0.21", "8.0.22"}, {"", ""}},
        {Capability::change_replication_source, {"8.0.22", "8.0.23"}, {"", ""}},
        {Capability::replica_variables, {"8.0.25", "8.0.26"}, {"", ""}},
        {Capability::binary_log_statements, {"8.1.99", "8.2.0"}, {"", ""}},
        {Capability::super_read_only, {"5.7.7", "5.7.8"}, {"", ""}},
        {Capability::long_user_names, {"5.7.7", "5.7.8"}, {"5.5.68", "10.0.0"}},
        {Capability::alter_user, {"5.7.5", "5.7.6"}, {"10.1.99", "10.2.0"}},
        {Capability::password_expiry, {"5.7.3", "5.7.4"}, {"10.3.99", "10.4.0"}},
        {Capability::dynamic_privileges, {"5.7.44", "8.0.0"}, {"", ""}},
        {Capability::roles_as_accounts, {"5.7.44", "8.0.0"}, {"", ""}},
        {Capability::caching_sha2_password, {"8.0.3", "8.0.4"}, {"", ""}},
        {Capability::grant_needs_account, {"8.0.10", "8.0.11"}, {"", ""}},
        {Capability::any_definer_privilege, {"8.1.99", "8.2.0"}, {"", ""}},
        {Capability::native_password_off, {"8.3.99", "8.4.0"}, {"", ""}},
        {Capability::hexadecimal_hashes, {"8.0.16", "8.0.17"}, {"", ""}},
        {Capability::public_role, {"", ""}, {"10.10.99", "10.11.0"}},
        {Capability::narrow_super, {"", ""}, {"10.11.99", "11.0.0"}},
        {Capability::generated_columns, {"5.7.5", "5.7.6"}, {"10.1.99", "10.2.0"}},
        {Capability::data_dictionary, {"5.7.44", "8.0.0"}, {"", ""}},
        {Capability::unicode_9_collations, {"8.0.0", "8.0.1"}, {"", ""}},
        {Capability::column_statistics, {"8.0.1", "8.0.2"}, {"", ""}},
        {Capability::clone, {"8.0.16", "8.0.17"}, {"", ""}},
        {Capability::data_of_later_patches, {"8.0.34", "8.0.35"}, {"", ""}},
        {Capability::clone_between_patches, {"8.0.36", "8.0.37"}, {"", ""}},
        {Capability::history_inserts, {"", ""}, {"10.10.99", "10.11.0"}},
        {Capability::timestamps_until_2106, {"", ""}, {"11.4.99", "11.5.0"}},
    };
}

void expect_boundary(
    Capability capability, const VersionBoundary& boundary, const std::string& suffix)
{
    SCOPED_TRACE(std::to_string(static_cast<int>(capability)) + " at " + boundary.with + suffix);
    EXPECT_FALSE(version_has(boundary.without + suffix, capability));
    EXPECT_EQ(version_has(boundary.with + suffix, capability), !boundary.with.empty());
    EXPECT_EQ(version_has("99.0.0" + suffix, capability), !boundary.with.empty());
}

TEST(ACapability, BeginsWithItsRelease)
{
    std::set<Capability> tested;
    for (const auto& each : capability_cases()) {
        expect_boundary(each.capability, each.of_mysql, "-log");
        expect_boundary(each.capability, each.of_mariadb, "-MariaDB");
        tested.insert(each.capability);
    }
    EXPECT_EQ(tested.size(), static_cast<std::size_t>(Capability::count));
}

TEST(ACapability, BelongsToASeriesOnlyIfAllItsStableReleasesHaveIt)
{
    const ServerSeries eight{ServerFamily::mysql, 8, 0};
    EXPECT_TRUE(eight.has(Capability::caching_sha2_password));
    EXPECT_FALSE(eight.has(Capability::change_replication_source));
    EXPECT_TRUE(eight.gains(Capability::change_replication_source));
    EXPECT_FALSE(eight.gains(Capability::binary_log_statements));
    EXPECT_TRUE((ServerSeries{ServerFamily::mysql, 5, 7}.has(Capability::super_read_only)));
}

TEST(AServerVersion, IsReadFromWhatTheServerSays)
{
    EXPECT_EQ(ServerVersion::parse("8.0.36-28"), (ServerVersion{ServerFamily::mysql, 8, 0, 36}));
    EXPECT_EQ(
        ServerVersion::parse("8.4.0-0ubuntu0.24.04.1"),
        (ServerVersion{ServerFamily::mysql, 8, 4, 0}));
    EXPECT_EQ(ServerVersion::parse("9.7"), (ServerVersion{ServerFamily::mysql, 9, 7, 0}));
    EXPECT_EQ(
        ServerVersion::parse("10.11.6-MariaDB-0+deb12u1"),
        (ServerVersion{ServerFamily::mariadb, 10, 11, 6}));
    for (const auto* text : {"", "9", "mysql", "8.99999999999.1"}) {
        EXPECT_EQ(ServerVersion::parse(text), std::nullopt) << text;
    }
}

} // namespace
} // namespace mmm::model
