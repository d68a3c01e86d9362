// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/damage_watch.h"

#include "lib/base/state_file.h"
#include "lib/model/host/client_troubles.h"

#include <filesystem>

namespace mmm::mond {

DamageWatch::DamageWatch(const mysql::Settings& settings, mysql::ClientView& view)
    : settings_(settings)
    , view_(view)
{
    for (const auto& log : mysql::ends_of_logs(settings)) {
        logs_.push_back({{log.file, 0}});
    }
}

/// The damage has ended when the table's file was removed or made anew.
void DamageWatch::read(Log& log)
{
    const auto lines = mysql::read_new_lines(settings_, log.end);
    // The cluster's own accounts skip init_connect, so only the log shows this.
    if (lines.contains("(init_connect command failed)")) {
        init_connect_fails_until_ = Deadline::after(std::chrono::seconds(30));
    }
    log.damage = model::damage_in_log(lines, log.damage);
    if (log.damage && !log.damage->file.empty()) {
        const auto table = version_of(std::filesystem::path(settings_.datadir) / log.damage->file);
        if (table && log.inode.value_or(table->inode) == table->inode) {
            log.inode = table->inode;
            return;
        }
        log.damage.reset();
    }
    log.inode.reset();
}

model::Checked DamageWatch::run(const ocf::Call& call)
{
    model::Checked checked;
    view_.damaged_file.clear();
    for (auto& log : logs_) {
        read(log);
        if (log.damage) {
            checked.doubts.push_back(
                model::doubt_of_damage(*log.damage, log.end.file, call.environment.node));
            view_.damaged_file = view_.damaged_file.empty() ? log.damage->file : view_.damaged_file;
        }
    }
    if (!init_connect_fails_until_.passed()) {
        constexpr unsigned init_connect_error = 1184; // what the clients get
        checked.doubts.emplace_back(
            model::Trouble::failing,
            "the server disconnects new clients, because its init_connect statement fails",
            "correct init_connect; the server's error log has the error");
        checked.doubts.back().error = init_connect_error;
    }
    return checked;
}

} // namespace mmm::mond
