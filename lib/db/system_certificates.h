// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes TLS logins cheap for a process that repeats them.
#pragma once

#include <cstdlib>
#include <string_view>

namespace mmm::db {

/// For each TLS login without a CA file, MariaDB's library parses all of the system's certificates,
/// although it verifies nothing with them. With OpenSSL 3.0 that takes 50 ms of a processor. The
/// library has no option against it, so this changes the environment. Call it while the process has
/// one thread, and keep without_system_certificates from the user's programs that it starts.
inline void skip_system_certificates()
{
    ::setenv("SSL_CERT_FILE", "/dev/null", 1);
}

/// That entry of the environment.
constexpr std::string_view without_system_certificates = "SSL_CERT_FILE=/dev/null";

} // namespace mmm::db
