// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Making, renaming and removing files with errors that name them. Most of them are in directories
// of the server's account, so no function here follows a link of that account to what is not its
// own (guarded_path.h).
#pragma once

#include "lib/base/fd.h"
#include "lib/base/result.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::copies {

bool is_there(const std::string& path);

/// Sorted.
Result<std::vector<std::string>> names_in(const std::string& directory);

Result<> rename_file(const std::string& from, const std::string& to);

/// Moves the entries of a directory for whose names `wanted` holds into another one on the same
/// file system.
Result<> move_entries(
    const std::string& from,
    const std::string& to,
    const std::function<bool(std::string_view name)>& wanted);

/// For root alone. One that is there already is no error; one around it that is missing is made,
/// too, so that everybody gets through it.
Result<> make_directory(const std::string& path);

/// The same for the system account `user` alone.
Result<> make_directory_of(const std::string& user, const std::string& path);

/// The directories of a relative path, for the owner of the directory that it begins in.
Result<> make_directories_in(const std::string& directory, const std::string& path);

/// A new file in the place of any of that name, for the owner of its directory.
Result<Fd> create_file(const std::string& path);

Result<> write_all(int file, std::string_view bytes);

/// create_file() with this text.
Result<> write_file(const std::string& path, std::string_view text);

/// A file, a link or a directory with all in it, with owners and modes, to a path that is free.
Result<> copy_tree(const std::string& from, const std::string& to);

/// A second name for a file or a link, on the same file system.
Result<> link_file(const std::string& from, const std::string& to);

/// Until a file, or the names in a directory, are on the disk.
Result<> sync_file(const std::string& path);

/// Does nothing for one that is not empty, or not there.
void remove_if_empty(const std::string& path);

/// One that is not there is no error. Errors: also for a file system that is mounted in it, which
/// is left as it is.
Result<> remove_tree(const std::string& path);

/// Also of a bind mount, which has the device number of what is around it.
bool is_mount(const std::string& path);

} // namespace mmm::copies
