// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// All logins of this host's programs to the cluster's servers pass here. Routine work does not
// repeat a refused login (model::may_try_again()), but gets its error again. An action of Pacemaker
// and an operator's order always try, and their success ends the wait.
#pragma once

#include "lib/db/connection.h"
#include "lib/node/settings.h"

#include <string>

namespace mmm::mysql {

struct Login {
    std::string host; ///< empty for a floating address
    db::Endpoint endpoint;
    db::Account account;
    std::string file = {}; ///< that has the password, unless the account is one of the cluster's
};

/// Errors: those of db::Connection::open().
Result<db::Connection> try_login(const Settings& settings, const Login& login, Deadline deadline);

/// With the agent's account to a host or an external source, or to the local server if `host` is
/// empty.
Result<db::Connection> log_in(const Settings& settings, const std::string& host, Deadline deadline);

/// Returns the endpoint of a host's server, or of an external source.
Result<db::Endpoint> endpoint_of(const Settings& settings, const std::string& host);

} // namespace mmm::mysql
