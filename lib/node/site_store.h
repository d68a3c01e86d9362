// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads the site terms of servers (lib/model/term/site_terms.h).
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/term/site_terms.h"
#include "lib/node/login_keeper.h"
#include "lib/node/settings.h"

#include <string>

namespace mmm::mysql {

/// Returns the site term stored in that server's data. Errors: those of a login, and of
/// db::read_site_term().
Result<model::SiteTerm>
site_term_at(const Settings& settings, const std::string& host, Deadline deadline);

} // namespace mmm::mysql
