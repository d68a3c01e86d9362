// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a writer had when it became read-only, and what a host had when it left, as the cluster
// stores them. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/gtid/transactions.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

/// Never empty: an attribute that is not set differs from one that says "no transactions".
std::string to_stored_text(const Transactions& transactions);

/// Nothing for an empty text. Errors: malformed_input.
Result<std::optional<Transactions>> parse_stored_transactions(std::string_view text);

/// The GTID set and the time at which a writer was made read-only in an orderly way.
struct Closing {
    Transactions had;
    std::int64_t at_ms = 0; ///< since the epoch

    /// Parses the output of to_text(). Errors: malformed_input.
    static Result<Closing> parse(std::string_view text);
    [[nodiscard]] std::string to_text() const;
};

} // namespace mmm::model
