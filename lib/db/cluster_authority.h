// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Verification by the certificates of "mmm_config host". A server gets its certificate at its next
// start, so a cluster has servers with and without one for a while. Each host therefore notes
// which servers have shown one, and from then on accepts nothing less at their addresses.
#pragma once

#include "lib/base/state_file.h"
#include "lib/db/connection.h"
#include "lib/model/stored/stored_state.h"

#include <string>

namespace mmm::db {

/// The server reads this file too, when it replicates.
constexpr const char* trusted_authorities = "/etc/mysql/mmm-ha/ca.pem";

/// With its key. AppArmor and SELinux let a server read below /etc/mysql.
constexpr const char* certificate_path = "/etc/mysql/mmm-ha/server.pem";

/// Returns the endpoint with the strictest TLS that its server is known to have. On a host without
/// trusted_authorities it stays as it is.
inline Endpoint with_cluster_authority(Endpoint endpoint)
{
    if (version_of(trusted_authorities)) {
        const auto note = model::stored_path("verified-R", endpoint.address);
        endpoint.tls = version_of(note) ? Tls::required : Tls::preferred;
        endpoint.tls_ca = trusted_authorities;
    }
    return endpoint;
}

/// Returns the endpoint of with_cluster_authority() with `tls`, and without any verification. One
/// that has the site's own TLS files stays as it is.
inline Endpoint without_cluster_authority(Endpoint endpoint, Tls tls)
{
    if (endpoint.tls_ca == trusted_authorities && endpoint.tls_certificate.empty()) {
        endpoint.tls = tls;
        endpoint.tls_ca.clear();
    }
    return endpoint;
}

} // namespace mmm::db
