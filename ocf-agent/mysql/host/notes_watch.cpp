// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/notes_watch.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/promotion/last_term.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/epoch_store.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/host/started_tables.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/kept_attributes.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/insist.h"

namespace mmm::mysql {

namespace {

constexpr std::int64_t notes_interval_ms = 30000;

/// Work in the background must not describe a server that has been stopped meanwhile.
bool is_noted_as_running(const model::HostNotes& notes)
{
    return notes.running_in_boot == this_boot();
}

/// With a writer, fewer GTIDs come from a reset of the binary log, which the writer judges.
Result<> note_data(const std::string& resource, const model::OwnData& data, bool has_writer)
{
    return change_notes(resource, [&](model::HostNotes& notes) {
        const bool is_same = !notes.data || data.continues(*notes.data) ||
                             (has_writer && data.files == notes.data->files);
        if (is_noted_as_running(notes) && !notes.is_data_unknown && is_same) {
            notes.data = data;
        } else if (notes.data) {
            notes.data->seen_at = data.seen_at;
        }
    });
}

/// A sync that is switched off is noted at once. One that is on again counts when the kernel has
/// written what it had been left.
Result<> note_syncs(const std::string& resource, const model::Unsynced& now)
{
    const auto before = read_host_notes(resource).value_or({}).unsynced;
    const auto both = before.merged_with(now);
    const bool is_written = both != now && write_back(before);
    auto noted = change_notes(resource, [&](model::HostNotes& notes) {
        if (is_noted_as_running(notes)) {
            notes.unsynced = is_written ? now : notes.unsynced.merged_with(now);
        }
    });
    update_agent_state(resource, [&](AgentState& state) {
        state.notes.has_unsynced_commits = !(is_written ? now : both).commits.empty();
    });
    return noted;
}

Result<> note_last_term(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = settings.resource;
    const auto before = read_host_notes(resource);
    const auto epoch = before ? read_epoch(resource, call.deadline) : before.error();
    const auto terms = epoch ? TermStore(settings).read(call.deadline) : epoch.error();
    RETURN_IF_ERROR(terms);
    const auto last = model::find_last_term(*terms, *epoch, resource, {});
    if (!last.record) {
        return {};
    }
    const auto mark = last.record->mark();
    // The notes may be from another cluster. Only the term of a running writer overrules them.
    const bool is_running = last.records == model::Records::current &&
                            mark.writer != call.environment.node &&
                            mark.writer == read_agent_state(resource).role.writer;
    return change_notes(resource, [&](model::HostNotes& notes) {
        const bool is_overruled = is_running && notes.seen_term == before->seen_term;
        if (is_noted_as_running(notes) &&
            (is_overruled || !notes.report().last_term.is_later_than(mark))) {
            notes.seen_term = mark;
        }
    });
}

Result<> compare_with_cluster(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    const auto marked = mark_current(call, settings, facts);
    const auto kept = keep_attributes(call);
    RETURN_IF_ERROR(note_last_term(call, settings));
    RETURN_IF_ERROR(marked);
    RETURN_IF_ERROR(kept);
    return {};
}

struct SeenServer {
    model::ServerFacts facts;
    db::BinaryLog log;
};

/// `situation` is the new NotesWatch::compared.
void renew_notes(
    const ocf::Call& call,
    const Settings& settings,
    const SeenServer& server,
    const std::string& situation)
{
    const auto& [facts, log] = server;
    const auto& resource = settings.resource;
    const bool has_writer = !read_agent_state(resource).role.writer.empty();
    const auto data = with_end_of_log(own_data(call, settings, facts), log);
    const auto noted = note_syncs(resource, unsynced_of(settings, log));
    judge_notes(settings, noted ? note_data(resource, data, has_writer) : noted);
    if (const auto kept = keep_highest_billion(call, facts.executed); !kept) {
        log::info(kept.error().message); // the next renewal does it
    }
    const auto compared = read_agent_state(resource).notes.compared == situation
                              ? Result<>()
                              : compare_with_cluster(call, settings, facts);
    if (!compared) {
        log::info(
            cat("could not compare this host's state files with the cluster: ",
                compared.error().message,
                "; the agent tries again"));
    }
    update_agent_state(resource, [&](AgentState& state) {
        state.notes.written_at_ms = uptime_ms();
        state.notes.compared = compared ? situation : "";
    });
}

Result<> tell_notes_report(const ocf::Call& call, const model::NotesReport& report)
{
    const auto deadline = call.deadline.within(hearsay_budget);
    return insist(deadline, [&] {
        return cluster::PacemakerTools().set_private_attribute(
            model::attribute_name("notes", call.environment.resource), report.to_text(), deadline);
    });
}

} // namespace

void keep_notes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts)
{
    if (!call.environment.promotable) {
        return;
    }
    const auto& resource = settings.resource;
    const auto notes = read_host_notes(resource);
    if (!notes) {
        judge_notes(settings, notes.error());
        return;
    }
    const auto data = own_data(call, settings, facts);
    const auto* noted = notes->data && !notes->is_data_unknown ? &*notes->data : nullptr;
    // The notes were removed, or somebody else has started the server.
    if (!is_noted_as_running(*notes) || (noted != nullptr && noted->files != data.files)) {
        log::failure(check_started_tables(call, settings, server));
        judge_notes(settings, check_started_server(call, settings, server));
        update_agent_state(resource, [](AgentState& state) {
            state.notes.compared.clear();
            state.compared_configuration.clear(); // so that a writer notes its term again
        });
        return;
    }
    const auto log = server.read_binary_log();
    if (!log) {
        log::info(log.error().message);
        return;
    }
    if (!log->synced && !read_agent_state(resource).notes.has_unsynced_commits) {
        update_agent_state(
            resource, [](AgentState& state) { state.notes.has_unsynced_commits = true; });
    }
    const auto& state = read_agent_state(resource);
    const auto situation =
        cat(configuration_stamp(),
            " ",
            state.role.writer,
            sees_writer(state.role, facts) ? " seen" : " unseen");
    const bool was_reset =
        noted != nullptr && !state.role.writer.empty() && !data.continues(*noted);
    const bool syncs_otherwise = notes->unsynced != unsynced_of(settings, *log);
    if (was_reset || syncs_otherwise || situation != state.notes.compared ||
        state.doubts.contains("notes") ||
        uptime_ms() - state.notes.written_at_ms >= notes_interval_ms) {
        // A slow system disk must not make the monitor fail.
        log::failure(start_job(resource, jobs::notes, [=](Deadline) {
            const ocf::Call later{
                call.environment, call.parameters, Deadline::after(2 * tool_budget)};
            renew_notes(later, settings, {facts, *log}, situation);
            return Result<>();
        }));
    }
}

