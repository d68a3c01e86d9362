// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/store.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"
#include "lib/base/random_word.h"
#include "lib/base/text.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/steps.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <utility>

namespace mmm::copies {

namespace {

constexpr std::string_view placeholder = "{}";

Command command_for(Command command, const std::string& path)
{
    for (auto& word : command) {
        for (auto at = word.find(placeholder); at != std::string::npos;
             at = word.find(placeholder, at + path.size())) {
            word.replace(at, placeholder.size(), path);
        }
    }
    return command;
}

FileWork gather_into(std::string& text, const Stopped& stopped)
{
    return [&text, &stopped](int file) {
        constexpr std::size_t largest = 64U << 20U;
        return read_to_end(file, stopped, [&](std::string_view bytes) {
            text += bytes;
            return text.size() <= largest
                       ? Result<>()
                       : Error{Errc::malformed_input, "the file is much too large"};
        });
    };
}

Result<> put_into_directory(const std::string& top, const std::string& path, const FileWork& work)
{
    std::error_code failed;
    std::filesystem::create_directories(top, failed);
    const auto folder = std::filesystem::path(path).parent_path().string();
    auto made =
        failed ? system_error(cat("make the directory \"", top, "\""), failed.value()) : Result<>();
    auto inner = top;
    for (const auto& name : split(folder, "/")) {
        const auto outer = std::exchange(inner, cat(inner, "/", name));
        if (made && !is_there(inner)) {
            made = run_steps(
                {[&] { return make_directory(inner); }, [&] { return sync_file(outer); }});
        }
    }
    RETURN_IF_ERROR(made);
    const auto whole = cat(top, "/", path);
    const auto part = cat(whole, ".", random_word(8), ".part");
    const auto entry = entry_at(part);
    const Fd file(
        ::openat(
            entry.directory.get(),
            entry.name.c_str(),
            O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
            0600));
    if (!file.valid()) {
        return system_error(cat("write \"", whole, "\""));
    }
    auto done = run_steps(
        {[&] { return work(file.get()); },
         [&] {
             return ::fsync(file.get()) == 0 ? Result<>()
                                             : system_error(cat("write \"", whole, "\""));
         },
         [&] { return rename_file(part, whole); },
         [&] { return sync_file(inner); }});
    if (!done) {
        static_cast<void>(remove_tree(part));
    }
    return done;
}

} // namespace

Store::Store(BackupSettings settings, Stopped stopped)
    : settings_(std::move(settings))
    , stopped_(std::move(stopped))
{
}

std::string Store::where(const std::string& path) const
{
    // The commands themselves may have a secret in them.
    if (!is_directory()) {
        return path.empty() ? "the store" : cat(path, " in the store");
    }
    return path.empty() ? settings_.directory : cat(settings_.directory, "/", path);
}

Result<> Store::put(const std::string& path, const FileWork& work) const
{
    return is_directory()
               ? put_into_directory(settings_.directory, path, work)
               : write_through({.argv = command_for(settings_.put, path)}, stopped_, work);
}

Result<> Store::get(const std::string& path, const FileWork& work) const
{
    if (!is_directory()) {
        return read_through({.argv = command_for(settings_.get, path)}, stopped_, work);
    }
    const auto file = open_guarded(where(path), O_RDONLY);
    return file.valid() ? work(file.get()) : system_error(cat("read \"", where(path), "\""));
}

Result<std::vector<std::string>> Store::list(const std::string& folder) const
{
    if (is_directory()) {
        return names_in(where(folder));
    }
    std::string text;
    RETURN_IF_ERROR(read_through(
        {.argv = command_for(settings_.list, folder.empty() ? folder : cat(folder, "/"))},
        stopped_,
        gather_into(text, stopped_)));
    std::vector<std::string> names;
    for (const auto& line : split(text, "\r\n")) {
        // Some programs print whole paths, or sizes and times in front. Our names have no blank.
        if (const auto words = split(line, "/ \t"); !words.empty()) {
            names.push_back(words.back());
        }
    }
    std::ranges::sort(names);
    return names;
}

Result<bool> Store::has(const std::string& path) const
{
    if (is_directory()) {
        const bool found = ::access(where(path).c_str(), F_OK) == 0;
        return found || errno == ENOENT || errno == ENOTDIR
                   ? Result<bool>(found)
                   : system_error(cat("look for \"", where(path), "\""));
    }
    // From the top: a command may fail for a folder that is not there.
    std::string folder;
    for (const auto& name : split(path, "/")) {
        const auto names = list(folder);
        if (!names || !contains(*names, name)) {
            RETURN_IF_ERROR(names);
            return false;
        }
        folder += cat(folder.empty() ? "" : "/", name);
    }
    return true;
}

Result<> Store::remove(const std::string& path) const
{
    return is_directory() ? remove_tree(where(path))
                          : run_to_end({.argv = command_for(settings_.remove, path)}, stopped_);
}

Result<> Store::remove_folder(const std::string& folder, std::string_view last) const
{
    auto names = list(folder);
    RETURN_IF_ERROR(names);
    std::stable_partition(
        names->begin(), names->end(), [&](const std::string& name) { return name != last; });
    const auto removed = for_each_step(
        *names, [&](const std::string& name) { return remove(cat(folder, "/", name)); });
    return removed && is_directory() ? remove(folder) : removed;
}

Result<std::optional<std::string>> Store::read_text(const std::string& path) const
{
    std::string text;
    const auto got = get(path, gather_into(text, stopped_));
    if (got && !text.empty()) {
        return std::optional(std::move(text));
    }
    // Some commands print nothing for a file that is not there, and call that a success.
    const auto there = has(path);
    RETURN_IF_ERROR(there);
    if (!*there) {
        return std::optional<std::string>();
    }
    text.clear(); // another host may have written the file only just now
    RETURN_IF_ERROR(get(path, gather_into(text, stopped_)));
    return std::optional(std::move(text));
}

Result<> Store::write_text(const std::string& path, std::string_view text) const
{
    return put(path, [&](int file) { return write_all(file, text); });
}

} // namespace mmm::copies
