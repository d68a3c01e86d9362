// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// By which way the data of a running server is copied. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/privileges.h"
#include "lib/tools/model/copies/data_files.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

enum class CopyWay {
    mariadb_backup, ///< MariaDB's own tool, beside a server that goes on
    mysql_clone,    ///< MySQL's CLONE: the new server fetches the data from the old one
    packed_clone,   ///< CLONE on the server's own host, and what it leaves out, as one stream
    xtrabackup,     ///< Percona's tool, for MySQL without CLONE
    files           ///< the files of a server that is stopped for as long as it takes
};

/// "mariadb-backup", "clone", "packed-clone", "xtrabackup", "files"
std::string_view to_text(CopyWay way);
std::optional<CopyWay> parse_copy_way(std::string_view name);

/// A server whose data is to be copied, with the tools that its host has.
struct CopySource {
    std::string host;
    std::string version; ///< as the server says it
    bool uses_gtid = true;
    std::uint64_t bytes = 0; ///< of its data, without logs
    /// The tools' versions ("10.11.6-MariaDB", "2.4.28"); none when they are not installed.
    std::optional<std::string> mariadb_backup = std::nullopt;
    std::optional<std::string> xtrabackup = std::nullopt;
    TableFiles not_innodb = {}; ///< those for which is_left_out_by_clone() holds
    TableFiles elsewhere = {};  ///< outside of the data directory (DATA DIRECTORY)
    /// The engines in use for which is_common_engine() does not hold, each with one of its tables.
    std::map<std::string, std::string> other_engines = {};
};

struct CopyChoice {
    CopyWay way = CopyWay::files;
    std::vector<std::string> reasons; ///< a sentence each, for the plan that an operator reads
    /// The server has to stand still for as long as it takes.
    bool stops_server = false;
    /// The server runs, but commits nothing for a while: neither of clients nor of its source.
    bool holds_commits = false;
};

/// True if every way copies the engine's tables, or if the server does not store their rows.
bool is_common_engine(std::string_view engine);

/// The options that XtraBackup needs for a server of this version, and mariadb-backup does not.
std::vector<std::string> xtrabackup_options(std::string_view version);

/// The way that costs the server least. Errors: missing_software with the package to install,
/// unsupported when the tool is of another series than the server; refused when no way would
/// bring all tables.
Result<CopyChoice> choose_copy_way(const CopySource& source);

/// Whether a server of one version can fetch the data of another by CLONE.
bool can_fetch_clone(std::string_view donor, std::string_view recipient);

/// Why a host with this server cannot take over a copy of `source`; empty when it can.
std::string copy_obstacle(const CopySource& source, CopyWay way, std::string_view version);

} // namespace mmm::model
