// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MySQL's CLONE (8.0.17 and later): a server fetches the data of another one, over the network,
// into a directory. It is a scratch server, so that the host's own data stays as it is.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"

#include <cstdint>
#include <functional>
#include <string>

namespace mmm::copies {

/// The server that gives its data. The account is the agent's.
struct CloneDonor {
    std::string host; ///< its name, for messages
    std::string address;
    unsigned port = 3306;
    db::Account account;
    std::uint64_t limit_rate = 0; ///< bytes a second; 0: as fast as it goes
    /// For logins over TLS. CLONE verifies the server with its tls_ca too, unless that is empty.
    db::Endpoint endpoint = {};
};

/// Whether the local server can give its data: it has the plugin, and the account the privilege.
/// Errors: missing_software or access_denied, with the statement that an operator has to type.
Result<> check_clone_donor(const LocalServer& server, Deadline deadline);

/// Called several times a second with the bytes that are here, and those that are expected.
using CloneProgress = std::function<void(std::uint64_t done, std::uint64_t expected)>;

/// Fetches the donor's data into a directory that is not there yet. Returns when all is there; a
/// server recovers it at its first start. Errors: tool_failed with what the server said.
Result<> fetch_clone(
    const LocalServer& server,
    const CloneDonor& donor,
    const std::string& directory,
    const CloneProgress& progress,
    const Stopped& stopped);

/// The local server writes a copy of its own data into a directory that is not there yet.
Result<>
clone_locally(const LocalServer& server, const std::string& directory, const Stopped& stopped);

} // namespace mmm::copies
