// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Names one version of one term's record. A cluster property and the notes of each host keep the
// latest mark, so that it shows when the record itself is removed or an older one comes back. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/gtid/transactions.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::model {

struct TermMark {
    std::uint64_t move = 0; ///< 0 if no term is known
    std::uint64_t revision = 0;
    std::string writer = {};
    ServerIdentity identity = {}; ///< of the writer

    [[nodiscard]] bool is_later_than(const TermMark& other) const;

    /// "MOVE/REVISION/WRITER/SERVER_ID/UUID"; empty if no term is known.
    [[nodiscard]] std::string to_text() const;
    /// Errors: malformed_input.
    static Result<TermMark> parse(std::string_view text);

    bool operator==(const TermMark&) const = default;
};

} // namespace mmm::model
