// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Files by their paths, in a directory or behind the operator's commands for an object store.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/backup_settings.h"
#include "lib/tools/copies/piped_program.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::copies {

class Store {
public:
    explicit Store(BackupSettings settings, Stopped stopped = {});

    [[nodiscard]] const BackupSettings& settings() const { return settings_; }

    [[nodiscard]] const Stopped& stopped() const { return stopped_; }

    /// For people: the path of a file, or what the commands call it.
    [[nodiscard]] std::string where(const std::string& path = {}) const;

    /// The work writes the file. In a directory it is on the disk then, and takes the place of one
    /// of that name in one step; commands may leave a part when they fail.
    [[nodiscard]] Result<> put(const std::string& path, const FileWork& work) const;

    [[nodiscard]] Result<> get(const std::string& path, const FileWork& work) const;

    /// The names of the files and folders in a folder that is there; "" is the top.
    [[nodiscard]] Result<std::vector<std::string>> list(const std::string& folder) const;

    [[nodiscard]] Result<bool> has(const std::string& path) const;

    [[nodiscard]] Result<> remove(const std::string& path) const;

    /// With its files, of which the one called `last` goes last.
    [[nodiscard]] Result<>
    remove_folder(const std::string& folder, std::string_view last = {}) const;

    /// Of a small file; nothing when it is sure that there is none.
    [[nodiscard]] Result<std::optional<std::string>> read_text(const std::string& path) const;

    [[nodiscard]] Result<> write_text(const std::string& path, std::string_view text) const;

private:
    [[nodiscard]] bool is_directory() const { return !settings_.directory.empty(); }

    BackupSettings settings_;
    Stopped stopped_;
};

} // namespace mmm::copies
