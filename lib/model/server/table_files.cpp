// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/table_files.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"

#include <algorithm>
#include <cctype>

namespace mmm::model {

namespace {

std::optional<std::string> spelled_as_file(std::string_view name)
{
    constexpr unsigned char last_of_ascii = 127;
    std::string file;
    for (const char letter : name) {
        const auto code = static_cast<unsigned char>(letter);
        if (code > last_of_ascii) {
            return std::nullopt;
        }
        file += std::isalnum(code) != 0 || letter == '_' ? cat(letter) : formatted("@{:04x}", code);
    }
    return file;
}

/// The server appends this to names that are devices on Windows, such as "aux".
std::string_view without_device_mark(std::string_view name)
{
    constexpr std::string_view mark = "@@@";
    return name.ends_with(mark) ? name.substr(0, name.size() - mark.size()) : name;
}

} // namespace

std::string table_file_of(std::string_view directory, std::string_view stem)
{
    return cat(
        without_device_mark(directory), ".", without_device_mark(stem.substr(0, stem.find('#'))));
}

std::optional<std::string> table_file_named(std::string_view schema, std::string_view table)
{
    const auto directory = spelled_as_file(schema);
    const auto stem = spelled_as_file(table);
    return directory && stem ? std::optional(cat(*directory, ".", *stem)) : std::nullopt;
}

bool may_have_table(const TableFileNames& files, std::string_view schema, std::string_view table)
{
    const auto file = table_file_named(schema, table);
    return file ? files.contains(*file) : std::ranges::any_of(files, [](const std::string& each) {
        return each.contains('@');
    });
}

} // namespace mmm::model
