// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One thing that an operator is told, with the next step. Pure.
#pragma once

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/model/server/advice.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace mmm::model {

struct Remark : Advice {
    Remark() = default;

    Remark(
        std::string about,
        std::string why,
        NextStep step = {},
        std::vector<std::string> causes = {})
        : Advice{std::move(why), std::move(step)}
        , subject(std::move(about))
        , because(std::move(causes))
    {
    }

    std::string subject; ///< "cluster", "writer", "failover", "readers", "backup", or a host
    /// Hosts, and codes of findings. If one of these has a problem, this remark only follows from
    /// it.
    std::vector<std::string> because;

    bool operator==(const Remark&) const = default;
};

/// "M2: node is in standby. Next: pcs node unstandby M2"
inline std::string to_text(const Remark& remark)
{
    return cat(
        remark.subject,
        ": ",
        remark.cause,
        remark.next.empty() ? "" : ". Next: ",
        remark.next.text());
}

inline Json remark_json(const Remark& remark)
{
    return Json::object(
        {{"subject", remark.subject},
         {"cause", remark.cause},
         {"next", Json::text_or_null(remark.next.text())}});
}

/// Makes text of seconds since the epoch.
using LocalTime = std::string (*)(std::int64_t seconds);

} // namespace mmm::model
