// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Everything that a command of mmm_backup works with.
#pragma once

#include "lib/tools/adapters/backup_times_file.h"
#include "lib/tools/copies/backup_mount.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/copies/store.h"
#include "mmm-compat/mmm_backup/run_backup.h"

#include <functional>

namespace mmm::backup {

struct BackupContext {
    const BackupCommand& command;
    const copies::ThisHost& host;
    copies::Store store;
    const copies::Tell& tell;

    /// Call this before anything is written into the store.
    [[nodiscard]] Result<> check_mount() const
    {
        const auto& directory = store.settings().directory;
        return directory.empty() ? Result<>() : copies::check_backup_mount(directory);
    }

    /// For monitoring. What cannot be noted is a warning of the outcome.
    void note(Outcome& outcome, const std::function<void(model::BackupTimes&)>& change) const
    {
        if (const auto noted = config::change_backup_times(host.roles.database, change); !noted) {
            outcome.messages.push_back("warning: " + noted.error().message);
        }
    }
};

/// mmm_backup --archive-logs
Outcome run_archiving(const BackupContext& context);

} // namespace mmm::backup
