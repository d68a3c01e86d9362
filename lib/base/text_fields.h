// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Values in one line for a node attribute: "move=3;writer=M1". Pure.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm {

struct TextField {
    std::string_view name;
    std::string_view value;
};

/// They point into the text that they were found in.
using Fields = std::vector<TextField>;

/// What has no "=" is left out.
inline Fields fields_in(std::string_view text)
{
    Fields fields;
    while (!text.empty()) {
        const auto part = text.substr(0, text.find(';'));
        text.remove_prefix(std::min(part.size() + 1, text.size()));
        const auto equals = part.find('=');
        if (equals != std::string_view::npos) {
            fields.push_back({part.substr(0, equals), part.substr(equals + 1)});
        }
    }
    return fields;
}

/// Of two with the same name the last one counts.
inline std::optional<std::string_view> find_field(const Fields& fields, std::string_view name)
{
    const auto found = std::ranges::find(fields.rbegin(), fields.rend(), name, &TextField::name);
    return found == fields.rend() ? std::nullopt : std::optional(found->value);
}

/// Empty for a field that is not there.
inline std::string field(const Fields& fields, std::string_view name)
{
    return std::string(find_field(fields, name).value_or(""));
}

} // namespace mmm
