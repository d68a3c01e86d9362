// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The files of a binary log and their copies, as the file system has them. What follows from them
// is decided in binlog_archive.h.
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

/// Tells the data in a directory from a copy that is put in its place. Empty when there is none.
std::string mark_of_data(const std::string& datadir);

/// MySQL names its transactions by its server_uuid. Without this file it makes up another one when
/// it starts. Durably. MariaDB has none, and nothing is done there. Errors: what the system says.
Result<> remove_server_uuid(const std::string& datadir);

/// The files of a binary log (db::BinaryLog::base), oldest first, by its index; none when that
/// cannot be read.
std::vector<std::filesystem::path> files_of(const std::string& log_base);

/// Whether a file of a relay log (db::BinaryLog::relay_base) is there, whatever its index says. One
/// that no option names is with the data. True as well when the directory cannot be read.
bool has_relay_files(const std::string& relay_base, const std::string& datadir);

/// Keeps a file of the relay log from being freed when the server removes it. Not valid when there
/// is no such file.
Fd open_relay_file(
    const std::string& relay_base, const std::string& datadir, const std::string& file);

/// Waits until the kernel has written all that the file system of a directory has. Errors: what the
/// system says.
Result<> write_back(const std::string& directory);

/// In bytes; nothing for a file that cannot be seen.
std::optional<std::uintmax_t> size_of(const std::filesystem::path& file);

/// A log may be large: its first event says enough of most.
std::string beginning_of(const std::filesystem::path& file);

/// Shows a function the bytes of a log without taking memory for them; none when it cannot be read.
void look_into(
    const std::filesystem::path& path, const std::function<void(const model::LogBytes&)>& look);

/// A directory of that name for copies, which only root can read. Errors: what the system says.
Result<std::filesystem::path> make_archive(const std::string& name);
void remove_archive(const std::filesystem::path& directory);

/// Removes the directories for copies that have not changed for so long; returns their paths.
std::vector<std::string> remove_archives_older_than(std::chrono::hours age);

/// A copy in which every event has the offset that it has in the log. What is left out takes no
/// room. Errors: no_permission when there is no room for the copy, and for the server besides.
Result<> copy_log(
    const std::filesystem::path& from,
    const std::filesystem::path& to,
    const std::optional<model::LogGap>& left_out = std::nullopt);

/// Takes the gap out of such a copy, so that mysqlbinlog reads it. Errors: what the system says.
Result<> close_gap(const std::filesystem::path& copy, const model::LogGap& gap);

/// A whole copy that takes no room where that is possible. Does nothing when it is there.
Result<> link_log(const std::filesystem::path& from, const std::filesystem::path& to);

/// Makes this file the last one of its binary log. No server may run. Errors: what the system says.
Result<> remove_files_behind(const std::filesystem::path& file);

/// Replaces what a log has behind `size` bytes, durably. Errors: what the system says.
Result<> change_end(const std::filesystem::path& file, std::uintmax_t size, std::string_view bytes);

} // namespace mmm::mysql
