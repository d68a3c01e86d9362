// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The [mysqld] settings with which a server can be one of a cluster. Pure.
#pragma once

#include "lib/model/server/privileges.h"
#include "lib/model/server/waiting_settings.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::config_tool {

/// What a server's settings depend on besides its version.
struct PlaceInCluster {
    std::uint64_t server_id = 1;
    /// Which of the masters it is, from 1 on; none for a slave.
    std::optional<std::size_t> master;
    std::size_t masters = 2;
    bool syncs_relay_log = false;
    bool uses_gtid = true; ///< MariaDB always does
    bool skips_name_resolve = true;
    bool has_source = false;                   ///< the cluster is a standby, or can become one
    model::ServerOptions options_of_site = {}; ///< from all option files but ours
    /// MySQL: whether the site has loaded the semi-sync plugins under their new names or their old
    /// ones. Each pair keeps the other out.
    std::optional<bool> has_new_semi_sync_names = std::nullopt;
    bool limits_log = false;      ///< nothing else would make the binary log expire
    bool has_certificate = false; ///< the server gets the one of server_certificate.h
};

/// The files of a server's logs without their numbers, as its options name them.
struct LogNames {
    std::string binary = "binlog";
    /// MariaDB and MySQL 5.6 name the relay log after their pid file, and need not be told.
    std::string relay = "relay-bin";
};

/// What a server says of its logs (log_bin_basename, relay_log_basename); empty when it has none.
struct PresentLogs {
    std::string datadir = {};
    std::string binary = {};
    std::string relay = {};
    bool is_relay_log_named = false; ///< an option says so; else the name is made of the host's
};

/// A server that finds its logs under another name has lost them, so the present names stay. Only
/// a relay log that is named after the host, and that nothing uses before the next start, gets the
/// name that all hosts have.
LogNames log_names(const PresentLogs& present, bool may_use_relay_log);

/// By default such a server keeps its binary log until a replica has read it, and nobody
/// replicates from a slave, a third master or a standby's masters.
bool would_keep_log_for_ever(const model::ServerSeries& series, const PlaceInCluster& place);

/// Whether settings_text() names semisync_source.so rather than semisync_master.so.
bool loads_new_semi_sync(const model::ServerSeries& series, const PlaceInCluster& place);

/// An option file of settings_text() was made with PlaceInCluster::has_new_semi_sync_names.
bool keeps_semi_sync_names(std::string_view settings);

/// An option file of settings_text() has sync_relay_log = 1.
bool syncs_relay_log(std::string_view settings);

/// An option file of settings_text() was made with PlaceInCluster::limits_log.
bool limits_log(std::string_view settings);

/// What that limit means, for the operator.
std::string effect_of_log_limit();

/// An option file, with the reason of what is not obvious. The next series starts with it, too.
std::string settings_text(
    const model::ServerSeries& series, const PlaceInCluster& place, const LogNames& logs = {});

} // namespace mmm::config_tool
