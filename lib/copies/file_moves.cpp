// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/copies/file_moves.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <vector>

namespace mmm::copies {

namespace fs = std::filesystem;

constexpr mode_t passable = S_IRWXU | S_IXGRP | S_IXOTH;

bool is_there(const std::string& path)
{
    std::error_code ignored;
    return fs::exists(fs::symlink_status(path, ignored));
}

Result<> rename_file(const std::string& from, const std::string& to)
{
    return std::rename(from.c_str(), to.c_str()) == 0
               ? Result<>()
               : Result<>(system_error(cat("rename \"", from, "\" to \"", to, "\"")));
}

Result<> move_entries(
    const std::string& from,
    const std::string& to,
    const std::function<bool(std::string_view name)>& wanted)
{
    std::error_code failed;
    std::vector<std::string> names;
    for (fs::directory_iterator entry(from, failed); !failed && entry != fs::directory_iterator();
         entry.increment(failed)) {
        auto name = entry->path().filename().string();
        if (wanted(name)) {
            names.push_back(std::move(name));
        }
    }
    if (failed) {
        return system_error(cat("read \"", from, "\""), failed.value());
    }
    for (const auto& name : names) {
        if (auto moved = rename_file(cat(from, "/", name), cat(to, "/", name)); !moved) {
            return moved;
        }
    }
    return {};
}

Result<> make_directory(const std::string& path)
{
    const auto parent = fs::path(path).parent_path().string();
    if (!is_there(parent) &&
        (::mkdir(parent.c_str(), passable) != 0 || ::chmod(parent.c_str(), passable) != 0)) {
        return system_error(cat("make the directory \"", parent, "\""));
    }
    return ::mkdir(path.c_str(), S_IRWXU) == 0 || errno == EEXIST
               ? Result<>()
               : Result<>(system_error(cat("make the directory \"", path, "\"")));
}

void remove_if_empty(const std::string& path)
{
    std::error_code ignored;
    if (fs::is_directory(path, ignored)) {
        static_cast<void>(::rmdir(path.c_str()));
    }
}

Result<> remove_tree(const std::string& path)
{
    std::error_code failed;
    fs::remove_all(path, failed);
    return failed ? Result<>(system_error(cat("remove \"", path, "\""), failed.value()))
                  : Result<>();
}

} // namespace mmm::copies
