// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When the passwords and certificates that the cluster needs expire. Pure.
#pragma once

#include "lib/model/host/doubts.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct Expiry {
    bool is_password = false; ///< else a certificate
    /// For a password, the account: "mmm_agent@localhost". For a certificate, "server" or its file.
    std::string name;
    std::int64_t at = 0; ///< seconds since the epoch; 0 for a password that was expired by hand

    bool operator==(const Expiry&) const = default;
};

/// One line for the attribute "expires".
std::string encode_expiries(const std::vector<Expiry>& expiries);

std::vector<Expiry> parse_expiries(std::string_view text);

/// Converts "Dec 29 09:00:00 2036 GMT", as OpenSSL and servers print it, to seconds since the
/// epoch.
std::optional<std::int64_t> parse_certificate_time(std::string_view text);

/// Returns a warning for each entry that has expired, or expires within 14 days. `now` is in
/// seconds since the epoch.
std::vector<Doubt> doubts_of_expiries(const std::vector<Expiry>& expiries, std::int64_t now);

} // namespace mmm::model
