// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/credentials_file.h"

#include "lib/base/cat.h"
#include "lib/base/replace_file.h"

#include <string_view>

namespace mmm::config_tool {

namespace {

/// In quotes, so that blanks and # stay what they are.
std::string in_quotes(std::string_view value)
{
    std::string text = "\"";
    for (const char c : value) {
        if (c == '"' || c == '\\') {
            text += '\\';
        }
        text += c;
    }
    return text + "\"";
}

} // namespace

std::string credentials_text(const std::vector<model::MmmAccount>& accounts)
{
    std::string text;
    for (const auto& account : accounts) {
        text +=
            cat(text.empty() ? "" : "\n",
                "[",
                account.user,
                "]\npassword = ",
                in_quotes(account.password),
                "\n");
    }
    return text;
}

Result<> write_credentials(const std::string& path, const std::string& text)
{
    make_directory_of(path);
    return replace_file(path, text, for_owner_only, Lasting::durable);
}

} // namespace mmm::config_tool
