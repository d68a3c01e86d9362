// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A small file of "name=value" lines: what one action leaves for the next. Below /run it is gone
// after a reboot, and every reader must do without it.
#pragma once

#include "lib/base/replace_file.h"
#include "lib/base/result.h"
#include "lib/base/text.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace mmm {

using StateValues = std::map<std::string, std::string>;

/// The values of the file; empty when it is missing or unreadable.
StateValues read_state_file(const std::string& path);

/// The same for values that must not be taken for absent. A file that is missing has none. Errors:
/// what the system says of a file that cannot be read.
Result<StateValues> load_state_file(const std::string& path);

/// Which version of a state file it is. Each is a new file that is renamed to the old one's name,
/// and a file system in memory, as /run is, gives no inode number twice.
struct FileVersion {
    std::string path;
    std::uint64_t inode = 0;
    std::int64_t written_ns = 0;

    bool operator==(const FileVersion&) const = default;
};

/// Nothing for a file that cannot be seen.
std::optional<FileVersion> version_of(const std::string& path);

/// The value of a name; empty when there is none.
inline std::string value_of(const StateValues& values, const std::string& name)
{
    const auto found = values.find(name);
    return found == values.end() ? std::string() : found->second;
}

/// The value as a number; nothing when there is none.
inline std::optional<std::int64_t>
known_number_of(const StateValues& values, const std::string& name)
{
    return parse_number<std::int64_t>(value_of(values, name));
}

/// The value as a number; 0 when there is none.
inline std::int64_t number_of(const StateValues& values, const std::string& name)
{
    return known_number_of(values, name).value_or(0);
}

/// Replaces the file at once (rename), readable by root only; makes its directory when missing.
Result<> write_state_file(
    const std::string& path, const StateValues& values, Lasting lasting = Lasting::until_reboot);

/// The same for a file that everybody may read.
Result<> write_public_state_file(
    const std::string& path, const StateValues& values, Lasting lasting = Lasting::until_reboot);

} // namespace mmm
