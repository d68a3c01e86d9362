// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/dump_filter.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <utility>

namespace mmm::site {

namespace {

constexpr std::string_view place_mark = "-- CHANGE ";
constexpr std::string_view gtid_mark = "SET @@GLOBAL.GTID_PURGED=";

bool may_begin_with(std::string_view line, std::string_view mark)
{
    return line.starts_with(mark) || mark.starts_with(line);
}

/// What stands between the last two quotes.
std::string last_quoted(std::string_view text)
{
    const auto end = text.rfind('\'');
    const auto begin = end == std::string_view::npos || end == 0 ? std::string_view::npos
                                                                 : text.rfind('\'', end - 1);
    return begin == std::string_view::npos ? std::string()
                                           : std::string(text.substr(begin + 1, end - begin - 1));
}

} // namespace

bool DumpFilter::take_position()
{
    if (held_.starts_with(gtid_mark)) {
        gtids_ = join(split(last_quoted(held_)), "");
        return true;
    }
    constexpr std::string_view position = "_LOG_POS=";
    const auto at = held_.find(position);
    if (!held_.starts_with(place_mark) || at == std::string::npos) {
        return false;
    }
    const auto number = trim(std::string_view(held_).substr(at + position.size()), "; \r\n");
    place_ = {last_quoted(held_), parse_number<std::uint64_t>(number).value_or(0)};
    return true;
}

std::string DumpFilter::pass(std::string_view piece)
{
    std::string out;
    while (!piece.empty()) {
        const auto part = piece.substr(0, std::min(piece.find('\n'), piece.size() - 1) + 1);
        piece.remove_prefix(part.size());
        const bool ends_line = part.ends_with('\n');
        if (is_passing_line_) {
            out += part;
            is_passing_line_ = !ends_line;
            continue;
        }
        held_ += part;
        // Only the first of each: the text of a stored routine may look the same.
        const bool is_gtids = !gtids_ && may_begin_with(held_, gtid_mark);
        const bool is_place = !place_.known() && may_begin_with(held_, place_mark);
        if ((is_gtids && !held_.ends_with(";\n")) || (is_place && !ends_line)) {
            continue;
        }
        if (!(is_gtids || is_place) || !take_position()) {
            out += held_;
            is_passing_line_ = !ends_line;
        }
        held_.clear();
    }
    return out;
}

std::string DumpFilter::finish()
{
    return std::exchange(held_, {});
}

} // namespace mmm::site
