// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/version_rule.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <iterator>

namespace mmm::model {

CanFollow
can_follow(const std::optional<ServerSeries>& replica, const std::optional<ServerSeries>& source)
{
    if (!replica || !source) {
        return CanFollow::unknown;
    }
    return replica->family == source->family && *replica >= *source ? CanFollow::yes
                                                                    : CanFollow::no;
}

std::string display_name(const ServerSeries& series)
{
    return cat(
        series.family == ServerFamily::mysql ? "MySQL " : "MariaDB ",
        series.major,
        ".",
        series.minor);
}

std::string version_in_banner(std::string_view banner)
{
    const auto words = split(banner);
    const auto mark = std::ranges::find(words, "Ver");
    return std::distance(mark, words.end()) > 1 && series_of_version(*std::next(mark))
               ? *std::next(mark)
               : std::string();
}

} // namespace mmm::model
