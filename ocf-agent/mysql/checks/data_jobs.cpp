// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/checks/data_jobs.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/log.h"
#include "lib/base/subprocess.h"
#include "lib/base/wait.h"
#include "lib/db/error_codes.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/first_statements.h"

namespace mmm::mysql {

namespace {

using namespace std::chrono_literals;

/// The writer is cleared by a comparison of all other hosts with it, so `host` is empty there.
Result<> run_comparison(const std::string& resource, const std::string& host, Deadline deadline)
{
    std::vector<std::string> command{MMM_CONTROL_PROGRAM, cat("@", resource), "compare", "--auto"};
    if (!host.empty()) {
        command.push_back(host);
    }
    const auto ran = run_program(command, deadline);
    if (!ran) {
        return Error{
            ran.error().code,
            formatted("{}; install the package with mmm_control", ran.error().message)};
    }
    if (ran->exit_status == 0) {
        return {};
    }
    // Its output is not logged, because it quotes the keys of rows.
    return Error{
        Errc::refused,
        formatted(
            "some tables differ or could not be compared; for details run: mmm_control compare "
            "--auto{}",
            host.empty() ? "" : cat(" ", host))};
}

/// DDL or a lock can spoil a comparison. Trying again is cheaper than minutes without the host.
Result<>
compare_with_writer(const std::string& resource, const std::string& node, Deadline deadline)
{
    log::notice("comparing the tables that are in doubt");
    return ask_until(
        Deadline::after(40s),
        4s,
        [&] { // the host may be promoted meanwhile
            const bool is_writer = read_agent_state(resource).role.writer == node;
            return run_comparison(resource, is_writer ? "" : node, deadline);
        },
        [&](const Result<>& ended) {
            return ended || ended.error().code != Errc::refused ||
                   read_agent_state(resource).difference.differs;
        });
}

/// A reader's open transaction blocks the lock. Ending the readers' sessions costs less than
/// replicas that stop at duplicate keys.
Result<> truncate_on_all_hosts(const Settings& settings, Deadline deadline)
{
    const auto session = connect_local(settings, deadline);
    RETURN_IF_ERROR(session);
    auto& server = **session;
    bool was_locked = false;
    const auto truncate = [&] {
        return server.truncate_memory_tables(has_own_init_file(settings), [&] {
            was_locked = true;
            return server.skip_missing_rows(false);
        });
    };
    auto done = truncate();
    if (done || was_locked || done.error().number != db::lock_wait_timeout) {
        return done;
    }
    RETURN_IF_ERROR(server.end_client_sessions());
    return truncate();
}

} // namespace

void clear_data_doubts(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts)
{
    const auto& resource = settings.resource;
    const auto& node = call.environment.node;
    const auto state = read_agent_state(resource);
    const auto& known = state.difference;
    if (facts.skips_missing_rows && !known.lacks_memory_rows) {
        log::failure(server.skip_missing_rows(false));
    }
    const bool needs_proof = model::needs_proof(settings.durability);
    const bool has_no_writer = facts.read_only && state.role.writer.empty();
    if (!has_no_writer) {
        forget_job(resource, jobs::peer_comparison);
    }
    if (known.doubt.empty() || (!needs_proof && !known.lacks_memory_rows)) {
        forget_job(resource, jobs::comparison);
        return;
    }
    if (has_no_writer && !state.refusal.empty() && !known.differs) {
        log::failure(start_job(resource, jobs::peer_comparison, [=](Deadline deadline) {
            return run_comparison(resource, node, deadline);
        }));
        return;
    }
    if (known.differs) {
        postpone_job(resource, jobs::comparison, 2); // a comparison has only just found that
    }
    if (facts.read_only ? sees_writer(state.role, facts) && state.host.checks.all_ok()
                        : call.environment.expects_promoted()) {
        log::failure(start_job(resource, jobs::comparison, [=](Deadline deadline) {
            return compare_with_writer(resource, node, deadline);
        }));
    }
}

void reset_memory_tables(const Settings& settings, db::Server& server, Deadline deadline)
{
    const auto& resource = settings.resource;
    log::notice("the restart has emptied this host's MEMORY tables: emptying them on all hosts");
    log::failure(start_job(resource, jobs::memory_reset, [=](Deadline end) {
        return truncate_on_all_hosts(settings, end);
    }));
    const auto time_to_begin = deadline.within(1s);
    const auto are_locked = [&] {
        const auto facts = server.read_facts();
        return facts && !facts->skips_missing_rows;
    };
    wait_for(deadline, 5ms, [&] {
        return are_locked() ||
               (time_to_begin.passed() && !is_job_running(resource, jobs::memory_reset));
    });
    // A later TRUNCATE would delete rows that clients have written to the new writer.
    if (!are_locked()) {
        log::warning("could not lock the MEMORY tables, so the replicas keep their old rows");
        log::failure(end_job(resource, jobs::memory_reset, Deadline::after(1s)));
    }
}

} // namespace mmm::mysql
