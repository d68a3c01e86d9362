// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/data_mounts.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/steps.h"

#include <fcntl.h>
#include <unistd.h>

namespace mmm::copies {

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
    return run_steps(
        {[&] { return remove_tree(copied); },
         [&] { return remove_tree(new_part_of(mount)); },
         [&] { return copy_tree(part, new_part_of(mount)); },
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
