// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/file_moves.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"
#include "lib/base/text.h"

#include <climits>

#include <dirent.h>
#include <fcntl.h>
#include <pwd.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <memory>

namespace mmm::copies {

namespace {

constexpr mode_t passable = S_IRWXU | S_IXGRP | S_IXOTH;
constexpr mode_t permission_bits = 0777;

Result<> told_of(bool done, std::string_view what, const std::string& path)
{
    return done ? Result<>() : system_error(cat(what, " \"", path, "\""));
}

Fd open_entry(int directory, const std::string& name, int flags)
{
    return Fd(::openat(directory, name.c_str(), flags | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600));
}

/// False with errno.
bool read_names(const Fd& directory, std::vector<std::string>& names)
{
    const std::unique_ptr<DIR, int (*)(DIR*)> entries(
        directory.valid() ? ::fdopendir(::fcntl(directory.get(), F_DUPFD_CLOEXEC, 0)) : nullptr,
        ::closedir);
    if (entries == nullptr) {
        return false;
    }
    const dirent* entry = nullptr;
    for (errno = 0; (entry = ::readdir(entries.get())) != nullptr; errno = 0) {
        const std::string_view name = entry->d_name;
        if (name != "." && name != "..") {
            names.emplace_back(name);
        }
    }
    return errno == 0;
}

bool is_mount_at(int directory, const std::string& name)
{
    struct statx status{};

    return ::statx(directory, name.c_str(), AT_SYMLINK_NOFOLLOW, STATX_BASIC_STATS, &status) == 0 &&
           (status.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
}

bool remove_entry(int directory, const std::string& name)
{
    if (::unlinkat(directory, name.c_str(), 0) == 0 || errno == ENOENT) {
        return true;
    }
    if (errno != EISDIR) {
        return false;
    }
    if (is_mount_at(directory, name)) {
        errno = EBUSY;
        return false;
    }
    const auto inner = open_entry(directory, name, O_RDONLY | O_DIRECTORY);
    std::vector<std::string> names;
    return read_names(inner, names) &&
           std::ranges::all_of(
               names, [&](const auto& each) { return remove_entry(inner.get(), each); }) &&
           ::unlinkat(directory, name.c_str(), AT_REMOVEDIR) == 0;
}

/// One that is there already is opened; a link of that name is not.
Fd make_entry(const DirectoryEntry& entry)
{
    const bool is_made =
        entry.directory.valid() &&
        (::mkdirat(entry.directory.get(), entry.name.c_str(), S_IRWXU) == 0 || errno == EEXIST);
    return is_made ? open_entry(entry.directory.get(), entry.name, O_RDONLY | O_DIRECTORY) : Fd();
}

bool give_to_owner_of(const Fd& directory, const Fd& file)
{
    struct stat status{};

    return file.valid() && ::fstat(directory.get(), &status) == 0 &&
           ::fchown(file.get(), status.st_uid, status.st_gid) == 0;
}

bool copy_link(const Fd& link, const struct stat& status, int to, const std::string& name)
{
    std::array<char, PATH_MAX + 1> text{};
    return ::readlinkat(link.get(), "", text.data(), PATH_MAX) > 0 &&
           ::symlinkat(text.data(), to, name.c_str()) == 0 &&
           ::fchownat(to, name.c_str(), status.st_uid, status.st_gid, AT_SYMLINK_NOFOLLOW) == 0;
}

bool copy_bytes(const Fd& from, const Fd& to)
{
    constexpr std::size_t at_once = 1U << 30U;
    ssize_t sent = from.valid() && to.valid() ? 1 : -1;
    while (sent > 0) {
        sent = ::sendfile(to.get(), from.get(), nullptr, at_once);
    }
    return sent == 0;
}

bool copy_entry(int from, const std::string& name, int to, const std::string& new_name)
{
    const auto found = open_entry(from, name, O_PATH);

    struct stat status{};

    if (!found.valid() || ::fstat(found.get(), &status) != 0) {
        return false;
    }
    if (S_ISLNK(status.st_mode)) {
        return copy_link(found, status, to, new_name);
    }
    const auto source = open_entry(from, name, O_RDONLY);
    if (!source.valid() || ::fstat(source.get(), &status) != 0) {
        return false;
    }
    const bool is_directory = S_ISDIR(status.st_mode);
    if (is_directory && ::mkdirat(to, new_name.c_str(), S_IRWXU) != 0) {
        return false;
    }
    const auto copy = open_entry(
        to, new_name, is_directory ? O_RDONLY | O_DIRECTORY : O_WRONLY | O_CREAT | O_EXCL);
    std::vector<std::string> names;
    const auto copy_inner = [&](const std::string& each) {
        return copy_entry(source.get(), each, copy.get(), each);
    };
    const bool is_filled = is_directory
                               ? read_names(source, names) && std::ranges::all_of(names, copy_inner)
                               : copy_bytes(source, copy);
    return is_filled && ::fchown(copy.get(), status.st_uid, status.st_gid) == 0 &&
           ::fchmod(copy.get(), status.st_mode & permission_bits) == 0;
}

template<typename Call>
Result<> with_both(std::string_view what, const std::string& from, const std::string& to, Call call)
{
    const auto old = entry_at(from);
    const auto fresh = old.directory.valid() ? entry_at(to) : DirectoryEntry();
    return told_of(
        fresh.directory.valid() &&
            call(old.directory.get(), old.name, fresh.directory.get(), fresh.name),
        cat(what, " \"", from, "\" to"),
        to);
}

} // namespace

bool is_there(const std::string& path)
{
    std::error_code ignored;
    return std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
}

Result<std::vector<std::string>> names_in(const std::string& directory)
{
    std::vector<std::string> names;
    if (!read_names(open_guarded(directory, O_RDONLY | O_DIRECTORY), names)) {
        return system_error(cat("read \"", directory, "\""));
    }
    std::ranges::sort(names);
    return names;
}

Result<> rename_file(const std::string& from, const std::string& to)
{
    return with_both("rename", from, to, [](int old, auto& name, int fresh, auto& new_name) {
        return ::renameat(old, name.c_str(), fresh, new_name.c_str()) == 0;
    });
}

Result<> move_entries(
    const std::string& from,
    const std::string& to,
    const std::function<bool(std::string_view name)>& wanted)
{
    const auto names = names_in(from);
    RETURN_IF_ERROR(names);
    for (const auto& name : *names) {
        if (wanted(name)) {
            RETURN_IF_ERROR(rename_file(cat(from, "/", name), cat(to, "/", name)));
        }
    }
    return {};
}

Result<> make_directory(const std::string& path)
{
    const auto parent = std::filesystem::path(path).parent_path().string();
    if (!parent.empty() && !is_there(parent)) {
        const auto made = make_entry(entry_at(parent));
        if (!made.valid() || ::fchmod(made.get(), passable) != 0) {
            return told_of(false, "make the directory", parent);
        }
    }
    return told_of(make_entry(entry_at(path)).valid(), "make the directory", path);
}

Result<> make_directory_of(const std::string& user, const std::string& path)
{
    const auto* owner = ::getpwnam(user.c_str());
    if (owner == nullptr) {
        return Error{
            Errc::bad_on_this_host, cat("there is no account \"", user, "\" on this host")};
    }
    RETURN_IF_ERROR(make_directory(path));
    const auto made = make_entry(entry_at(path));
    return told_of(
        made.valid() && ::fchown(made.get(), owner->pw_uid, owner->pw_gid) == 0,
        cat("give to ", user, " the directory"),
        path);
}

Result<> make_directories_in(const std::string& directory, const std::string& path)
{
    auto made = directory;
    for (const auto& name : split(path, "/")) {
        made += cat("/", name);
        const auto entry = entry_at(made);
        if (!is_there(made) && !give_to_owner_of(entry.directory, make_entry(entry))) {
            return told_of(false, "make the directory", made);
        }
    }
    return {};
}

Result<Fd> create_file(const std::string& path)
{
    const auto entry = entry_at(path);
    if (entry.directory.valid()) {
        ::unlinkat(entry.directory.get(), entry.name.c_str(), 0); // if not, the next call fails
        auto file = open_entry(entry.directory.get(), entry.name, O_RDWR | O_CREAT | O_EXCL);
        if (give_to_owner_of(entry.directory, file)) {
            return file;
        }
    }
    return system_error(cat("write \"", path, "\""));
}

Result<> write_all(int file, std::string_view bytes)
{
    while (!bytes.empty()) {
        const auto written = ::write(file, bytes.data(), bytes.size());
        if (written < 0 && errno != EINTR) {
            return system_error("write");
        }
        bytes.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(written, 0)));
    }
    return {};
}

