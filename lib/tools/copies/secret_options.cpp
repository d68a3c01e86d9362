// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/secret_options.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"

#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

namespace mmm::copies {

namespace {

/// As MySQL's option files want it.
std::string option_value(std::string_view text)
{
    std::string out = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') {
            out += '\\';
        }
        out += c;
    }
    return out + "\"";
}

} // namespace

std::string
secret_options(const std::string& included, const std::string& group, const db::Account& account)
{
    return cat(
        included.empty() ? "" : cat("!include ", included, "\n"),
        "[",
        group,
        "]\nuser=",
        option_value(account.user),
        "\npassword=",
        option_value(account.password),
        "\n");
}

Result<Fd> secret_file(const std::string& text)
{
    Fd file(::memfd_create("mmm-options", MFD_CLOEXEC));
    // Such a file begins writable for all, and the tools ignore an option file that is.
    if (!file.valid() || ::fchmod(file.get(), S_IRUSR | S_IWUSR) != 0 ||
        ::write(file.get(), text.data(), text.size()) != static_cast<ssize_t>(text.size()) ||
        ::lseek(file.get(), 0, SEEK_SET) != 0) {
        return system_error("pass the user name and password to the tool");
    }
    return file;
}

} // namespace mmm::copies
