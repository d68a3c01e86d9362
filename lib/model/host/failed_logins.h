// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When a refused login may be tried again, and what a failed one means for a failover. Pure.
#pragma once

#include "lib/model/host/doubts.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

struct RefusedLogin {
    Error error;
    /// When this host's files and the server's accounts had last changed.
    std::string changes = {};
    std::int64_t at_ms = 0; ///< of uptime
    int count = 0;          ///< of refusals in a row
};

/// False for an error that no server holds against the account or the host.
bool is_refusal_of_login(const Error& error);

/// Servers count wrong passwords and failed TLS handshakes, and then lock the account or block the
/// host. Such a login waits for a change. If the server's changes cannot be seen, it becomes rarer.
bool may_try_again(
    const RefusedLogin& last, std::string_view changes, bool sees_changes, std::int64_t now_ms);

/// `credentials` is the file with this host's passwords.
Doubt doubt_of_login(
    const std::string& host,
    std::string_view user,
    const Error& error,
    std::string_view credentials);

/// The login works, but the host's binary log would not serve this replica.
Doubt doubt_of_source(const std::string& host, const Error& error);

} // namespace mmm::model
