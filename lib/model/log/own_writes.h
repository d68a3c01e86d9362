// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The local writes in a read-only server's binary log, and whether they changed any data. read_only
// does not prevent FLUSH, ANALYZE or temporary tables, nor does it stop administrators. Pure.
#pragma once

#include "lib/model/gtid/transactions.h"
#include "lib/model/server/server_activity.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// A transaction as the log of its server shows it.
struct OwnWrite {
    Transactions transaction;
    /// The statements, one line each; for row events, the table.
    std::vector<std::string> statements;
    bool changes_data = false;
    /// "app.orders" for changed rows; the statement where the log has no rows.
    std::vector<std::string> changed = {};
    /// True if the server has applied a writer's transaction after this one.
    bool is_overtaken = false;
};

/// Whether changes to a server's accounts, time zones and other system tables matter to other
/// hosts. Slaves often have their own accounts, for reports or backups, and get time zone updates
/// one by one. A master's accounts serve clients after the next move, except the two that packages
/// set up.
enum class SystemTables { matter, are_its_own_affair };

/// Decides whether statements change data. Remembers the temporary tables that it has seen, because
/// a write to a temporary table changes no data.
class DataWatch {
public:
    explicit DataWatch(SystemTables system)
        : system_(system)
    {
    }

    /// A statement as SHOW BINLOG EVENTS prints it ("use `app`; flush tables"). What is not known
    /// to be harmless counts as a change.
    bool changes_data(std::string_view statement);

    /// A table whose rows were changed, as SHOW BINLOG EVENTS prints it ("(app.t)").
    [[nodiscard]] bool is_data(std::string_view table) const;

private:
    SystemTables system_;
    std::set<std::string, std::less<>> temporary_;
};

/// Takes the events of a binary log in order, and collects the transactions that originated on
/// `server` and are not in `known`.
class OwnWriteScan {
public:
    OwnWriteScan(ServerIdentity server, Transactions known, SystemTables system)
        : server_(std::move(server))
        , known_(std::move(known))
        , watch_(system)
    {
    }

    void add(const LogEvent& event);

    [[nodiscard]] const std::vector<OwnWrite>& found() const { return found_; }

private:
    void add_statement(std::string_view statement);

    ServerIdentity server_;
    Transactions known_;
    std::vector<OwnWrite> found_;
    DataWatch watch_;
    bool inside_ = false; ///< inside a transaction that is being collected
};

/// Returns "FLUSH TABLES (4294967293-2-5); ..." with as many writes as fit into a log line.
std::string to_text(const std::vector<OwnWrite>& writes);

} // namespace mmm::model
