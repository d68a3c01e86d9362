// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/filters.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::model {

std::string filter_of_data(std::string_view name, std::string_view value)
{
    if (value.empty()) {
        return {};
    }
    const auto is_servers_own = [](const std::string& entry) {
        const auto schema = trim(std::string_view(entry).substr(0, entry.find('.')));
        return schema == "mysql" || schema == "sys" || schema == "information_schema" ||
               schema == "performance_schema";
    };
    const bool is_harmless =
        name.contains("_ignore_") && std::ranges::all_of(split(value, ","), is_servers_own);
    return is_harmless ? std::string() : cat(name, "=", value);
}

std::string skipping_of_rows(std::string_view name, std::string_view value)
{
    // A schema, table, column, index or account is there already, or is gone already.
    const std::vector<std::string> harmless{
        "off",
        "strict",
        "replicate",
        "1007",
        "1008",
        "1050",
        "1051",
        "1060",
        "1061",
        "1068",
        "1091",
        "1396"};
    const bool keeps_rows =
        std::ranges::all_of(split(to_lower(value), ", "), [&](const std::string& word) {
            return contains(harmless, word);
        });
    return keeps_rows ? std::string() : cat(name, "=", value);
}

} // namespace mmm::model
