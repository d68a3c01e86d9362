// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/outside_source.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::model {

std::string OutsideSource::name() const
{
    return !host.contains(':') ? cat(host, ":", port) : cat("[", host, "]:", port);
}

Result<OutsideSource> parse_outside_source(std::string_view text, unsigned usual_port)
{
    constexpr unsigned highest_port = 65535;
    constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyz0123456789.-_:";
    const auto whole = to_lower(trim(text));
    std::string_view host = whole;
    std::optional<unsigned> port = usual_port;
    const auto colon = host.rfind(':');
    if (colon != std::string_view::npos &&
        (std::ranges::count(host, ':') == 1 || host.substr(0, colon).ends_with(']'))) {
        port = parse_number<unsigned>(host.substr(colon + 1));
        host = host.substr(0, colon);
    }
    if (host.starts_with('[') && host.ends_with(']')) {
        host = host.substr(1, host.size() - 2);
    }
    if (host.empty() || host.starts_with('-') ||
        host.find_first_not_of(letters) != std::string_view::npos || port.value_or(0) == 0 ||
        *port > highest_port) {
        return Error{
            Errc::bad_parameter,
            "write it like 192.168.0.70, db.example.com:3307 or [fd00::46]:3306"};
    }
    return OutsideSource{std::string(host), *port};
}

std::string site_ticket(std::string_view resource)
{
    return cat("mmm-", resource);
}

} // namespace mmm::model
