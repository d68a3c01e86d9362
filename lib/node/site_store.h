// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads the site terms of servers (lib/model/term/site_terms.h).
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/term/site_terms.h"
#include "lib/node/settings.h"

#include <string>

namespace mmm::mysql {

/// Logs in with the agent's account to a host or an external source, or to the local server if
/// `host` is empty.
Result<db::Connection> log_in(const Settings& settings, const std::string& host, Deadline deadline);

/// Returns the site term stored in that server's data. Errors: those of a login, and of
/// db::read_site_term().
Result<model::SiteTerm>
site_term_at(const Settings& settings, const std::string& host, Deadline deadline);

} // namespace mmm::mysql
