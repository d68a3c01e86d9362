// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/log_files.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/guarded_path.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/recovery/kept_time.h"
#include "lib/model/stored/stored_state.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <sstream>
#include <string_view>
#include <system_error>
#include <utility>

namespace mmm::mysql {

namespace {

namespace fs = std::filesystem;

Error file_error(std::string_view what, const fs::path& path, const std::error_code& code)
{
    const bool full = code == std::errc::no_space_on_device;
    return Error{
        Errc::no_permission,
        cat("could not ",
            what,
            " \"",
            path.string(),
            "\": ",
            code.message(),
            full ? "; free disk space in /var/lib/mmm-ha, then: pcs resource cleanup" : "")};
}

/// A file, and its name in its directory.
Result<> sync(const fs::path& file)
{
    for (const auto& path : {file, file.parent_path()}) {
        const Fd fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
        if (!fd.valid() || ::fsync(fd.get()) != 0) {
            return system_error(cat("write \"", path.string(), "\" to the disk"));
        }
    }
    return {};
}

/// Sites also name the index after the whole value of log_bin: mysql-bin.log.index beside
/// mysql-bin.000001.
std::string index_of(const std::string& log_base)
{
    auto usual = cat(log_base, ".index");
    auto longer = cat(log_base, ".log.index");
    std::error_code ignored;
    return !fs::exists(usual, ignored) && fs::exists(longer, ignored) ? longer : usual;
}

bool is_numbered(const fs::path& file)
{
    const auto number = file.extension().string();
    return number.size() > 1 && number.find_first_not_of("0123456789", 1) == std::string::npos;
}

std::vector<fs::path> numbered_files_of(const fs::path& base)
{
    std::vector<fs::path> files;
    std::error_code failed;
    for (fs::directory_iterator entry(base.parent_path(), failed), end; !failed && entry != end;
         entry.increment(failed)) {
        if (is_numbered(entry->path()) && entry->path().stem() == base.filename()) {
            files.push_back(entry->path());
        }
    }
    std::ranges::sort(files, {}, [](const fs::path& file) {
        return std::pair(file.native().size(), file.native());
    });
    return failed ? std::vector<fs::path>() : files;
}

/// False when it was not there.
Result<bool> remove_guarded(const fs::path& path)
{
    const auto entry = entry_at(path);
    if (entry.directory.valid() && ::unlinkat(entry.directory.get(), entry.name.c_str(), 0) == 0) {
        return true;
    }
    return errno == ENOENT ? Result<bool>(false)
                           : file_error("remove", path, {errno, std::generic_category()});
}

Result<> check_owner(const Fd& opened, const fs::path& file, const std::string& owner)
{
    struct stat status{};

    if (!opened.valid() || ::fstat(opened.get(), &status) != 0) {
        return file_error("open", file, {errno, std::generic_category()});
    }
    const auto* account = ::getpwnam(owner.c_str());
    if (account == nullptr || account->pw_uid != status.st_uid) {
        return Error{
            Errc::no_permission,
            cat("\"",
                file.string(),
                "\" does not belong to ",
                owner,
                ", so the agent does not change it; if it is a file of the server, correct its "
                "owner with chown")};
    }
    return {};
}

/// The directory stays open between the check and the removal, so that it cannot be exchanged.
Result<> remove_file_of(const std::string& owner, const fs::path& path)
{
    const auto [directory, name] = entry_at(path);
    const Fd file(::openat(directory.get(), name.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC));
    if (!file.valid() && errno == ENOENT) {
        return {};
    }
    RETURN_IF_ERROR(check_owner(file, path, owner));
    return ::unlinkat(directory.get(), name.c_str(), 0) == 0
               ? Result<>()
               : file_error("remove", path, {errno, std::generic_category()});
}

/// From `begin` to `end` of the log, to where the copy stands.
bool send_part(const Fd& log, std::size_t begin, std::size_t end, const Fd& copy)
{
    constexpr std::size_t at_once = 1U << 30U;
    for (auto at = static_cast<off_t>(begin); std::cmp_less(at, end);) {
        const auto count = std::min(end - static_cast<std::size_t>(at), at_once);
        if (::sendfile(copy.get(), log.get(), &at, count) <= 0) {
            return false;
        }
    }
    return true;
}

/// With `keeps_offsets` a hole stands in the place of the gap.
bool copy_guarded(
    const fs::path& from, const fs::path& to, const model::LogGap& gap, bool keeps_offsets)
{
    const auto log = open_guarded(from, O_RDONLY);
    const auto size = log.valid() ? ::lseek(log.get(), 0, SEEK_END) : -1;
    if (size < 0) {
        return false;
    }
    const Fd copy(::open(to.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, S_IRUSR | S_IWUSR));
    if (!copy.valid() || !send_part(log, 0, gap.begin, copy)) {
        return false;
    }
    if (keeps_offsets && gap.end > gap.begin) {
        const auto filler = model::filler_of(gap);
        if (::write(copy.get(), filler.data(), filler.size()) != std::ssize(filler) ||
            ::lseek(copy.get(), static_cast<off_t>(gap.end), SEEK_SET) < 0) {
            return false;
        }
    }
    return send_part(log, gap.end, static_cast<std::size_t>(size), copy);
}

/// The system tablespace may have another name or place. The system schema is as old.
std::string oldest_file_of(const std::string& datadir)
{
    const auto usual = cat(datadir, "/ibdata1");
    return ::access(usual.c_str(), F_OK) == 0 ? usual : cat(datadir, "/mysql");
}

} // namespace

// Other than a log, which the server replaces, this file lives as long as the data.
std::string mark_of_data(const std::string& datadir)
{
    struct stat status{};

    const auto path = oldest_file_of(datadir);
    return ::stat(path.c_str(), &status) == 0 ? cat(status.st_dev, ":", status.st_ino) : "";
}

std::string identity_of_files(const std::string& datadir)
{
    struct statx status{};

    const auto path = oldest_file_of(datadir);
    if (::statx(AT_FDCWD, path.c_str(), 0, STATX_INO | STATX_BTIME, &status) != 0) {
        return {};
    }
    const bool knows_birth = (status.stx_mask & STATX_BTIME) != 0;
    return cat(status.stx_ino, "-", knows_birth ? status.stx_btime.tv_sec : 0);
}

Result<> remove_server_uuid(const std::string& datadir)
{
    const auto path = fs::path(datadir) / "auto.cnf";
    const auto removed = remove_guarded(path);
    RETURN_IF_ERROR(removed);
    return *removed ? sync(path.parent_path()) : Result<>();
}

bool has_relay_files(const std::string& relay_base, const std::string& datadir)
{
    const auto base = fs::path(datadir) / relay_base;
    const auto is_of_relay_log = [&](const fs::path& file) {
        // The server's own name for it begins with a name that the host may have had before.
        return is_numbered(file) &&
               (relay_base.empty() ? file.stem().string().ends_with("-relay-bin")
                                   : file.stem() == base.filename());
    };
    std::error_code failed;
    for (fs::directory_iterator entry(base.parent_path(), failed), end; !failed && entry != end;
         entry.increment(failed)) {
        if (is_of_relay_log(entry->path())) {
            return true;
        }
    }
    return static_cast<bool>(failed);
}

Fd open_relay_file(
    const std::string& relay_base, const std::string& datadir, const std::string& file)
{
    const auto directory = (fs::path(datadir) / relay_base).parent_path();
    return open_guarded(directory / fs::path(file).filename(), O_RDONLY);
}

std::vector<fs::path> files_of(const std::string& log_base)
{
    std::vector<fs::path> files;
    const auto directory = fs::path(log_base).parent_path();
    for (const auto& line : split(read_guarded(index_of(log_base)), "\n")) {
        files.push_back(directory / fs::path(line).filename());
    }
    return files.empty() ? numbered_files_of(log_base) : files;
}

Result<> write_back(const std::string& directory)
{
    const Fd there(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    const bool done = there.valid() && ::syncfs(there.get()) == 0;
    return done ? Result<>()
                : system_error(cat("write what is in \"", directory, "\" to the disk"));
}

void look_into(const fs::path& path, const std::function<void(const model::LogBytes&)>& look)
{
    const int file = open_guarded(path, O_RDONLY).release();
    const auto size = static_cast<std::size_t>(size_of(path).value_or(0));
    void* const memory =
        file < 0 || size == 0 ? MAP_FAILED : ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0);
    if (file >= 0) {
        ::close(file);
    }
    if (memory == MAP_FAILED) {
        look(std::string_view());
        return;
    }
    ::madvise(memory, size, MADV_SEQUENTIAL);
    // The pages that were read count as the process's memory until it gives them back.
    std::size_t given_back_at = 0;
    const auto give_back = [&](std::size_t offset) {
        constexpr std::size_t window = 1U << 20U;
        if (std::max(offset, given_back_at) - std::min(offset, given_back_at) > window) {
            ::madvise(memory, size, MADV_DONTNEED);
            given_back_at = offset;
        }
    };
    look({{static_cast<const char*>(memory), size}, give_back});
    ::munmap(memory, size);
}

std::string beginning_of(const fs::path& path)
{
    std::string bytes(128, '\0');
    const auto got = ::read(open_guarded(path, O_RDONLY).get(), bytes.data(), bytes.size());
    bytes.resize(got < 0 ? 0 : static_cast<std::size_t>(got));
    return bytes;
}

std::optional<std::uintmax_t> size_of(const fs::path& file)
{
    std::error_code failed;
    const auto size = fs::file_size(file, failed);
    return failed ? std::nullopt : std::optional(size);
}

Result<fs::path> make_archive(const std::string& name)
{
    const auto directory = fs::path(model::stored_path("archive")) / name;
    std::error_code failed;
    fs::create_directories(directory, failed);
    if (failed) {
        return file_error("make the directory", directory, failed);
    }
    // Rows of users are in there.
    fs::permissions(model::stored_path("archive"), fs::perms::owner_all, failed);
    return directory;
}

Result<>
copy_log(const fs::path& from, const fs::path& to, const std::optional<model::LogGap>& left_out)
{
    constexpr std::uintmax_t most_reserve = 64U << 20U;
    const auto gap = left_out.value_or(model::LogGap{});
    std::error_code failed;
    const auto size = fs::file_size(from, failed);
    const auto space = failed ? fs::space_info{} : fs::space(to.parent_path(), failed);
    if (failed) {
        return file_error("read", from, failed);
    }
    // The server needs room as well.
    const auto needed = size - (gap.end - gap.begin);
    if (space.available < needed + std::min(needed, most_reserve)) {
        return Error{
            Errc::no_permission,
            cat("could not keep a copy of \"",
                from.string(),
                "\": not enough disk space; free some in /var/lib/mmm-ha, then: pcs resource "
                "cleanup")};
    }
    // The original may be cut off right behind this, and a power cut may follow.
    return copy_guarded(from, to, gap, true)
               ? sync(to)
               : file_error("copy", from, {errno, std::generic_category()});
}

Result<> close_gap(const fs::path& copy, const model::LogGap& gap)
{
    const fs::path closed = cat(copy.string(), ".new");
    if (!copy_guarded(copy, closed, gap, false) || !sync(closed) ||
        ::rename(closed.c_str(), copy.c_str()) != 0) {
        auto error = file_error("rewrite", copy, {errno, std::generic_category()});
        ::unlink(closed.c_str());
        return error;
    }
    return {};
}

Result<> link_log(const fs::path& from, const fs::path& to)
{
    std::error_code failed;
    if (fs::exists(to, failed)) {
        return {};
    }
    // A log is only ever added to: a link keeps it, also when the server purges its own.
    const auto log = open_guarded(from, O_PATH);
    const auto opened = cat("/proc/self/fd/", log.get());
    const bool linked =
        log.valid() &&
        ::linkat(AT_FDCWD, opened.c_str(), AT_FDCWD, to.c_str(), AT_SYMLINK_FOLLOW) == 0;
    return linked ? Result<>() : copy_log(from, to);
}

Result<> change_end(
    const fs::path& file, std::uintmax_t size, std::string_view bytes, const std::string& owner)
{
    const auto log = open_guarded(file, O_WRONLY);
    RETURN_IF_ERROR(check_owner(log, file, owner));
    const auto end = static_cast<off_t>(size);
    bool done = ::ftruncate(log.get(), end) == 0;
    for (std::size_t written = 0; done && written < bytes.size();) {
        const auto count = ::pwrite(
            log.get(),
            bytes.data() + written,
            bytes.size() - written,
            end + static_cast<off_t>(written));
        done = count > 0;
        written += done ? static_cast<std::size_t>(count) : 0;
    }
    done = done && ::fsync(log.get()) == 0;
    return done ? Result<>() : system_error(cat("change the end of \"", file.string(), "\""));
}

Result<>
remove_files_behind(const fs::path& file, const std::string& named_index, const std::string& owner)
{
    const auto base = fs::path(file).replace_extension().string();
    const auto files = files_of(base);
    const auto index = named_index.empty() ? index_of(base) : named_index;
    std::istringstream lines(read_guarded(index));
    std::uintmax_t end = 0;
    for (std::string line; std::getline(lines, line);) {
        end += line.size() + 1;
        if (fs::path(line).filename() == file.filename()) {
            break;
        }
    }
    // The index first: no server starts without a file that the index names.
    RETURN_IF_ERROR(change_end(index, end, {}, owner));
    for (auto one = files.rbegin(); one != files.rend() && *one != file; ++one) {
        RETURN_IF_ERROR(remove_file_of(owner, *one));
    }
    return {};
}

std::vector<std::string> remove_archives_older_than(std::chrono::hours age)
{
    const auto before = read_state_file(model::stored_path("archive-ages"));
    const auto now_ms = uptime_ms();
    const auto passed_ms = model::kept_between(number_of(before, "uptime_ms"), now_ms);
    StateValues ages;
    std::vector<std::string> old;
    std::error_code failed;
    for (fs::directory_iterator entry(model::stored_path("archive"), failed), end;
         !failed && entry != end;
         entry.increment(failed)) {
        const auto name = entry->path().filename().string();
        std::error_code unseen;
        const auto changed = entry->last_write_time(unseen);
        if (!name.starts_with("crash-") && !name.starts_with("tail-")) {
            continue;
        }
        const std::chrono::milliseconds kept(
            before.contains(name) ? number_of(before, name) + passed_ms : 0);
        if (kept > age && !unseen && fs::file_time_type::clock::now() - changed > age) {
            old.push_back(entry->path());
        } else {
            ages[name] = cat(kept.count());
        }
    }
    if (!ages.empty()) {
        ages["uptime_ms"] = cat(now_ms);
    }
    if (ages != before) {
        log::failure(write_state_file(model::stored_path("archive-ages"), ages));
    }
    std::ranges::for_each(old, remove_archive);
    return old;
}

void remove_archive(const fs::path& directory)
{
    std::error_code ignored; // it only takes room
    fs::remove_all(directory, ignored);
}

} // namespace mmm::mysql
