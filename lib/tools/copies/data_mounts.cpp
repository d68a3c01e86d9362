// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/data_mounts.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/steps.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <unistd.h>

#include <algorithm>
#include <functional>

namespace mmm::copies {

namespace {

auto belongs_to(const config::DataHome& home)
{
    return [&home](std::string_view name) {
        return std::ranges::any_of(home.patterns, [&](const std::string& pattern) {
            return ::fnmatch(pattern.c_str(), std::string(name).c_str(), 0) == 0;
        });
    };
}

} // namespace

Result<std::vector<std::string>> mounts_below(const std::string& datadir)
{
    std::vector<std::string> mounts;
    for (const auto& name : names_in(datadir).value_or({})) {
        const auto path = cat(datadir, "/", name);
        if (is_mount(path)) {
            mounts.push_back(name);
        }
        for (const auto& inner : names_in(path).value_or({})) {
            if (is_mount(cat(path, "/", inner))) {
                return Error{
                    Errc::refused,
                    cat("a file system is mounted at ",
                        path,
                        "/",
                        inner,
                        "; the data can be replaced only if each such mount point is directly in ",
                        datadir,
                        "; unmount that file system, or mount it one level higher")};
            }
        }
    }
    return mounts;
}

Result<> bring_part_to_mount(const std::string& part, const std::string& mount)
{
    if (!is_there(part)) {
        return {};
    }
    const auto copied = cat(part.substr(0, part.rfind('/')), "/.mmm-copied");
    RETURN_IF_ERROR(remove_tree(copied));
    RETURN_IF_ERROR(remove_tree(new_part_of(mount)));
    if (rename_file(part, new_part_of(mount))) { // a home may be on the same file system
        return sync_file(mount);
    }
    return run_steps(
        {[&] { return copy_tree(part, new_part_of(mount)); },
         [&] {
             return ::syncfs(open_guarded(mount, O_RDONLY).get()) == 0
                        ? Result<>()
                        : system_error(cat("write the new data to \"", mount, "\""));
         },
         // In one step: half of it must not be copied again.
         [&] { return rename_file(part, copied); },
         [&] { return remove_tree(copied); }});
}

Result<> clear_mount(const std::string& mount)
{
    RETURN_IF_ERROR(make_directory(old_part_of(mount)));
    return move_entries(mount, old_part_of(mount), is_data);
}

Result<> fill_mount(const std::string& mount)
{
    if (!is_there(new_part_of(mount))) {
        return {};
    }
    RETURN_IF_ERROR(move_entries(new_part_of(mount), mount, is_data));
    return remove_tree(new_part_of(mount));
}

std::vector<std::string> files_of_home(const config::DataHome& home, const std::string& directory)
{
    auto names = names_in(directory).value_or({});
    std::erase_if(names, std::not_fn(belongs_to(home)));
    return names;
}

Result<> bring_files_home(const config::DataHome& home, const std::string& data)
{
    const bool is_outside = home.directory.starts_with('/');
    auto folder = is_outside ? ".mmm-home" + home.directory : home.directory;
    if (is_outside) {
        std::ranges::replace(folder, '/', '-');
    }
    const auto part = cat(data, "/", folder);
    if (!is_outside || !files_of_home(home, data).empty()) {
        RETURN_IF_ERROR(make_directories_in(data, folder));
        RETURN_IF_ERROR(move_entries(data, part, belongs_to(home)));
    }
    return is_outside ? bring_part_to_mount(part, home.directory) : Result<>();
}

Result<> clear_home(const config::DataHome& home)
{
    RETURN_IF_ERROR(make_directory(old_part_of(home.directory)));
    return move_entries(home.directory, old_part_of(home.directory), belongs_to(home));
}

std::string old_part_of(const std::string& mount)
{
    return cat(mount, "/.mmm-old");
}

std::string new_part_of(const std::string& mount)
{
    return cat(mount, "/.mmm-new");
}

/// MySQL looks for tables in no directory whose name begins with a dot.
bool is_data(std::string_view name)
{
    return !name.starts_with(".mmm-") && name != "lost+found";
}

} // namespace mmm::copies
