// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/term_mark.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

namespace mmm::model {

bool TermMark::is_later_than(const TermMark& other) const
{
    return move > other.move ||
           (move == other.move && writer == other.writer && revision > other.revision);
}

std::string TermMark::to_text() const
{
    return move == 0
               ? ""
               : cat(move, "/", revision, "/", writer, "/", identity.server_id, "/", identity.uuid);
}

Result<TermMark> TermMark::parse(std::string_view text)
{
    auto parts = split(text, "/");
    parts.resize(5);
    const auto number = parse_number<std::uint64_t>(parts[0]);
    const auto version = parse_number<std::uint64_t>(parts[1]);
    const auto id = parse_number<std::uint32_t>(parts[3]);
    if (number && version && id) {
        return TermMark{*number, *version, parts[2], {*id, parts[4]}};
    }
    return Error{Errc::malformed_input, cat("\"", text, "\" does not name a writer change")};
}

} // namespace mmm::model
