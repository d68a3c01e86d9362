// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/checks/memory_room_job.h"

#include "lib/base/format.h"
#include "lib/base/log.h"
#include "lib/db/memory_tables.h"
#include "lib/node/agent_state.h"
#include "lib/node/login_keeper.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/data_doubts.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/jobs/job_runner.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

bool has_stopped_at_full_table(const model::ServerFacts& facts)
{
    constexpr int table_is_full = 1114;
    return facts.read_only && facts.link && !facts.link->applier_running &&
           facts.link->applier_errno == table_is_full;
}

/// The failed statement has left some of its rows. So the table is emptied as by a restart, and the
/// comparison refills it and gives it the writer's room.
Result<> enlarge_full_table(const ocf::Call& call, const Settings& settings)
{
    constexpr unsigned growth = 16; // the writer may have dropped its table by now
    const auto lock = lock_replication(settings.resource, call.deadline);
    RETURN_IF_ERROR(lock);
    const auto server = connect_local(settings, call.deadline);
    const auto facts = server ? (*server)->read_facts() : server.error();
    RETURN_IF_ERROR(facts);
    auto session = log_in(settings, {}, call.deadline);
    RETURN_IF_ERROR(session);
    auto tables = db::read_memory_table_sizes(*session);
    RETURN_IF_ERROR(tables);
    const auto full = std::ranges::find_if(*tables, [&](const db::MemoryTable& each) {
        return has_stopped_at_full_table(*facts) &&
               facts->link->applier_error.contains(
                   formatted(" on table {}.{};", each.schema, each.name));
    });
    if (full == tables->end()) {
        return {};
    }
    const auto name = formatted("{}.{}", full->schema, full->name);
    log::warning(formatted("the MEMORY table {} is full: enlarging and refilling it", name));
    RETURN_IF_ERROR(note_unchecked_tables(call, {.tables = {}, .emptied = {name}}, {}));
    RETURN_IF_ERROR((*server)->skip_missing_rows(true));
    RETURN_IF_ERROR(session->execute("SET SESSION sql_log_bin = 0, lock_wait_timeout = 2"));
    full->room_bytes *= growth;
    RETURN_IF_ERROR(db::despite_super_read_only(*session, [&] {
        return db::truncate_with_room(*session, *full);
    }));
    return (*server)->start_applier();
}

} // namespace

void free_full_memory_table(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    if (!has_stopped_at_full_table(facts)) {
        forget_job(settings.resource, jobs::memory_room);
    } else if (
        current_order(call).kind != model::AdminOrder::Kind::offline &&
        !read_agent_state(settings.resource).role.quarantine) {
        log::failure(start_job(settings.resource, jobs::memory_room, [=](Deadline deadline) {
            return enlarge_full_table({call.environment, call.parameters, deadline}, settings);
        }));
    }
}

} // namespace mmm::mysql
