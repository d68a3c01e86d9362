// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the error number of a server, or of its client library, says about a failed login or a
// refused write. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::model {

enum class ErrorCause : std::uint8_t {
    unknown,
    // The way to the server:
    no_connection,
    no_answer,
    tls,
    // The account, or the host that it comes from:
    password,
    account_state,
    account_limit,
    privilege,
    login_method,
    blocked_host,
    // The server, for all its clients:
    connection_limit,
    threads,
    memory,
    init_connect,
    offline_mode,
    read_only,
};

ErrorCause cause_of_error(unsigned number);

/// True if the server refuses this account or this host, and may let others in.
bool is_of_account(ErrorCause cause);

/// True if the cause lies in the server, so that its other clients have the same trouble.
bool is_of_server(ErrorCause cause);

/// What the operator can do about this error of the server on `host`. `file` has the password that
/// was used. For an unknown number this makes no guess.
std::string step_for_error(
    unsigned number, std::string_view host, std::string_view file = "the credentials file");

} // namespace mmm::model
