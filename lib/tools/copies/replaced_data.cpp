// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/replaced_data.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/tools/copies/server_files.h"
#include "lib/node/agent_state.h"
#include "lib/node/binlog_archive.h"

#include <filesystem>
#include <utility>

namespace mmm::copies {

Result<> keep_own_transactions(const std::string& database, const LocalServer& server)
{
    if (!mysql::read_agent_state(database).role.quarantine) {
        return {};
    }
    // Hosts that are away may have these transactions, too.
    log::failure(
        mysql::change_notes(database, [](model::HostNotes& notes) { notes.has_lost_own = true; }));
    const auto files = read_server_files(server);
    if (!files) {
        return files.error();
    }
    if (files->binary_log.empty()) {
        return Error{
            Errc::refused,
            "this host is quarantined and may have transactions that nobody else has, but its "
            "option file names no binary log that could be kept"};
    }
    const auto log = std::filesystem::path(server.datadir) / files->binary_log;
    auto kept = mysql::keep_binlog_tail(log.string());
    if (!kept) {
        return std::move(kept).error();
    }
    log::notice(cat("the end of this host's own binary log is kept in ", *kept));
    return {};
}

Result<> forget_replaced_data(const std::string& database)
{
    auto noted =
        mysql::change_notes(database, [](model::HostNotes& notes) { notes.data_replaced(); });
    return noted ? mysql::set_quarantine(database, std::nullopt) : std::move(noted);
}

} // namespace mmm::copies
