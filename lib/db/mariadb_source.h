// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a MariaDB replica connects to its source over TLS.
#pragma once

#include "lib/db/server.h"

#include <string>
#include <string_view>

namespace mmm::db {

/// Returns the TLS options of CHANGE MASTER. The arguments are the servers' version strings;
/// `source` is empty if unknown. TLS is used whenever the source has it, because a source that
/// requires TLS refuses the login otherwise. From 11.4 on a replica verifies the source, by its
/// certificate or, if that is self-generated, by the account's password. An older source cannot be
/// verified by password, nor can a source without TLS. Pure.
std::string tls_options(std::string_view replica, std::string_view source);

/// Returns the source's version. Asks only if the replica's version makes it matter. Empty if the
/// source is not asked or does not answer.
std::string version_of_source(std::string_view replica, const Source& source);

} // namespace mmm::db
