// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/shown_value.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <cstdint>

namespace mmm::model {

std::string shown_value(std::string_view value)
{
    auto text = to_lower(value);
    if (const auto yes = parse_boolean(text)) {
        return *yes ? "1" : "0";
    }
    const auto unit = text.empty() ? std::string::npos : std::string_view("kmg").find(text.back());
    if (unit != std::string::npos) {
        if (const auto number = parse_number<std::uint32_t>(text.substr(0, text.size() - 1))) {
            return cat(std::uint64_t{*number} << (10 * (unit + 1)));
        }
    }
    if (text.contains('.') && text.find_first_not_of("0123456789.") == std::string::npos) {
        text.erase(text.find_last_not_of('0') + 1);
        text.resize(text.size() - (text.ends_with('.') ? 1 : 0));
        text.insert(0, text.starts_with('.') ? "0" : "");
    }
    return text;
}

} // namespace mmm::model
