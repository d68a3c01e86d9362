// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The TLS files of replication. They come from the parameters, or else from the DBA's own
// CHANGE MASTER, and the replication account may demand them of every login.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"

namespace mmm::mysql {

/// Keeps the site's TLS settings of the link, for the time when the server has forgotten its
/// source. Gives the settings for the next link: those of the parameters, or else the site's.
model::TlsFiles remember_link_tls(const Settings& settings, const model::ServerFacts& facts);

/// Returns the TLS files of the next link, with absolute paths. The server need not have a link.
model::TlsFiles link_tls_files(const Settings& settings);

/// Returns `endpoint` for a login with the replication account and these files.
db::Endpoint with_link_tls(db::Endpoint endpoint, const model::TlsFiles& files);

} // namespace mmm::mysql
