// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/power_notes.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/model/binlog/binlog_file.h"
#include "lib/model/following/chores.h"
#include "lib/model/notes/power_loss.h"
#include "lib/model/promotion/last_term.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/epoch_store.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/host/notes_watch.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/insist.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/start_budget.h"

#include <algorithm>
#include <filesystem>
#include <functional>

namespace mmm::mysql {

namespace {

Result<> forget_boot(const std::string& resource)
{
    return change_notes(resource, [](model::HostNotes& notes) { notes.server_ended(this_boot()); });
}

/// True if the binary log has the file that was last noted, and goes on from there to a clean
/// shutdown. A copy that was taken earlier, or of another host, does not.
bool has_log_to_shutdown(
    const model::OwnData& noted, const db::BinaryLog& log, std::uint32_t server_id)
{
    const auto files = files_of(log.base);
    auto file = std::ranges::find_if(files, [&](const std::filesystem::path& path) {
        return path.filename() == noted.log_file;
    });
    if (file == files.end() || model::mark_of_log(beginning_of(*file)) != noted.log_mark) {
        return false;
    }
    bool is_shut_down = false;
    for (bool goes_on = true; goes_on; ++file) {
        const auto next = file + 1 == files.end() ? "" : (file + 1)->filename().string();
        look_into(*file, [&](const model::LogBytes& bytes) {
            is_shut_down = model::ends_with_shutdown(bytes, server_id);
            goes_on = !next.empty() && model::ends_with_rotation(bytes, next);
        });
    }
    return is_shut_down;
}

/// Notes that are removed under a running server do not change what the host has found at its
/// start.
bool has_same_data(
    const std::string& resource,
    const model::HostNotes& notes,
    const model::OwnData& data,
    bool is_whole_copy)
{
    const auto& watch = read_agent_state(resource).notes;
    const auto report = model::NotesReport::parse(watch.report);
    return notes.recognises(data, is_whole_copy) ||
           (!notes.data && watch.files == data.files && report.knows_data && !report.is_unproven);
}

/// The record of its own term tells a writer without notes that it has all its commits.
bool is_data_of_term(
    const Settings& settings, const model::ServerStart& start, const model::WriterRecord& term)
{
    return start.data && start.syncs_commits && !term.whole_data.empty() &&
           (term.files.empty() ? term.whole_data == mark_of_data(settings.datadir)
                               : term.files == start.data->files);
}

/// An operator has stopped the writer while each commit had two copies, and has typed mmm_restore.
/// Nothing is lost then unless the replicas were restored too.
bool was_restored_on_purpose(const model::HostNotes& notes, const model::WriterRecord& term)
{
    return notes.has_other_data && !notes.is_data_new && !notes.are_missing() &&
           !notes.is_data_unknown && notes.running_in_boot.empty() &&
           model::needs_proof(term.durability) && !term.is_alone();
}

/// Adds what the cluster knows of the host: its part in the last term, and what it had when it
/// left.
Result<> add_part_in_term(
    const ocf::Call& call,
    const Settings& settings,
    const model::HostNotes& notes,
    model::ServerStart& start)
{
    using Part = model::PartInTerm;
    const auto& node = call.environment.node;
    const auto deadline = tool_deadline_of_start(call);
    const auto epoch = read_epoch(settings.resource, deadline);
    const auto terms =
        epoch ? TermStore(settings).read(deadline, call.environment.lists.all) : epoch.error();
    RETURN_IF_ERROR(terms);
    const auto [term, records] =
        model::find_last_term(*terms, *epoch, settings.resource, {notes.report().last_term});
    if (!term || model::is_outside(term->writer)) {
        start.part = !term && records == model::Records::outdated ? Part::unknown : Part::none;
    } else if (term->writer == node) {
        start.part = Part::writer;
        start.syncs_commits = start.syncs_commits && !term->has_unsynced_commits;
        start.has_same_data = start.has_same_data || was_restored_on_purpose(notes, *term) ||
                              (!notes.data && is_data_of_term(settings, start, *term));
    } else if (
        const auto* known = term->find_replica(node);
        known != nullptr && (known->may_acknowledge || known->left_at != 0)) {
        start.part = Part::replica;
    }
    const auto had =
        ClusterMemory(settings.resource).read_departure(node, deadline).value_or(std::nullopt);
    if (had && !had->empty() && records != model::Records::outdated &&
        (!term || term->agrees_with_departure(node, *had))) {
        start.departure = had;
    }
    return {};
}

/// Changes the notes, and tells the cluster of the doubt that they have then.
Result<> note_and_tell(
    const ocf::Call& call,
    const Settings& settings,
    const std::function<void(model::HostNotes&)>& change)
{
    const auto& resource = call.environment.resource;
    bool had_doubt = false; // the cluster may still know of it
    std::string doubt;
    auto noted = change_notes(resource, [&](model::HostNotes& notes) {
        had_doubt = !notes.doubt().empty();
        change(notes);
        doubt = notes.doubt();
    });
    auto told =
        had_doubt || !doubt.empty()
            ? publish_for_sure(call, settings, model::attribute_name("unproven", resource), doubt)
            : Result<>();
    RETURN_IF_ERROR(noted);
    return told;
}

void warn_of_restart(
    const std::string& node,
    const model::HostNotes& before,
    const model::ServerStart& start,
    model::ReceivedDoubt doubt)
{
    if (before.has_lost_power(start.boot) && before.term.is_last &&
        (!start.syncs_commits || before.may_lack_commits(start.boot))) {
        log::warning(
            cat(node,
                " has lost its power as the writer, while its server did not sync each commit: its "
                "last transactions may be lost, or be missing from its binary log only; when "
                "another host is the writer, rebuild it: mmm_clone ",
                node));
    }
    if (!start.has_same_data && start.part == model::PartInTerm::writer) {
        log::warning(
            cat(node,
                " was the last writer, but its server has started with data that it does not "
                "recognise; if its old data directory still exists, start the server with that"));
    }
    if (doubt == model::ReceivedDoubt::unopened) {
        log::warning(cat(
            "the server of ",
            node,
            " could not read master.info or relay-log.info, so it is unknown which transactions it "
            "had received; its replication is reset and fetches them again from the writer"));
    } else if (
        doubt == model::ReceivedDoubt::lost_power && model::needs_proof(start.durability) &&
        start.uses_gtid && !before.term.is_last) {
        log::warning(
            cat(node,
                " has lost its power, and may have lost received transactions that were not on its "
                "disk yet; it fetches them again from the writer"));
    }
}

} // namespace

bool may_have_lost_received(const std::string& resource)
{
    const auto notes = read_host_notes(resource);
    return !notes || notes->running_in_boot != this_boot() || !notes->doubt().empty();
}

model::OwnData
own_data(const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    return {
        .host = call.environment.node,
        .files = identity_of_files(settings.datadir),
        .executed = facts.executed.of_writers(),
        .seen_at = wall_clock(),
        .has_gtids = facts.uses_gtid};
}

model::OwnData with_end_of_log(model::OwnData data, const db::BinaryLog& log)
{
    if (const auto files = files_of(log.base); !files.empty()) {
        data.log_file = files.back().filename();
        data.log_mark = model::mark_of_log(beginning_of(files.back()));
    }
    return data;
}

model::Unsynced unsynced_of(const Settings& settings, const db::BinaryLog& log)
{
    // MariaDB tells that only of files that its options name; others are with the data.
    const auto directory_of = [&](const std::string& base) {
        const auto named = std::filesystem::path(base).parent_path().string();
        return named.empty() ? settings.datadir : named;
    };
    const bool needs_relay_log = model::needs_proof(settings.durability);
    return {
        log.synced ? "" : directory_of(log.base),
        log.relay_synced || !needs_relay_log ? "" : directory_of(log.relay_base),
        log.keeps_commits_in_memory};
}

Result<> write_back(const model::Unsynced& unsynced)
{
    for (const auto& directory : {unsynced.commits, unsynced.relay_log}) {
        RETURN_IF_ERROR(directory.empty() ? Result<>() : write_back(directory));
    }
    return {};
}

Result<> check_started_server(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto before = read_host_notes(call.environment.resource);
    RETURN_IF_ERROR(before);
    const auto facts = server.read_facts();
    const auto log = server.read_binary_log();
    model::ServerStart start{
        this_boot(), settings.durability, !facts || facts->uses_gtid, log && log->synced};
    const auto doubt = model::doubt_after_restart(
        facts ? std::optional(*facts) : std::nullopt,
        {.lost_power = before->has_lost_power(start.boot),
         // A server removes the relay log of what it has applied, whether that is synced or not.
         .relay_synced =
             log && log->relay_synced && log->synced && before->unsynced == model::Unsynced(),
         .relay_files = !log || has_relay_files(log->relay_base, settings.datadir),
         .has_followed = !before->term.is_last && before->seen_term.move != 0});
    start.doubts_relay_log = doubt != model::ReceivedDoubt::none;
    if (facts) {
        start.data = own_data(call, settings, *facts);
        start.data = log ? with_end_of_log(*start.data, *log) : start.data;
    }
    // A server that cannot be queried is judged by its files. A writable one is the writer already.
    const auto data = start.data.value_or(
        model::OwnData{
            call.environment.node,
            identity_of_files(settings.datadir),
            before->data ? before->data->executed : model::Transactions()});
    const bool is_whole_copy = before->data && before->data->files != data.files && facts && log &&
                               has_log_to_shutdown(*before->data, *log, facts->identity.server_id);
    start.has_same_data = (facts && !facts->read_only) ||
                          has_same_data(settings.resource, *before, data, is_whole_copy);
    if (!call.environment.promotable) {
        start.part = model::PartInTerm::none;
    } else if (
        !start.has_same_data || start.doubts_relay_log || before->is_data_new || before->unproven ||
        before->has_lost_power(start.boot)) {
        RETURN_IF_ERROR(add_part_in_term(call, settings, *before, start));
    }
    start.unsynced = unsynced_of(settings, log.value_or(db::BinaryLog()));
    warn_of_restart(call.environment.node, *before, start, doubt);
    if (before->is_data_new && before->rebuilt_at != 0) {
        tell_own_history(call.environment.resource, call.environment.node);
    }
    return note_and_tell(
        call, settings, [&](model::HostNotes& notes) { notes.server_started(start); });
}

Result<> settle_unknown_data(
    const ocf::Call& call,
    const Settings& settings,
    const model::ServerFacts& self,
    const model::HostFacts& writer)
{
    if (!writer.can_be_followed() ||
        !read_host_notes(settings.resource).value_or({}).is_data_unknown) {
        return {};
    }
    RETURN_IF_ERROR(note_and_tell(call, settings, [&](model::HostNotes& notes) {
        notes.accepts_data(
            own_data(call, settings, self),
            writer.facts->logged().of_writers(),
            model::needs_proof(settings.durability));
    }));
    report_notes(call, settings);
    return {};
}

void note_server_ended(const std::string& resource, const Settings& settings)
{
    const auto unsynced = read_host_notes(resource).value_or({}).unsynced;
    if (unsynced == model::Unsynced()) {
        log::failure(forget_boot(resource));
        return;
    }
    // A disk that stalls must not hold up the stop.
    const auto flush = [=](Deadline) -> Result<> {
        RETURN_IF_ERROR(write_back(unsynced));
        // The next server may run already, or notes its boot when it has started and this is done.
        return change_notes(resource, [&](model::HostNotes& notes) {
            if (!find_server(settings)) {
                notes.server_ended(this_boot());
            }
        });
    };
    log::failure(start_job(resource, jobs::write_back, flush, IfRunning::wait));
}

Result<> note_fetching_again(
    const ocf::Call& call, const Settings& settings, const model::Transactions& received)
{
    return model::needs_proof(settings.durability)
               ? note_and_tell(
                     call,
                     settings,
                     [&](model::HostNotes& notes) { notes.fetches_again(received); })
               : Result<>();
}

void look_for_dropped_relay_log(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    const auto& resource = call.environment.resource;
    const auto role = read_agent_state(resource).role;
    if (!facts.link || !facts.link->relay_log_emptied) {
        if (role.has_emptied_relay_log && facts.link &&
            facts.link->receiver == model::Receiver::running &&
            facts.link->received_place.known()) {
            log::failure(
                change_role(resource, [](model::Role& now) { now.has_emptied_relay_log = false; }));
        }
        return;
    }
    if (!model::needs_proof(settings.durability) || role.has_emptied_relay_log ||
        role.has_told_bound) {
        return;
    }
    const auto notes = read_host_notes(resource);
    // The last writer has acknowledged nothing: its relay log is that of the ring.
    if (notes && (notes->term.is_last || (notes->unproven && !notes->unproven->had))) {
        return;
    }
    const auto term = insist(call.deadline, [&] {
        return TermStore(settings).read_last(call.deadline.within(tool_budget));
    });
    if (term && !(*term && model::has_dropped_relay_log(facts, **term))) {
        return;
    }
    const auto& node = call.environment.node;
    log::warning(
        term ? cat("somebody has started replication on ",
                   node,
                   " while its source does not answer: the server has dropped its relay log, which "
                   "may have held transactions that it had acknowledged (semi-sync)")
             : cat("could not read which host was the last writer (",
                   term.error().message,
                   "), and the relay log of ",
                   node,
                   " is empty: until this host has caught up with a writer, a failover cannot use "
                   "it to verify that no committed transaction is missing"));
    log::failure(
        note_and_tell(call, settings, [](model::HostNotes& now) { now.unproven.emplace(); }));
}

void settle_power_loss(const ocf::Call& call, const model::ServerFacts& facts)
{
    const auto& resource = call.environment.resource;
    const auto& state = read_agent_state(resource);
    const auto told = state.wanted.find(model::attribute_name("unproven", resource));
    if (told == state.wanted.end() || told->second.empty()) {
        return;
    }
    // The host's promotion has decided about what may be missing.
    const bool is_writer = !facts.read_only && state.role.writer == call.environment.node;
    const auto notes = read_host_notes(resource);
    const auto goal = notes && notes->unproven ? notes->unproven->goal : std::nullopt;
    if (is_writer || (goal && facts.uses_gtid && facts.held().covers(*goal))) {
        forget_unproven(resource);
    } else if (notes && notes->doubt().empty()) {
        // The disk was full when the cluster was told. Without the note no goal would ever be set.
        log::failure(change_notes(resource, [](model::HostNotes& now) { now.unproven.emplace(); }));
    }
}

void forget_unproven(const std::string& resource)
{
    const auto noted =
        change_notes(resource, [](model::HostNotes& notes) { notes.unproven.reset(); });
    log::failure(noted);
    if (noted) {
        update_agent_state(resource, [&](AgentState& state) {
            want_if_any(model::attribute_name("unproven", resource), "", state);
        });
    }
}

} // namespace mmm::mysql
