// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether those who log in to the writer could log in to the next one in the same way. Pure.
#pragma once

#include "lib/model/host/doubts.h"

#include <string>
#include <vector>

namespace mmm::model {

struct OpenAccount {
    std::string user;
    std::string host;
    /// Without TLS, its clients encrypt the password with the server's RSA key.
    bool may_use_key = false;
};

/// How clients get into one server.
struct WaysIn {
    std::vector<OpenAccount> accounts;  ///< all that are not locked
    std::vector<std::string> connected; ///< the users that have a session
    std::string public_key;             ///< empty if the server has none
};

struct LoginsToKeep {
    std::string writer_name;
    std::string candidate_name;
    WaysIn writer;
    WaysIn candidate;
    std::vector<std::string> own_users = {}; ///< the cluster's, whose logins are tried
    std::string applications_key = {};       ///< as client.cnf names it; empty for none
};

/// The candidate's doubts. A server cannot see whether a client has a copy of its key, or asks for
/// it. So keys that differ are only a remark, unless the application's key is known.
std::vector<Doubt> doubts_of_ways_in(const LoginsToKeep& seen);

} // namespace mmm::model
