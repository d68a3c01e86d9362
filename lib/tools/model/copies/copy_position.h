// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Up to where a copy has the data of its source, by what the copy says itself. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/gtid/transactions.h"
#include "lib/model/server/server_facts.h"

#include <string>
#include <string_view>

namespace mmm::model {

struct CopyPosition {
    /// With GTID: all that the source had executed. Empty without.
    Transactions transactions;
    /// Where the source's own binary log ended.
    LogPlace own_log;
    /// Of a source that was a replica itself, without GTID: how far it had executed the log of its
    /// own source.
    LogPlace source_log;

    /// "0-1-100", or "binlog.000003:1234"
    [[nodiscard]] std::string to_text() const;

    bool operator==(const CopyPosition&) const = default;
};

/// The text that parse_binlog_info() reads.
std::string print_binlog_info(const CopyPosition& position);

/// The file xtrabackup_binlog_info (mariadb_backup_binlog_info): file, position and GTIDs, between
/// tabs. Errors: malformed_input.
Result<CopyPosition> parse_binlog_info(std::string_view text);

/// The same out of the line binlog_pos of the file xtrabackup_info.
Result<CopyPosition> parse_backup_info(std::string_view text);

/// The place in the file xtrabackup_slave_info (mariadb_backup_slave_info): a statement CHANGE
/// MASTER. Unknown when it is by GTID. Errors: malformed_input.
Result<LogPlace> parse_slave_info(std::string_view text);

} // namespace mmm::model
