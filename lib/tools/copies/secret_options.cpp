// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/secret_options.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/model/server/server_options.h"
#include "lib/tools/copies/file_moves.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>

namespace mmm::copies {

namespace {

std::vector<std::string> files_included_by(std::string_view line)
{
    auto [files, directories] = model::includes_in(line);
    for (const auto& directory : directories) {
        for (const auto& name : names_in(directory).value_or({})) {
            if (name.ends_with(".cnf")) {
                files.push_back(cat(directory, "/", name));
            }
        }
    }
    return files;
}

/// Like the servers, passes over a file that is missing or that everybody may write. A file of
/// another account is left for the tool to include, because it could name any file of root.
std::string flattened_options(const std::string& path, int depth)
{
    constexpr int deepest = 10;
    const auto file = open_guarded(path, O_RDONLY);

    struct stat status{};

    if (depth > deepest || ::fstat(file.get(), &status) != 0 || (status.st_mode & S_IWOTH) != 0) {
        return {};
    }
    if (status.st_uid != 0) {
        return cat("!include ", path, "\n");
    }
    std::string text;
    std::string group;
    for (const auto& whole : split(read_whole_file(cat("/proc/self/fd/", file.get())), "\n")) {
        const auto line = trim(whole);
        if (line.starts_with('!')) {
            for (const auto& included : files_included_by(line)) {
                text += flattened_options(included, depth + 1);
            }
            text += cat(group, "\n");
        } else if (!line.starts_with("password") && !line.starts_with('#')) {
            group = line.starts_with('[') ? std::string(line) : group;
            text += cat(line, "\n");
        }
    }
    return text;
}

} // namespace

std::string option_value(std::string_view text)
{
    std::string out = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\' || c == '\n') {
            out += '\\';
        }
        out += c == '\n' ? 'n' : c;
    }
    return out + "\"";
}

std::string secret_options(const std::string& group, const db::Account& account)
{
    return cat(
        "[",
        group,
        "]\nuser=",
        option_value(account.user),
        "\npassword=",
        option_value(account.password),
        "\n");
}

Result<std::string> settings_for_tool(const std::string& path)
{
    if (!open_guarded(path, O_RDONLY).valid()) {
        return system_error(cat("read \"", path, "\""));
    }
    return flattened_options(path, 0);
}

Result<Fd> secret_file(const std::string& text, const std::string& socket)
{
    auto name = socket + ".options-XXXXXX";
    Fd file(::mkostemp(name.data(), O_CLOEXEC));
    if (!file.valid() || ::unlink(name.c_str()) != 0 ||
        ::write(file.get(), text.data(), text.size()) != static_cast<ssize_t>(text.size()) ||
        ::lseek(file.get(), 0, SEEK_SET) != 0) {
        return system_error("pass the user name and password to the tool");
    }
    return file;
}

} // namespace mmm::copies
