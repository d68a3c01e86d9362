// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a closed server wrote into its binary log by itself, and whether that changed any data.
// read_only does not prevent FLUSH, ANALYZE or temporary tables, nor does it stop administrators.
// Pure.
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
    /// Its statements in one line each; of row events the table.
    std::vector<std::string> statements;
    bool changes_data = false;
};

/// Whether others care for the accounts, the time zones and whatever else a server has for itself.
/// Slaves often have accounts of their own, for reports or backups, and get new time zones one by
/// one. A master's accounts serve clients after the next move, except the two that packages set up.
enum class SystemTables { matter, are_its_own_affair };

/// Tells statements that change no data from others. Remembers the temporary tables it has met: a
/// statement that writes into one changes nothing.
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

/// Collects from the events of a binary log, in their order, the transactions of one server that
/// another one lacks.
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
    bool inside_ = false; ///< of a transaction that is wanted
};

/// "FLUSH TABLES (4294967293-2-5); ..." with so many of them as fit into a log line.
std::string to_text(const std::vector<OwnWrite>& writes);

} // namespace mmm::model
