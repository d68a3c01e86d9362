// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/config/option_file.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/private_memory.h"
#include "lib/base/saved_text.h"
#include "lib/base/text.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>

namespace mmm::config {

namespace {

constexpr std::size_t option_file_limit = 64U << 10U;

/// What the servers' own programs take for blanks: by Latin-1, whatever the file is written in.
constexpr std::string_view option_blanks = " \t\r\n\v\f\xA0";

/// A backslash and what may follow it, as MySQL's own programs read them; before any other
/// character the backslash stands for itself.
std::string unescaped(std::string_view value)
{
    constexpr std::string_view letters = "bntrs\\\"'";
    constexpr std::string_view meanings = "\b\n\t\r \\\"'";
    std::string text;
    for (std::size_t i = 0; i < value.size(); ++i) {
        const auto letter = value[i] == '\\' && i + 1 < value.size() ? letters.find(value[i + 1])
                                                                     : std::string_view::npos;
        if (letter == std::string_view::npos) {
            text += value[i];
        } else {
            text += meanings[letter];
            ++i;
        }
    }
    return text;
}

/// The line up to its comment. A quote anywhere in the line begins what a # is a part of.
std::string_view without_comment(std::string_view line)
{
    char quote = '\0';
    bool escaped = false;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const char c = line[i];
        if ((c == '"' || c == '\'') && !escaped) {
            quote = quote == '\0' ? c : (quote == c ? '\0' : quote);
        }
        if (quote == '\0' && c == '#') {
            return line.substr(0, i);
        }
        escaped = quote != '\0' && c == '\\' && !escaped;
    }
    return line;
}

/// The value without the blanks and the quotes around it; quotes within it stay.
std::string plain_value(std::string_view value)
{
    value = trim(value, option_blanks);
    if (value.size() >= 2 && (value.front() == '"' || value.front() == '\'') &&
        value.back() == value.front()) {
        value = value.substr(1, value.size() - 2);
    }
    return unescaped(value);
}

Result<std::string> read_whole(const Fd& file)
{
    std::string text;
    std::array<char, 4096> buffer{};
    for (;;) {
        const ssize_t got = ::read(file.get(), buffer.data(), buffer.size());
        if (got < 0) {
            return system_error("read it");
        }
        if (got == 0) {
            return text;
        }
        text.append(buffer.data(), static_cast<std::size_t>(got));
        if (text.size() > option_file_limit) {
            return Error{Errc::malformed_input, "it is too large for an option file"};
        }
    }
}

} // namespace

Result<OptionGroups> parse_option_file(std::string_view saved)
{
    const auto plain = plain_text(saved);
    RETURN_IF_ERROR(plain);
    std::string_view text = *plain;
    OptionGroups groups;
    OptionGroup* current = nullptr;
    int number = 0;
    while (!text.empty()) {
        const auto end = std::min(text.find('\n'), text.size());
        const auto whole = trim(text.substr(0, end), option_blanks);
        text.remove_prefix(std::min(end + 1, text.size()));
        ++number;
        if (whole.empty() || whole.front() == '#' || whole.front() == ';') {
            continue;
        }
        if (whole.front() == '!') {
            return Error{
                Errc::malformed_input,
                cat("line ",
                    number,
                    ": !include and !includedir are not supported; write the accounts into this "
                    "file")};
        }
        const auto line = whole.front() == '[' ? whole : without_comment(whole);
        if (line.front() == '[') {
            const auto close = line.find(']');
            if (close == std::string_view::npos) {
                return Error{Errc::malformed_input, cat("line ", number, ": \"]\" is missing")};
            }
            current = &groups[std::string(trim(line.substr(1, close - 1), option_blanks))];
            continue;
        }
        if (current == nullptr) {
            return Error{
                Errc::malformed_input,
                cat("line ", number, ": the option is not under a [group] header")};
        }
        const auto equals = line.find('=');
        const auto name = std::string(trim(line.substr(0, equals), option_blanks));
        if (name.empty()) {
            return Error{Errc::malformed_input, cat("line ", number, ": no name before \"=\"")};
        }
        (*current)[name] =
            equals == std::string_view::npos ? "" : plain_value(line.substr(equals + 1));
    }
    return groups;
}

Result<OptionGroups> read_secret_option_file(const std::string& path, SecretFor readers)
{
    const auto unusable = [&](std::string_view why) {
        return Error{Errc::bad_on_this_host, cat("could not use \"", path, "\": ", why)};
    };
    const Fd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));

    struct stat status{};

    if (!file.valid() || ::fstat(file.get(), &status) != 0) {
        return unusable(errno_text(errno));
    }
    if (!S_ISREG(status.st_mode)) {
        return unusable("it is not a regular file");
    }
    const bool for_group = readers == SecretFor::group;
    const mode_t forbidden = for_group ? S_IWGRP | S_IXGRP | S_IRWXO : S_IRWXG | S_IRWXO;
    if ((status.st_mode & forbidden) != 0) {
        return unusable(
            for_group ? "it holds passwords and its permissions are too open; chmod 640 it"
                      : "it holds passwords and users other than its owner have access to it; "
                        "chmod 600 it");
    }
    if (status.st_uid != 0 && status.st_uid != ::geteuid()) {
        return unusable("it holds passwords and belongs to somebody else; chown it to root");
    }
    leave_no_core();
    auto text = read_whole(file);
    if (!text) {
        return unusable(text.error().message);
    }
    auto groups = parse_option_file(*text);
    if (!groups) {
        return unusable(groups.error().message);
    }
    return groups;
}

} // namespace mmm::config
