// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/compare/memory_refill.h"

#include "lib/base/format.h"
#include "lib/db/memory_tables.h"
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
    const auto& name = what.table.name;
    const auto size = db::read_memory_table_size(what.source.rows, name.schema, name.name);
    RETURN_IF_ERROR(size);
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
    RETURN_IF_ERROR(db::truncate_with_room(host, *size));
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
    Result<bool> copied = false;
    RETURN_IF_ERROR(db::despite_super_read_only(host, [&] {
        copied = copy_memory_rows(what, monitor);
        return Result<>();
    }));
    return copied;
}

} // namespace mmm::control
