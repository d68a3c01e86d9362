// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/grants.h"

#include "lib/model/server/privileges.h"

#include <utility>

namespace mmm::db {

std::vector<std::string> parse_privileges(const Rows& grants, std::string_view column)
{
    std::vector<std::string> privileges;
    for (std::size_t row = 0; row < grants.size(); ++row) {
        const auto granted = model::privileges_in_grant(grants.text(row, column));
        privileges.append_range(granted);
    }
    return privileges;
}

Result<std::vector<std::string>> read_privileges(Connection& connection)
{
    auto who = connection.query("SELECT CONCAT('Grants for ', CURRENT_USER()) AS heading");
    auto grants = connection.query("SHOW GRANTS");
    if (!who || !grants) {
        return (who ? std::move(grants).error() : std::move(who).error())
            .during("reading the account's privileges");
    }
    return parse_privileges(*grants, who->text(0, "heading"));
}

} // namespace mmm::db
