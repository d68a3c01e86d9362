// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host tests the logins that a failover would need. This file decides what a failure means. Pure.
#pragma once

#include "lib/model/host/doubts.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

enum class LoginFailure : std::uint8_t {
    unanswered_once, ///< may only mean that the host is going down right now
    unanswered,
    refused,
    /// A wrong password, or a failed TLS handshake. Servers count these, and then lock the account
    /// or block the host.
    counted,
    no_source ///< the login works, but the host's binary log would not serve this replica
};

struct FailedLogin {
    std::string host;
    std::string user;
    LoginFailure failure = LoginFailure::refused;
    std::string error;
    /// When this host's files and the other host's accounts last changed, as of the login attempt.
    std::string changes;

    bool operator==(const FailedLogin&) const = default;
};

/// Classifies a failure by the error number of the server or the client library. `before` is the
/// failure of the previous attempt.
LoginFailure failure_of_login(unsigned error_number, const FailedLogin* before);

/// A login that failed as `counted` is not tried again until something has changed.
bool may_try_again(const FailedLogin& before, std::string_view changes);

/// `credentials` is the file with this host's passwords.
std::vector<Doubt>
doubts_of_logins(const std::vector<FailedLogin>& failed, std::string_view credentials);

std::string encode_logins(const std::vector<FailedLogin>& failed);

std::vector<FailedLogin> parse_logins(std::string_view text);

} // namespace mmm::model
