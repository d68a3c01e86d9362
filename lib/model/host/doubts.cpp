// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/doubts.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

namespace mmm::model {

std::string encode_doubts(const std::vector<Doubt>& doubts)
{
    std::vector<std::string> parts;
    parts.reserve(doubts.size());
    for (const auto& doubt : doubts) {
        parts.push_back(cat(doubt.is_gap ? "gap=" : "risk=", encode_field(doubt.text)));
    }
    return join(parts, ";");
}

std::vector<Doubt> parse_doubts(std::string_view text)
{
    std::vector<Doubt> doubts;
    for (const auto& [kind, value] : fields_in(text)) {
        doubts.push_back({decode_field(value), kind == "gap"});
    }
    return doubts;
}

} // namespace mmm::model
