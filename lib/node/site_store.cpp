// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/site_store.h"

#include "lib/db/site_statements.h"
#include "lib/node/observe.h"

namespace mmm::mysql {

Result<db::Connection> log_in(const Settings& settings, const std::string& host, Deadline deadline)
{
    const auto accounts = read_accounts(settings);
    const auto endpoint = host.empty() ? db::Endpoint{.socket = settings.socket, .address = {}}
                                       : endpoint_of(settings, host);
    RETURN_IF_ERROR(accounts);
    RETURN_IF_ERROR(endpoint);
    return db::Connection::open(encrypted_if_offered(*endpoint), accounts->agent, deadline);
}

Result<model::SiteTerm>
site_term_at(const Settings& settings, const std::string& host, Deadline deadline)
{
    auto connection = log_in(settings, host, deadline);
    RETURN_IF_ERROR(connection);
    return db::read_site_term(*connection);
}

} // namespace mmm::mysql
