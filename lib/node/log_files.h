// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// File operations on binary logs and their copies. The decisions are in binlog_archive.h.
#pragma once

#include "lib/base/fd.h"
#include "lib/base/result.h"
#include "lib/model/binlog/binlog_file.h"

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::mysql {

/// Returns an id that distinguishes the data in a directory from a copy that replaces it. Empty if
/// there is no data.
std::string mark_of_data(const std::string& datadir);

/// model::OwnData::files. Unlike mark_of_data() it differs when a new installation gets the old
/// inode, and stays when a boot gives the disk another number.
std::string identity_of_files(const std::string& datadir);

/// Durably removes auto.cnf, so that MySQL generates a new server_uuid for its GTIDs at the next
/// start. Does nothing on MariaDB, which has no such file. Errors: the system's.
Result<> remove_server_uuid(const std::string& datadir);

/// Returns the files in the index of a binary log (db::BinaryLog::base), oldest first. If the index
/// is not beside them, the numbered files in the directory count.
std::vector<std::filesystem::path> files_of(const std::string& log_base);

/// True if a file of the relay log (db::BinaryLog::relay_base) exists, whatever the index says, or
/// if the directory cannot be read. A relay log that no option names is in the data directory.
bool has_relay_files(const std::string& relay_base, const std::string& datadir);

/// Opens a relay log file, so that it is not freed when the server removes it. The Fd is invalid if
/// there is no such file.
Fd open_relay_file(
    const std::string& relay_base, const std::string& datadir, const std::string& file);

/// Waits until the kernel has flushed the whole file system of the directory. Errors: the system's.
Result<> write_back(const std::string& directory);

/// Returns the size in bytes. Empty if the file cannot be seen.
std::optional<std::uintmax_t> size_of(const std::filesystem::path& file);

/// Returns the first bytes of a log. A log may be large, and its first event is usually enough.
std::string beginning_of(const std::filesystem::path& file);

/// Passes the bytes of a log to `look` without allocating memory for them. Passes no bytes if the
/// log cannot be read.
void look_into(
    const std::filesystem::path& path, const std::function<void(const model::LogBytes&)>& look);

/// Creates a directory for copies, which only root can read. Errors: the system's.
Result<std::filesystem::path> make_archive(const std::string& name);
void remove_archive(const std::filesystem::path& directory);

/// Removes the directories for copies that have not changed for `age`, and that regular calls of
/// this function have seen for as long (model::kept_between()). Returns their paths.
std::vector<std::string> remove_archives_older_than(std::chrono::hours age);

/// Copies a log so that every event keeps its offset. The part left out takes no disk space.
/// Errors: no_permission if there is not enough space for both the copy and the server.
Result<> copy_log(
    const std::filesystem::path& from,
    const std::filesystem::path& to,
    const std::optional<model::LogGap>& left_out = std::nullopt);

/// Removes the gap from such a copy, so that mysqlbinlog can read it. Errors: the system's.
Result<> close_gap(const std::filesystem::path& copy, const model::LogGap& gap);

/// Makes a full copy, by a hard link where possible. Does nothing if `to` exists.
Result<> link_log(const std::filesystem::path& from, const std::filesystem::path& to);

/// Makes this file the last one of its binary log. The server must be stopped. `named_index` is
/// empty unless an option names the index. Errors: those of change_end().
Result<> remove_files_behind(
    const std::filesystem::path& file, const std::string& named_index, const std::string& owner);

/// Durably replaces everything after the first `size` bytes of a log. The server has named the
/// file, so it must belong to `owner`, the server's account. Errors: no_permission if it does not,
/// or the system's.
Result<> change_end(
    const std::filesystem::path& file,
    std::uintmax_t size,
    std::string_view bytes,
    const std::string& owner);

} // namespace mmm::mysql
