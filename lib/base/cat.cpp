// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"

namespace mmm {

std::string TextPart::concatenate(std::initializer_list<TextPart> parts)
{
    std::size_t size = 0;
    for (const auto& part : parts) {
        size += part.text_.size();
    }
    std::string out;
    out.reserve(size);
    for (const auto& part : parts) {
        switch (part.kind_) {
        case Kind::text:
            out += part.text_;
            break;
        case Kind::signed_number:
            out += std::to_string(static_cast<std::int64_t>(part.number_));
            break;
        case Kind::unsigned_number:
            out += std::to_string(part.number_);
            break;
        }
    }
    return out;
}

} // namespace mmm
