// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps statements with a password out of the server's general and slow log.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/server/local_changes.h"

#include <string>

namespace mmm::db {

/// If the server refuses to switch its logs off, the statement still runs, because a failover may
/// depend on it. After a failure they stay off for this session, so that the caller can ask for the
/// error's number.
inline Result<> execute_with_password(Connection& connection, const std::string& statement)
{
    auto is_off = connection.execute(std::string(model::query_logs_off));
    if (!is_off &&
        (is_off.error().code == Errc::timeout || is_off.error().code == Errc::unreachable)) {
        return is_off;
    }
    auto done = connection.execute(statement);
    if (is_off && done) {
        static_cast<void>(connection.execute(std::string(model::query_logs_as_usual)));
    }
    return done;
}

} // namespace mmm::db
