// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/table_inventory.h"

#include "lib/base/cat.h"
#include "lib/base/guarded_path.h"
#include "lib/base/text.h"
#include "lib/tools/copies/file_moves.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <filesystem>

namespace mmm::copies {

namespace {

/// Names a link to another account's file before a copy fails at it.
Result<> check_link(const std::string& path)
{
    if (open_guarded(path, O_PATH).valid() || errno != ELOOP) {
        return {};
    }
    return Error{
        Errc::refused,
        cat("the link \"",
            path,
            "\" points to a file or directory that does not belong to the link's owner; remove the "
            "link")};
}

/// `file` is "app/orders.ibd". InnoDB has a file "orders.isl" with the path of a table that is
/// elsewhere; MyISAM and Aria have links.
Result<> add_file(TableInventory& inventory, const std::string& directory, std::string file)
{
    const auto path = cat(directory, "/", file);

    struct statx status{};

    if (::statx(
            AT_FDCWD,
            path.c_str(),
            AT_SYMLINK_NOFOLLOW,
            STATX_BASIC_STATS | STATX_BTIME,
            &status) != 0) {
        return {}; // dropped meanwhile
    }
    std::string place;
    if (file.ends_with(".isl")) {
        file.replace(file.size() - 3, 3, "ibd");
        place = trim(read_guarded(path));
    } else if (S_ISLNK(status.stx_mode)) {
        std::error_code gone;
        place = std::filesystem::weakly_canonical(path, gone).string();
    }
    if (model::is_table_file(file)) {
        inventory.files[file] = {status.stx_ino, status.stx_btime.tv_sec, status.stx_btime.tv_nsec};
        if (!place.empty()) {
            inventory.elsewhere[file] = place;
        }
    }
    return S_ISLNK(status.stx_mode) ? check_link(path) : Result<>();
}

Result<>
add_schema(TableInventory& inventory, const std::string& directory, const std::string& name)
{
    const auto path = cat(directory, "/", name);
    const auto files = names_in(path);
    if (!files) {
        auto allowed = check_link(path);
        return allowed && is_there(path) ? files.error() : allowed;
    }
    for (const auto& file : *files) {
        RETURN_IF_ERROR(add_file(inventory, directory, cat(name, "/", file)));
    }
    return {};
}

} // namespace

model::TableFiles TableInventory::all() const
{
    return lasting_until(*this);
}

model::TableFiles TableInventory::not_innodb() const
{
    auto found = all();
    std::erase_if(
        found, [](const std::string& file) { return !model::is_left_out_by_clone(file); });
    return found;
}

model::TableFiles TableInventory::lasting_until(const TableInventory& later) const
{
    model::TableFiles lasting;
    for (const auto& [file, identity] : files) {
        const auto still = later.files.find(file);
        if (still != later.files.end() && still->second == identity) {
            lasting.insert(file);
        }
    }
    return lasting;
}

Result<TableInventory> read_inventory(const std::string& directory)
{
    const auto names = names_in(directory);
    RETURN_IF_ERROR(names);
    TableInventory inventory;
    for (const auto& name : *names) {
        std::error_code gone;
        if (model::may_be_schema(name) &&
            std::filesystem::is_directory(cat(directory, "/", name), gone)) {
            RETURN_IF_ERROR(add_schema(inventory, directory, name));
        }
    }
    return inventory;
}

Result<> compare_with_source(const model::TableFiles& source, const std::string& copy)
{
    const auto copied = read_inventory(copy);
    RETURN_IF_ERROR(copied);
    auto files = copied->all();
    // The note of a table's place is not the table.
    std::erase_if(files, [&](const std::string& file) {
        return copied->elsewhere.contains(file) && !is_there(cat(copy, "/", file));
    });
    return model::compare_tables(source, files);
}

} // namespace mmm::copies
