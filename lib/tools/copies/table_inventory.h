// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which tables a data directory has, of every engine, by its files: the agent's account may not see
// tables.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/copies/data_files.h"

#include <cstdint>
#include <map>
#include <string>
#include <tuple>

namespace mmm::copies {

struct TableInventory {
    /// Tells a file from a later one of the same name: its inode, and when that was made.
    using Identity = std::tuple<std::uint64_t, std::int64_t, std::uint32_t>;

    std::map<std::string, Identity> files;
    /// Where those of them really are that are not in the data directory (DATA DIRECTORY).
    std::map<std::string, std::string> elsewhere;

    [[nodiscard]] model::TableFiles all() const;
    [[nodiscard]] model::TableFiles not_innodb() const;

    /// Those that were there all the time until a later look: a copy of that time has them.
    [[nodiscard]] model::TableFiles lasting_until(const TableInventory& later) const;
};

/// Errors: what the system says; refused for a link that leads to what is not its owner's.
Result<TableInventory> read_inventory(const std::string& directory);

/// Errors: those of the above, and of model::compare_tables().
Result<> compare_with_source(const model::TableFiles& source, const std::string& copy);

} // namespace mmm::copies
