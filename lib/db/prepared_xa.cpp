// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/prepared_xa.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::db {

namespace {

/// "X'6162'", as the servers write an xid into their logs.
std::string bytes_literal(std::string_view bytes)
{
    constexpr std::string_view digits = "0123456789abcdef";
    std::string text = "X'";
    for (const char each : bytes) {
        const auto byte = static_cast<unsigned char>(each);
        text += digits[byte / digits.size()];
        text += digits[byte % digits.size()];
    }
    return text + "'";
}

Result<> execute_events(Connection& connection, std::string_view events)
{
    if (events.empty()) {
        return {};
    }
    const auto text =
        connection.query(cat("SELECT TO_BASE64(", bytes_literal(events), ") AS text"));
    RETURN_IF_ERROR(text);
    return connection.execute(cat("BINLOG ", connection.quoted(text->text(0, "text"))));
}

} // namespace

Result<std::vector<std::string>> read_prepared_xa(Connection& connection)
{
    // An xid is bytes, which the server would convert like text.
    RETURN_IF_ERROR(connection.execute(
        "SET @mmm_results=@@character_set_results, character_set_results=binary"));
    const auto rows = connection.query("XA RECOVER");
    RETURN_IF_ERROR(connection.execute("SET character_set_results=@mmm_results"));
    if (!rows) {
        return Error(rows.error()).during("listing the prepared XA transactions");
    }
    std::vector<std::string> xids;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        const std::string_view data = rows->text(row, "data");
        const auto length = std::min(
            parse_number<std::size_t>(rows->text(row, "gtrid_length")).value_or(0), data.size());
        xids.push_back(
            cat(bytes_literal(data.substr(0, length)),
                ",",
                bytes_literal(data.substr(length)),
                ",",
                rows->text(row, "formatID")));
    }
    std::ranges::sort(xids);
    return xids;
}

Result<> repeat_xa(Connection& connection, const model::XaRepetition& statement)
{
    using Verb = model::LoggedXa::Verb;
    RETURN_IF_ERROR(connection.execute("SET SESSION sql_log_bin=0, innodb_lock_wait_timeout=1"));
    if (statement.verb != Verb::prepare) {
        return connection.execute(
            cat(statement.verb == Verb::commit ? "XA COMMIT " : "XA ROLLBACK ", statement.xid));
    }
    RETURN_IF_ERROR(execute_events(connection, statement.first_event));
    RETURN_IF_ERROR(connection.execute(cat("XA START ", statement.xid)));
    RETURN_IF_ERROR(execute_events(connection, statement.row_events));
    RETURN_IF_ERROR(connection.execute(cat("XA END ", statement.xid)));
    return connection.execute(cat("XA PREPARE ", statement.xid));
}

} // namespace mmm::db