void judge_notes(const Settings& settings, const Result<>& written)
{
    const auto code = written ? Errc::internal : written.error().code;
    if (code == Errc::timeout || code == Errc::unreachable || code == Errc::tool_failed) {
        log::info(
            written.error()
                .message); // the host is busy, or Pacemaker is; neither is a fault of the disk
        return;
    }
    const bool is_silent = !written && model::needs_proof(settings.durability);
    std::vector<model::Doubt> doubts;
    if (!written) {
        doubts.emplace_back(
            is_silent ? model::Trouble::no_notes : model::Trouble::risk,
            cat("it cannot write its state files in ",
                model::lasting_directory,
                is_silent ? ", so it sends no semi-sync acknowledgements" : ""),
            "free some disk space there, or make that directory writable");
        if (!read_agent_state(settings.resource).doubts.contains("notes")) {
            log::failure(written);
        }
    }
    update_agent_state(settings.resource, [&](AgentState& state) {
        state.role.cannot_keep_notes = is_silent;
        want_doubts(settings.resource, "notes", doubts, state);
    });
}

void withdraw_notes_report(const ocf::Call& call)
{
    if (call.environment.promotable) {
        const auto notes = read_host_notes(call.environment.resource).value_or({});
        const bool is_lossless = model::needs_proof(settings_of(call.parameters).durability);
        log::failure(tell_notes_report(
            call, {.last_term = notes.report().last_term, .is_lossless = is_lossless}));
    }
}

void report_notes(const ocf::Call& call, const Settings& settings)
{
    const auto notes = read_host_notes(settings.resource);
    if (!call.environment.promotable || !notes || !is_noted_as_running(*notes)) {
        return;
    }
    auto report = notes->report();
    report.is_lossless = model::needs_proof(settings.durability);
    if (report.to_text() == read_agent_state(settings.resource).notes.report) {
        return;
    }
    const auto told = tell_notes_report(call, report);
    if (!told) {
        log::info(told.error().message);
    }
    const auto files = identity_of_files(settings.datadir);
    update_agent_state(settings.resource, [&](AgentState& state) {
        state.notes.report = told ? report.to_text() : "";
        state.notes.files = files;
    });
}

} // namespace mmm::mysql