Result<> write_file(const std::string& path, std::string_view text)
{
    const auto file = create_file(path);
    RETURN_IF_ERROR(file);
    return told_of(write_all(file->get(), text).has_value(), "write", path);
}

Result<> copy_tree(const std::string& from, const std::string& to)
{
    return with_both("copy", from, to, copy_entry);
}

Result<> link_file(const std::string& from, const std::string& to)
{
    return with_both("link", from, to, [](int old, auto& name, int fresh, auto& new_name) {
        return ::linkat(old, name.c_str(), fresh, new_name.c_str(), 0) == 0;
    });
}

Result<> sync_file(const std::string& path)
{
    const auto file = open_guarded(path, O_RDONLY);
    return told_of(file.valid() && ::fsync(file.get()) == 0, "write to the disk", path);
}

void remove_if_empty(const std::string& path)
{
    const auto entry = entry_at(path);
    ::unlinkat(entry.directory.get(), entry.name.c_str(), AT_REMOVEDIR);
}

Result<> remove_tree(const std::string& path)
{
    const auto entry = entry_at(path);
    return told_of(
        entry.directory.valid() ? remove_entry(entry.directory.get(), entry.name) : errno == ENOENT,
        "remove",
        path);
}

bool is_mount(const std::string& path)
{
    return is_mount_at(AT_FDCWD, path);
}

} // namespace mmm::copies
