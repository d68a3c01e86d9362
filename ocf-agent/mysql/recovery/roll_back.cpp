// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/recovery/roll_back.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/model/binlog/binlog_file.h"
#include "lib/model/recovery/crashed_start.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/epoch_store.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/server_log.h"
#include "ocf-agent/mysql/server/start_budget.h"

#include <filesystem>
#include <optional>
#include <vector>

namespace mmm::mysql {

namespace {

/// It has nothing to do but to end.
constexpr std::chrono::seconds patience_with_closed_server{10};

/// Nothing while there is no writer that can be asked, or no GTID to know them by.
std::optional<model::Transactions>
writers_transactions(const ocf::Call& call, const Settings& settings)
{
    const auto writer = call.environment.coming_promoted();
    if (!writer || *writer == call.environment.node) {
        return std::nullopt;
    }
    const auto seen = observe_hosts(settings, {*writer}, call.deadline.within(tool_budget));
    const auto& facts = seen.front().facts;
    return facts && facts->uses_gtid ? std::optional(facts->executed) : std::nullopt;
}

/// For a server that somebody else has started (stop_to_complete_log() otherwise). Clients may
/// have been told of what it had committed.
Result<> put_back_committed(const Settings& settings, db::Server& server, const CrashedLog& log)
{
    const auto facts = server.read_facts();
    RETURN_IF_ERROR(facts);
    return facts->family == model::ServerFamily::mysql
               ? put_back(log, facts->executed, settings.user)
               : Result<>();
}

/// While the writer cannot be asked: with durability=lossless the last one had all that counts when
/// it opened, and has got nothing from this host since.
std::optional<model::Transactions> last_writers_transactions(
    const ocf::Call& call, const Settings& settings, const model::StartSituation& situation)
{
    auto theirs = writers_transactions(call, settings);
    const auto* term = theirs ? nullptr : model::later_term(situation);
    return term != nullptr && model::needs_proof(term->durability) ? term->opened
                                                                   : std::move(theirs);
}

void keep_rolled_back(
    const ocf::Call& call, std::string transactions, std::uint64_t count, const CrashedLog& log)
{
    model::LossEntry loss;
    loss.time_ms = wall_clock_ms();
    loss.host = call.environment.node;
    loss.transactions = std::move(transactions);
    loss.count = count;
    loss.fate = model::LossEntry::Fate::rolled_back;
    loss.archive = log.copy;
    loss.term = read_host_notes(call.environment.resource).value_or({}).term.move;
    keep_loss(call.environment.resource, loss);
}

Result<> note_lost_own(const std::string& resource)
{
    return change_notes(resource, [](model::HostNotes& notes) { notes.has_lost_own = true; });
}

/// Errors: the host cannot note that it has lost transactions, and would reuse their GTIDs.
Result<> tell_cut_off(
    const ocf::Call& call, const Settings& settings, db::Server& server, const CrashedLog& log)
{
    const auto& resource = call.environment.resource;
    const auto cut = cut_off_since(log);
    if (!cut) {
        log::error(cut.error().message);
        if (cut.error().code == Errc::unsupported) {
            keep_rolled_back(call, "unknown transactions (the binary log does not tell)", 0, log);
        }
        return note_lost_own(resource);
    }
    log::failure(server.forget_taken_back(*cut));
    // Crash recovery also rolls back what replicas have and this server had not noted as committed.
    const auto theirs = cut->empty() ? std::nullopt : writers_transactions(call, settings);
    const auto rolled_back = model::sort_rolled_back(*cut, theirs.value_or(model::Transactions()));
    if (rolled_back.lost.empty()) {
        auto noted = change_notes(resource, [&](model::HostNotes& notes) {
            notes.rolled_back_harmlessly(rolled_back.to_come);
        });
        if (noted) {
            drop_copy(log);
        }
        return noted;
    }
    const auto transactions = model::names_of(rolled_back.lost);
    keep_rolled_back(call, transactions, rolled_back.lost.size(), log);
    log::warning(
        cat("crash recovery rolled back ",
            rolled_back.lost.size(),
            " transactions that no other host is known to have: ",
            transactions,
            "; they are kept in ",
            log.copy,
            " (if a client misses a commit, read that file with mysqlbinlog)"));
    return note_lost_own(resource);
}

/// A host that was away when the next writer opened may have what is lost here. What this server
/// writes later must not have the same names, or that host would take it for the same.
void write_under_new_names(const Settings& settings)
{
    if (auto removed = remove_server_uuid(settings.datadir); !removed) {
        log::warning(
            cat("GTIDs of lost transactions may be reused, because this host could not get a new "
                "server_uuid (",
                removed.error().message,
                "); rebuild each host that has been down since this host lost those transactions "
                "(mmm_clone HOST)"));
    }
}

/// True if the server has last run as the writer, and replicas may have got more from it than its
/// disk has kept. No setting rules that out: somebody may have changed it a moment before.
Result<bool> has_crashed_as_writer(
    const ocf::Call& call, const Settings& settings, const model::HostNotes& notes)
{
    const auto& environment = call.environment;
    const bool went_down = notes.has_lost_power(this_boot()) || notes.are_missing();
    const auto files =
        notes.term.is_last ? files_of(notes.term.log) : std::vector<std::filesystem::path>();
    const bool is_log_open = !files.empty() && model::is_in_use(beginning_of(files.back()));
    if (!environment.promotable || !settings.is_master(environment.node) ||
        (!went_down && !is_log_open)) {
        return false;
    }
    if (notes.term.is_last && (went_down || notes.unsynced.is_in_memory)) {
        return notes.has_gtids();
    }
    // The record also tells of a term whose notes were removed, or could not be written. If another
    // host has taken over from a server that crashed alone, the log shows what is rolled back.
    const auto term = TermStore(settings).read_last(tool_deadline_of_start(call));
    RETURN_IF_ERROR(term);
    return *term && (*term)->writer == environment.node &&
           (notes.has_gtids() || !(*term)->opened.empty());
}

/// After a crash the host gives no GTID a second time. MariaDB leaves out numbers at its next
/// promotion, and MySQL needs a new server_uuid before it starts.
Result<>
avoid_old_gtids(const ocf::Call& call, const Settings& settings, const model::HostNotes& notes)
{
    const auto has_crashed = has_crashed_as_writer(call, settings, notes);
    RETURN_IF_ERROR(has_crashed);
    // Somebody else may have started the server after its crash.
    if (*has_crashed || (notes.has_crashed && notes.term.is_last)) {
        write_under_new_names(settings);
        log::failure(
            change_notes(settings.resource, [](model::HostNotes& now) { now.has_crashed = true; }));
    }
    return {};
}

/// Crash recovery of MariaDB takes back by itself what no other host had acknowledged. MySQL takes
/// back what its log lacks, so that its log is cut off. True when the server has something to take
/// back, and a copy of the log is kept. Errors: what cannot be kept is not rolled back.
Result<bool> make_ready_to_roll_back(
    const ocf::Call& call, const Settings& settings, const model::StartSituation& situation)
{
    const auto& resource = call.environment.resource;
    const auto file = crashed_log_file(resource);
    if (!file) {
        return false;
    }
    const bool is_mysql = is_log_of_mysql(*file);
    const auto ask = [&] { return last_writers_transactions(call, settings, situation); };
    // One answer for the cut and for the copy, which must have all that is cut off.
    const auto theirs = is_mysql ? ask() : std::nullopt;
    const auto end = end_to_roll_back(*file, theirs);
    if (is_mysql && !end) {
        return false;
    }
    const auto kept = keep_crashed_log(resource, [&] { return is_mysql ? theirs : ask(); });
    if (!kept && is_mysql) {
        log::warning(kept.error().message); // with all it has it starts as well, and is compared
        return false;
    }
    if (!kept || !*kept) {
        RETURN_IF_ERROR(kept);
        return false;
    }
    RETURN_IF_ERROR(change_notes(resource, &model::HostNotes::begins_roll_back));
    if (!end) {
        return true;
    }
    write_under_new_names(settings); // first: once the log is cut off, nothing tells that it was
    const auto cut = cut_off(**kept, *end, settings.user);
    RETURN_IF_ERROR(cut);
    return true;
}

} // namespace

Result<Recovery> prepare_recovery(const ocf::Call& call, const Settings& settings)
{
    const auto& environment = call.environment;
    const auto notes = read_host_notes(environment.resource);
    RETURN_IF_ERROR(notes);
    RETURN_IF_ERROR(avoid_old_gtids(call, settings, *notes));
    const auto crashed = crashed_log_file(environment.resource);
    if (!crashed) {
        return Recovery::commit;
    }
    // What is in a later file was written by hand, and forbids a rebuild.
    if (settings.rebuilds && notes->term.crashed_in.empty() && !notes->quarantine) {
        log::failure(change_notes(
            environment.resource, [&](model::HostNotes& now) { now.term.crashed_in = *crashed; }));
    }
    const auto term = TermStore(settings).read_last(tool_deadline_of_start(call));
    if (!term && environment.promotable) { // without a cluster to ask, everything is kept
        return term.error();
    }
    // The cluster counts a refused promotion as done. If the records are gone, nothing tells.
    if (environment.promotable && !*term) {
        const auto epoch = read_epoch(environment.resource, tool_deadline_of_start(call));
        RETURN_IF_ERROR(epoch);
        if (epoch->has_had_terms()) {
            return Recovery::commit;
        }
    }
    const model::StartSituation situation{
        environment.node,
        environment.coming_promoted().value_or(""),
        environment.lists.promote.empty(),
        term.value_or(std::nullopt),
        notes->term.move};
    const auto ready = model::shall_roll_back(situation)
                           ? make_ready_to_roll_back(call, settings, situation)
                           : false;
    RETURN_IF_ERROR(ready);
    return *ready ? Recovery::roll_back : Recovery::commit;
}

bool stop_to_complete_log(
    const ocf::Call& call, const Settings& settings, pid_t pid, std::unique_ptr<db::Server>& server)
{
    const auto crashed = untold_crashed_log(call.environment.resource);
    const auto facts = crashed ? server->read_facts() : Result<model::ServerFacts>(Error{});
    if (!facts || facts->family != model::ServerFamily::mysql ||
        !lacks_committed(*crashed, facts->executed)) {
        return false;
    }
    server.reset();
    // Nobody has written there since, so that it may be killed as well.
    auto completed =
        end_server(settings, pid, call.deadline.within(patience_with_closed_server), call.deadline);
    // In this order: a start that is killed in between leaves a log that still lacks something, and
    // the next one does it again.
    completed = completed ? go_on_behind(*crashed, named_log_index(settings), settings.user)
                          : std::move(completed);
    completed =
        completed ? put_back(*crashed, facts->executed, settings.user) : std::move(completed);
    if (!completed) {
        log::warning(
            cat("after crash recovery the binary log still lacks transactions that the server had "
                "committed, so this host may refuse replicas that need them (rebuild those with "
                "mmm_clone): ",
                completed.error().message));
    }
    return true;
}

Result<> finish_recovery(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    // An earlier start may have waited in vain for this very server.
    const auto crashed = untold_crashed_log(call.environment.resource);
    if (!crashed) {
        return {};
    }
    auto done = put_back_committed(settings, server, *crashed);
    done = done ? tell_cut_off(call, settings, server, *crashed) : std::move(done);
    if (done) {
        forget_crashed_log(call.environment.resource, *crashed);
    }
    return done;
}

} // namespace mmm::mysql
