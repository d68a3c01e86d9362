// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The certificate that "mmm_config host" gives a server, and the authorities that the host trusts.
#pragma once

#include "lib/model/server/privileges.h"
#include "lib/model/server/waiting_settings.h"
#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/setup/this_host.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

struct WriteCertificates {
    std::string what;
    std::string path;
    std::string text;
    /// For a file with a key: a file of the server's user, who alone may read it.
    std::string owned_like = {};
    std::string reload = {}; ///< the SQL by which the running server takes the file
};

struct CertificatePlan {
    bool is_ours = false; ///< the server's settings are to name db::certificate_path
    bool is_new = false;  ///< one of the steps writes that file
    std::vector<WriteCertificates> steps = {};
    std::vector<std::string> warnings = {};
};

struct ServerWithTls {
    std::string name; ///< of its host in the description
    model::ServerSeries series;
    model::ServerOptions variables;
    model::ServerOptions options_of_site;
};

/// Changes nothing. A server that has a certificate of the site's, or no TLS, gets none. Errors:
/// bad_parameter for a tls_secret that could be guessed; those of OpenSSL.
Result<CertificatePlan>
plan_certificates(const model::MmmConfig& config, const ServerWithTls& server, ThisHost& host);

Result<> write_certificates(const WriteCertificates& step, ThisHost& host);

/// True if the host has authorities, but not the one of the description's tls_secret.
bool lacks_authority(const model::MmmConfig& config, ThisHost& host);

/// Those of tls_names that the certificate which mmm-ha has made for this host lacks.
std::vector<std::string> names_without_certificate(const model::MmmConfig& config, ThisHost& host);

/// For a host that is in no cluster yet: whatever the others have shown in an earlier one, none of
/// them can tell it now that this has changed.
Result<> forget_verified_servers(ThisHost& host);

} // namespace mmm::config_tool
