// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Early MySQL 5.7 releases, such as 5.7.20, need thread_cache_size = 0, or a new connection can
// hang a shutdown. mmm_config does not set it.
#include "lib/tools/setup/server_settings.h"

#include "lib/base/cat.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/server/applier_settings.h"
#include "lib/model/server/server_version.h"

namespace mmm::config_tool {

namespace {

using model::ServerFamily;
using model::ServerSeries;

constexpr std::string_view kept_plugins_comment =
    "# The plugins keep the names that the site uses.\n";

/// As Debian's package of MariaDB has it.
constexpr int days_of_log = 10;

/// "loose": MySQL 8.4 has no such option, and a limit by default.
std::string log_limit(const ServerSeries& series)
{
    return cat(
        "# For another limit, set it in a file of your own, and run \"mmm_config host\" again.\n",
        series.family == ServerFamily::mysql ? "loose_" : "",
        "expire_logs_days = ",
        days_of_log,
        "\n");
}

std::string mariadb_settings(const ServerSeries& series, const PlaceInCluster& place)
{
    const bool keeps_log = would_keep_log_for_ever(series, place);
    return cat(
        "log_slave_updates\n"
        "gtid_strict_mode = 1\n"
        "slave_net_timeout = 4\n",
        "skip_slave_start\n",
        keeps_log
            ? cat("# Nobody replicates from a ",
                  place.master ? "spare master" : "slave",
                  ": its binary log would never expire.\nslave_connections_needed_for_purge = 0\n")
            : "");
}

/// A server takes what follows a dot for an ending, and leaves it out.
std::string as_option(std::string_view base, std::string_view datadir)
{
    if (!datadir.empty() && base.starts_with(datadir) &&
        base.find('/', datadir.size()) == std::string_view::npos) {
        base.remove_prefix(datadir.size());
    }
    const bool has_dot = base.find('.', base.rfind('/') + 1) != std::string_view::npos;
    const auto name = cat(base, has_dot ? ".log" : "");
    return name.find_first_of("# \t") == std::string::npos ? name : cat("\"", name, "\"");
}

std::string
mysql_settings(const ServerSeries& series, const LogNames& logs, const PlaceInCluster& place)
{
    // 8.4 has the new names only; 8.0 has them since 8.0.26, and still knows the old ones.
    const bool has_new_names = series.has(model::Capability::replica_variables);
    return cat(
        place.uses_gtid ? "gtid_mode = ON\n"
                          "enforce_gtid_consistency = ON\n"
                        : "gtid_mode = OFF\nrelay_log_recovery = 1\n",
        has_new_names ? "log_replica_updates\n"
                        "replica_net_timeout = 4\n"
                        "skip_replica_start\n"
                      : "log_slave_updates\n"
                        "slave_net_timeout = 4\n"
                        "skip_slave_start\n",
        series.has(model::Capability::super_read_only) ? "super_read_only = 1\n" : "",
        place.has_new_semi_sync_names ? kept_plugins_comment : "",
        loads_new_semi_sync(series, place)
            ? "plugin_load_add = semisync_source.so;semisync_replica.so\n"
            : "plugin_load_add = semisync_master.so;semisync_slave.so\n",
        series.gains(model::Capability::clone)
            ? "# mmm_clone and mmm_backup copy the data with it.\n"
              "plugin_load_add = mysql_clone.so\n"
            : "",
        series.has(model::Capability::places_in_tables)
            ? ""
            : "# A replica's place outlasts a crash. \"loose\": 8.4 knows no other way.\n"
              "loose_master_info_repository = TABLE\n"
              "loose_relay_log_info_repository = TABLE\n",
        series.has(model::Capability::channels)
            ? cat("# Else it is named after the host, and lost with that name.\nrelay_log = ",
                  logs.relay,
                  "\n")
            : "");
}

std::string parallel_workers(const ServerSeries& series, const PlaceInCluster& place)
{
    std::string lines;
    for (const auto& each : model::without_those_of_site(
             model::applier_settings(series, place.uses_gtid), place.options_of_site)) {
        lines += cat(each.is_loose ? "loose_" : "", each.name, " = ", each.value, "\n");
    }
    return lines.empty() ? lines
                         : cat("# A failover waits until the next writer has caught up.\n", lines);
}

/// MySQL verifies its clients by the authority that it has made itself, which is in the same file.
std::string certificate_settings(const ServerSeries& series)
{
    return cat(
        "# For your own certificate or skip_ssl, use a file of your own, and run \"mmm_config "
        "host\" again.\nssl_cert = ",
        db::certificate_path,
        "\nssl_key = ",
        db::certificate_path,
        "\n",
        series.family == ServerFamily::mysql ? cat("ssl_ca = ", db::certificate_path, "\n") : "");
}

std::string keys_of_masters(const PlaceInCluster& place)
{
    return place.master ? cat("# Keys that two masters generate never collide.\n"
                              "auto_increment_increment = ",
                              place.masters,
                              "\nauto_increment_offset = ",
                              *place.master,
                              "\n")
                        : "";
}

} // namespace

bool would_keep_log_for_ever(const ServerSeries& series, const PlaceInCluster& place)
{
    return (!place.master || place.masters > 2 || place.has_source) &&
           series.has(model::Capability::purge_waits_for_replicas);
}

bool loads_new_semi_sync(const ServerSeries& series, const PlaceInCluster& place)
{
    return place.has_new_semi_sync_names.value_or(series.has(model::Capability::replica_variables));
}

bool keeps_semi_sync_names(std::string_view settings)
{
    return settings.contains(kept_plugins_comment);
}

bool syncs_relay_log(std::string_view settings)
{
    return settings.contains("\nsync_relay_log = 1\n");
}

bool limits_log(std::string_view settings)
{
    return settings.contains("expire_logs_days = ");
}

std::string effect_of_log_limit()
{
    return cat(
        "expire_logs_days = ",
        days_of_log,
        ": the server removes older binary logs. A replica that is away for longer needs "
        "mmm_clone, and an archive of logs that pauses for longer has a hole");
}

LogNames log_names(const PresentLogs& present, bool may_use_relay_log)
{
    LogNames names;
    if (!present.binary.empty()) {
        names.binary = as_option(present.binary, present.datadir);
    }
    if (!present.relay.empty() && (present.is_relay_log_named || may_use_relay_log)) {
        names.relay = as_option(present.relay, present.datadir);
    }
    return names;
}

std::string
settings_text(const ServerSeries& series, const PlaceInCluster& place, const LogNames& logs)
{
    return cat(
        "# Made by \"mmm_config host\", which replaces it when it is run again.\n"
        "[mysqld]\n"
        "server_id = ",
        place.server_id,
        "\nbind_address = *\n",
        place.skips_name_resolve ? "skip_name_resolve\n" : "",
        "log_bin = ",
        logs.binary,
        "\nbinlog_format = ROW\n"
        "# After a failover the new writer reads its last file for each replica, and commits "
        "wait.\n"
        "max_binlog_size = 100M\n",
        place.limits_log ? log_limit(series) : "",
        "sync_binlog = 1\n"
        "innodb_flush_log_at_trx_commit = 1\n",
        series.family == ServerFamily::mariadb ? mariadb_settings(series, place)
                                               : mysql_settings(series, logs, place),
        parallel_workers(series, place),
        place.has_certificate ? certificate_settings(series) : "",
        "# The cluster alone opens a server for writes.\n"
        "read_only = 1\n",
        place.syncs_relay_log
            ? "# A commit counts when it is in a replica's relay log, after a power cut as well.\n"
              "sync_relay_log = 1\n"
            : "",
        keys_of_masters(place));
}

} // namespace mmm::config_tool
