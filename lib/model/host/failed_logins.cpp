// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/failed_logins.h"

#include "lib/base/cat.h"
#include "lib/model/server/error_causes.h"

#include <algorithm>

namespace mmm::model {

namespace {

bool is_counted(const Error& error)
{
    const auto cause = cause_of_error(error.number);
    return cause == ErrorCause::password || cause == ErrorCause::tls;
}

} // namespace

bool is_refusal_of_login(const Error& error)
{
    return is_counted(error) || is_of_account(cause_of_error(error.number));
}

bool may_try_again(
    const RefusedLogin& last, std::string_view changes, bool sees_changes, std::int64_t now_ms)
{
    constexpr std::int64_t first_pause_ms = 5000;
    constexpr int most_doublings = 7; // to about ten minutes
    if (last.changes != changes) {
        return true;
    }
    const auto doublings =
        is_counted(last.error) ? std::clamp(last.count - 1, 0, most_doublings) : 1;
    // A handshake can also fail because the connection broke.
    const bool is_certain = cause_of_error(last.error.number) == ErrorCause::password ||
                            (is_counted(last.error) && last.count > 1);
    return !(is_certain && sees_changes) && now_ms - last.at_ms >= first_pause_ms << doublings;
}

Doubt doubt_of_login(
    const std::string& host,
    std::string_view user,
    const Error& error,
    std::string_view credentials)
{
    return {
        Trouble::login,
        cat("a failover needs a new login to ",
            host,
            " as ",
            user,
            ", and that login fails (",
            error.message,
            ")"),
        cat(step_for_error(error.number, host, credentials),
            is_counted(error)
                ? cat("; the login is tried again after a change, or after: touch ", credentials)
                : ""),
        host,
        error.number};
}

Doubt doubt_of_source(const std::string& host, const Error& error)
{
    return {
        Trouble::login,
        cat("after a failover this host could not replicate from ", host, " (", error.message, ")"),
        cat("let this host catch up; if a file is missing or damaged, on ",
            host,
            ": FLUSH LOCAL BINARY LOGS"),
        host};
}

} // namespace mmm::model
