// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a crash has left unfinished of XA transactions. MariaDB, and MySQL before 8.0.30, log XA
// PREPARE, XA COMMIT and XA ROLLBACK before InnoDB executes them, and their crash recovery does not
// compare the two. The replicas go by the log, so the log is right. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/binlog/binlog_file.h"

#include <map>
#include <string>
#include <vector>

namespace mmm::model {

/// A statement that the log has, and InnoDB lacks.
struct XaRepetition {
    LoggedXa::Verb verb = LoggedXa::Verb::prepare;
    std::string xid;
    /// For a prepare: as row_events_of_xa() gives them.
    std::string first_event = {};
    std::string row_events = {};

    bool operator==(const XaRepetition&) const = default;
};

struct XaRepair {
    /// Ends come first, because a later transaction may need their locks.
    std::vector<XaRepetition> statements = {};
    /// The xids of which the log does not tell what is right.
    std::vector<std::string> unknown = {};
};

class XaRecovery {
public:
    /// `prepared`: the answer to XA RECOVER, right after the server's start.
    explicit XaRecovery(const std::vector<std::string>& prepared);

    /// Takes the last files of the log, the oldest first. Errors: those of for_each_xa().
    Result<> read(const LogBytes& binlog);

    [[nodiscard]] bool has_seen_xa() const { return has_seen_xa_; }

    [[nodiscard]] XaRepair repair() const;

private:
    struct Prepared {
        int times_prepared = 0;
        std::optional<LoggedXa::Verb> last = std::nullopt;
    };

    std::map<std::string, Prepared> in_innodb_;
    /// Prepared in the log only. Without a value if the log lacks its rows.
    std::map<std::string, std::optional<XaRepetition>> in_log_;
    bool has_seen_xa_ = false;
};

} // namespace mmm::model
