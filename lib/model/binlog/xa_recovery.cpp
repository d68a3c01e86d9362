// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A crashed primary needs mmm_clone if no replica had received its last XA statement, and on
// MariaDB also if it crashed in XA COMMIT ... ONE PHASE.
#include "lib/model/binlog/xa_recovery.h"

#include <utility>

namespace mmm::model {

XaRecovery::XaRecovery(const std::vector<std::string>& prepared)
{
    for (const auto& xid : prepared) {
        in_innodb_[xid] = {};
    }
}

Result<> XaRecovery::read(const LogBytes& binlog)
{
    std::map<std::string, std::size_t> open;
    RETURN_IF_ERROR(for_each_xa(binlog, [&](const LoggedXa& logged) {
        has_seen_xa_ = true;
        const bool prepares = logged.verb == LoggedXa::Verb::prepare;
        if (const auto found = in_innodb_.find(logged.xid); found != in_innodb_.end()) {
            found->second.times_prepared += prepares ? 1 : 0;
            found->second.last = logged.verb;
        } else if (prepares) {
            open[logged.xid] = logged.at;
        } else {
            open.erase(logged.xid);
            in_log_.erase(logged.xid);
        }
    }));
    for (const auto& [xid, offset] : open) {
        auto& repetition = in_log_[xid];
        repetition.reset();
        if (auto events = row_events_of_xa(binlog, offset)) {
            repetition = XaRepetition{
                LoggedXa::Verb::prepare, xid, std::move(events->first), std::move(events->second)};
        }
    }
    return {};
}

XaRepair XaRecovery::repair() const
{
    XaRepair repair;
    for (const auto& [xid, logged] : in_innodb_) {
        // InnoDB also has a one-phase commit under its xid, which the log does not name. With an
        // xid that is used again and again, that could be taken for an earlier transaction.
        if (!logged.last || (logged.last != LoggedXa::Verb::prepare && logged.times_prepared > 1)) {
            repair.unknown.push_back(xid);
        } else if (logged.last != LoggedXa::Verb::prepare) {
            repair.statements.push_back({*logged.last, xid});
        }
    }
    for (const auto& [xid, repetition] : in_log_) {
        if (repetition) {
            repair.statements.push_back(*repetition);
        } else {
            repair.unknown.push_back(xid);
        }
    }
    return repair;
}

} // namespace mmm::model
