// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/site_store.h"

#include "lib/db/site_statements.h"

namespace mmm::mysql {

Result<model::SiteTerm>
site_term_at(const Settings& settings, const std::string& host, Deadline deadline)
{
    auto connection = log_in(settings, host, deadline);
    RETURN_IF_ERROR(connection);
    return db::read_site_term(*connection);
}

} // namespace mmm::mysql
