// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/following/reconcile.h"
#include "ocf-agent/mysql/following/salvage.h"
#include "ocf-agent/mysql/host/awaited_data.h"
#include "ocf-agent/mysql/host/defects.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/notes_watch.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/host/shown_certificate.h"
#include "ocf-agent/mysql/host/started_tables.h"
#include "ocf-agent/mysql/host/versions.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/homecoming.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/parking.h"
#include "ocf-agent/mysql/recovery/launch.h"
#include "ocf-agent/mysql/recovery/roll_back.h"
#include "ocf-agent/mysql/recovery/slow_start.h"
#include "ocf-agent/mysql/recovery/slow_stop.h"
#include "ocf-agent/mysql/recovery/start_pauses.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/check_settings.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/writer_need.h"

#include <optional>
#include <utility>

namespace mmm::mysql {

namespace {

using ocf::Outcome;

/// All that the agent kept of the server's last life ends, and so does what the host said of it.
Result<> begin_new_life(const std::string& resource, const std::string& writer)
{
    const auto successor = read_host_notes(resource).value_or({}).term.successor;
    return change_agent_state(resource, [&](AgentState& state) {
        AgentState begun;
        begun.role = state.role.without_server();
        begun.role.writer = writer;
        if (begun.role.told_promotion.empty()) {
            begun.role.told_promotion = successor;
        }
        begun.host = std::move(state.host);
        begun.order = state.order;
        begun.difference = state.difference;
        // A writer that nobody reached must hear its neighbours before it gets readers again.
        if (state.reach && state.reach->at_ms == 0) {
            begun.reach = state.reach;
        }
        begun.host.checks.fresh = true;
        begun.host.checks.failing_since.clear();
        for (const auto what : std::to_array<model::Stored>(
                 {"progress",
                  "doubts",
                  "bystander",
                  "filter",
                  "source",
                  "waiting",
                  "alone",
                  "refusal",
                  "events-off",
                  "expires"})) {
            if (const auto told = state.published.find(model::attribute_name(what, resource));
                told != state.published.end()) {
                begun.published.insert(*told);
                begun.wanted[told->first] = {};
            }
        }
        state = std::move(begun);
    });
}

/// Somebody else may have started the server, or a site's init_file has opened it.
Result<>
make_sure_it_is_closed(const Settings& settings, db::Server& server, std::optional<pid_t> running)
{
    if (running) {
        log::info(cat("the server runs already (pid ", *running, ")"));
    } else if (const auto facts = server.read_facts(); facts && facts->read_only) {
        return {};
    }
    auto closed = server.close_for_writes(settings.kill_grace);
    return closed ? std::move(closed)
                  : std::move(closed).error().during("could not make the running server read-only");
}

/// The server has started offline, and somebody may have opened it since it was last looked at.
Result<> let_applications_in(const Settings& settings, db::Server& server)
{
    RETURN_IF_ERROR(make_sure_it_is_closed(settings, server, std::nullopt));
    return server.set_offline(false);
}

/// With the server that lets the agent in: tells what its recovery did, and that this host is back.
/// `writer`: the host that this one is to keep in mind as the writer. Gives the last term.
Result<std::optional<model::WriterRecord>> welcome(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    std::optional<pid_t> running,
    const std::string& writer)
{
    auto done = make_sure_it_is_closed(settings, server, running);
    done = done ? finish_recovery(call, settings, server) : std::move(done);
    if (done && !running) {
        note_silence(call, settings); // until now, whether or not anybody saw the server end
    }
    done = done ? begin_new_life(call.environment.resource, writer) : std::move(done);
    if (done) {
        for (const auto check : {check_started_tables, check_started_server}) {
            const auto checked = check(call, settings, server);
            if (model::needs_proof(settings.durability)) {
                RETURN_IF_ERROR(checked);
            }
            log::failure(checked);
        }
        report_notes(call, settings);
        tell_of_certificate(settings, call.deadline.within(tool_budget));
        hear_of_certificates(settings, call.deadline.within(hearsay_budget));
    }
    done = done ? let_applications_in(settings, server) : std::move(done);
    if (!done || !call.environment.promotable) {
        RETURN_IF_ERROR(done);
        return Result<std::optional<model::WriterRecord>>();
    }
    note_place_of_data(settings);
    auto term = announce_return(call, settings);
    return term
               ? std::move(term)
               : std::move(term).error().during("could not tell the cluster that the host is back");
}

/// A writer that exists already is followed from the start. When one is about to be promoted, its
/// notifications come and do it.
void follow_known_writer(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::optional<model::WriterRecord>& term)
{
    const auto& resource = call.environment.resource;
    const auto writer = term && model::is_outside(term->writer)
                            ? std::optional(term->writer)
                            : call.environment.coming_promoted();
    // The cluster counts a host as promoted whose promotion has failed or was put off.
    if (!call.environment.lists.promote.empty() || !writer || *writer == call.environment.node ||
        (term && term->writer != *writer)) {
        return;
    }
    log::failure(change_role(resource, [&](model::Role& role) { role.hears_of(*writer); }));
    if (!model::is_outside(*writer)) {
        catch_up_history(resource, *writer);
    }
    if (const auto follows = reconcile_with_news(call, settings, server); !follows) {
        log::warning(follows.error().message);
    }
}

/// As a monitor does. The host must not be ONLINE before its transactions are compared.
void follow_present_writer(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    if (!call.environment.promotable ||
        current_order(call).kind == model::AdminOrder::Kind::offline) {
        return;
    }
    const auto lock =
        lock_replication(call.environment.resource, call.deadline.within(tool_budget));
    const auto self = observe_local(settings, call.environment.node, server);
    if (lock && self.facts && self.facts->read_only) {
        reconcile(call, settings, server, self);
    }
}

/// The start has long succeeded, and what the cluster said with it is old.
Result<> settle_late(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    std::optional<pid_t> running)
{
    const auto writer = read_agent_state(call.environment.resource).role.writer;
    const auto term = welcome(call, settings, server, running, writer);
    RETURN_IF_ERROR(term);
    if (writer.empty()) {
        apply_after_start(call, settings, server, *term ? (*term)->writer : "", true);
    }
    follow_present_writer(call, settings, server);
    RETURN_IF_ERROR(look_and_judge(call, settings, {}));
    return {};
}

Outcome start_failed(Error error)
{
    return Outcome::failure(std::move(error).during("could not start the server"));
}

Outcome start_server(const ocf::Call& call, const Settings& settings, WriterNeed& need)
{
    const auto running = find_server(settings);
    withdraw_notes_report(call);
    const auto recalled = recall_quarantine(call.environment.resource);
    const auto leased = recalled ? begin_lease(call) : recalled.error();
    auto launch = leased ? Launch::begin(call, settings, running) : leased.error();
    if (!launch) {
        return start_failed(launch.error());
    }
    auto server = launch->await(call, settings, [&] { return need.is_urgent(); });
    if (!server && server.error().code == Errc::timeout &&
        (!call.deadline.passed() || launch->idle() < idle_limit_of_action)) {
        log::notice(cat(server.error().message, "; the start continues in the background"));
        auto begun = go_on_starting(
            call, settings, *launch, [=](const ocf::Call& later, db::Server& connected) {
                return settle_late(later, settings, connected, running);
            });
        return begun ? Outcome::success() : start_failed(std::move(begun).error());
    }
    if (!server) {
        return start_failed(std::move(server).error());
    }
    const auto term = welcome(call, settings, **server, running, {});
    if (!term) {
        return Outcome::failure(term.error());
    }
    apply_after_start(call, settings, **server, *term ? (*term)->writer : "", false);
    follow_known_writer(call, settings, **server, *term);
    start_mond(call, true);
    return Outcome::success();
}

} // namespace

ocf::Outcome start(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    WriterNeed need(call, settings);
    if (auto unparked = unpark_server(call, settings); !unparked) {
        return start_failed(std::move(unparked).error());
    }
    if (auto gone = outlast_shutdown(call, need); !gone) {
        return start_failed(std::move(gone).error());
    }
    auto usable = check_settings(call, settings);
    usable = usable ? check_has_data(call, settings) : std::move(usable);
    if (!usable) {
        pace_starts(call, settings, StartResult::failed);
        return Outcome::failure(usable.error());
    }
    tell_starting_version(call, settings);
    auto outcome = start_server(call, settings, need);
    const bool has_failed = outcome.code != ocf::ExitCode::success;
    if (has_failed || is_job_running(call.environment.resource, jobs::start)) {
        forget_starting_version(call, settings); // otherwise the first look at the server does
    }
    pace_starts(call, settings, has_failed ? StartResult::failed : StartResult::succeeded);
    return outcome;
}

} // namespace mmm::mysql
