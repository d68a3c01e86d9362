// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/compare/memory_refill.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/model/server/server_version.h"
#include "lib/tools/adapters/catalog_queries.h"

#include <utility>
#include <vector>

namespace mmm::control {
namespace {

Result<> check_no_insert_trigger(db::Connection& host, const model::TableName& table)
{
    const auto triggers = host.query(formatted(
        "SELECT 1 FROM information_schema.TRIGGERS WHERE EVENT_MANIPULATION = 'INSERT'"
        " AND EVENT_OBJECT_SCHEMA = {} AND EVENT_OBJECT_TABLE = {}",
        host.quoted(table.schema),
        host.quoted(table.name)));
    RETURN_IF_ERROR(triggers);
    if (triggers->empty()) {
        return {};
    }
    return Error{
        Errc::query_failed,
        "a MEMORY table with an INSERT trigger cannot be refilled; TRUNCATE it on the writer, or "
        "convert it to InnoDB and clone the host"};
}

Result<bool> copy_memory_rows(const Alignment& what, const CompareMonitor& monitor)
{
    auto aligned = align_sessions(what, monitor);
    RETURN_IF_ERROR(aligned);
    if (!*aligned) {
        return false;
    }
    std::vector<std::string> inserts;
    {
        // All rows are read first, so that the lock on the source ends early.
        auto source = std::move((*aligned)->source);
        RETURN_IF_ERROR(read_gently(source, what.table, monitor, [&] {
            return db::for_each_insert(source.connection, what.table, [&](std::string statement) {
                inserts.push_back(std::move(statement));
                return Result<>();
            });
        }));
    }
    auto& host = (*aligned)->host.connection;
    RETURN_IF_ERROR(host.execute(cat("TRUNCATE TABLE ", model::sql_name(what.table.name))));
    for (const auto& statement : inserts) {
        RETURN_IF_ERROR(host.execute(statement));
    }
    return true;
}

} // namespace

Result<bool> refill_memory_table(Alignment what, const CompareMonitor& monitor)
{
    auto& host = what.host.rows;
    RETURN_IF_ERROR(check_no_insert_trigger(host, what.table.name));
    what.is_for_writing = true;
    if (!model::version_has(host.server_version(), model::Capability::super_read_only)) {
        return copy_memory_rows(what, monitor);
    }
    // read_only stays on, and keeps the application out. The host may be promoted meanwhile.
    RETURN_IF_ERROR(host.execute("SET GLOBAL super_read_only = 0"));
    auto copied = copy_memory_rows(what, monitor);
    RETURN_IF_ERROR(host.execute("SET GLOBAL super_read_only = @@GLOBAL.read_only"));
    return copied;
}

} // namespace mmm::control
