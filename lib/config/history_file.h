// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A node's history of writer changes: a text file below /var/lib, which survives reboots and can be
// read without a running cluster.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/history/move_history.h"
#include "lib/model/stored/stored_state.h"

#include <string>
#include <vector>

namespace mmm::config {

/// How many lines a history keeps.
constexpr std::size_t history_limit = 1000;

/// The history of one database resource: "/var/lib/mmm-ha/mysql-RESOURCE.history".
class HistoryFile {
public:
    /// Only tests pass a directory other than /var/lib/mmm-ha.
    explicit HistoryFile(
        const std::string& resource, const std::string& directory = model::lasting_directory);

    [[nodiscard]] const std::string& path() const { return path_; }

    /// Adds the entry under a lock, and replaces the file atomically and durably (rename, fsync).
    /// An earlier entry for the same move is replaced. The file is world-readable.
    /// Errors: timeout while another process holds the lock, no_permission, internal.
    [[nodiscard]] Result<> append(const model::HistoryEntry& entry, Deadline deadline) const;

    /// Oldest first; empty when there is no file. Errors: no_permission, internal.
    [[nodiscard]] Result<std::vector<model::HistoryEntry>> read() const;

private:
    std::string path_;
};

/// The resources that have a history on this node, sorted bytewise.
std::vector<std::string>
resources_with_history(const std::string& directory = model::lasting_directory);

} // namespace mmm::config
