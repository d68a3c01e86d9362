// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/log_files.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/host/versions.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/openings.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/replication/follow.h"
#include "ocf-agent/mysql/replication/salvage.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/check_settings.h"
#include "ocf-agent/mysql/server/disk_room.h"
#include "ocf-agent/mysql/server/server_log.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/slow_start.h"

#include <poll.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>
#include <vector>

namespace mmm::mysql {

namespace {

using ocf::Outcome;
using std::chrono::milliseconds;

/// It has nothing to do but to end.
constexpr std::chrono::seconds patience_with_closed_server{10};
constexpr milliseconds poll_interval{10};
/// A starting server that has done nothing for so long hangs.
constexpr milliseconds idle_start_limit{10000};
/// So often a server may end by itself when it shall take back what nobody acknowledged.
constexpr int most_ends = 2;

/// Connects as soon as the server listens: a crash recovery may take long. Ends at once when the
/// process is gone.
Result<std::unique_ptr<db::Server>> wait_until_ready(
    const Settings& settings,
    pid_t pid,
    const std::vector<LogEnd>& logs,
    Deadline deadline,
    WorkWatch& work)
{
    for (;;) {
        auto server = connect_local(settings, deadline, deadline.remaining());
        if (server ||
            (server.error().code != Errc::unreachable && server.error().code != Errc::timeout)) {
            return server;
        }
        if (!is_alive(pid)) {
            return ended_start(read_server_words(settings, logs));
        }
        if (deadline.passed()) {
            return Error{
                Errc::timeout,
                cat("the server is still starting (crash recovery?); ",
                    read_server_words(settings, logs).file,
                    " shows how far it is")};
        }
        static_cast<void>(work.idle());
        ::poll(nullptr, 0, static_cast<int>(poll_interval.count()));
    }
}

/// A writer that exists already is followed from the start. When one is about to be promoted, its
/// post-promote notification comes and does it.
void follow_known_writer(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto writer = call.environment.coming_promoted();
    if (!call.environment.lists.promote.empty() || !writer || *writer == call.environment.node ||
        !was_last_to_open(call, settings, *writer, call.deadline.within(tool_budget))) {
        return;
    }
    update_agent_state(
        call.environment.resource, [&](AgentState& state) { state.writer = *writer; });
    catch_up_history(call.environment.resource, *writer);
    if (current_order(call).kind == model::AdminOrder::Kind::offline) {
        return;
    }
    const auto lock = lock_replication(call.environment.resource, call.deadline);
    auto following = lock ? follow_writer(call, settings, server, *writer) : Result<>(lock.error());
    if (!following) {
        log::warning(following.error().message);
    }
}

/// The last move, if it made another host the writer after this one.
std::optional<model::WriterRecord> move_to_another(const ocf::Call& call, const Settings& settings)
{
    auto record = ClusterMemory(call.environment.resource)
                      .read_last_record(settings.masters, call.deadline.within(tool_budget));
    // This host may have become the writer a moment before it crashed.
    const bool is_another = record && *record && (*record)->writer != call.environment.node &&
                            last_own_move(call.environment.resource) <= (*record)->move;
    return is_another ? std::move(*record) : std::nullopt;
}

/// Another host is the writer now, or was the last one: what a crashed server had written and
/// nobody acknowledged must not come back here. Without a cluster to ask, everything is kept.
Recovery recovery_of(const ocf::Call& call, const Settings& settings)
{
    const auto& node = call.environment.node;
    const auto& promote = call.environment.lists.promote;
    const auto writer = call.environment.coming_promoted();
    // One that is yet to be promoted asks this host first, and fetches what it lacks.
    if (writer && (promote.empty() || *writer == node) &&
        (*writer == node ||
         was_last_to_open(call, settings, *writer, call.deadline.within(tool_budget)))) {
        return *writer == node ? Recovery::commit : Recovery::roll_back;
    }
    return move_to_another(call, settings) ? Recovery::roll_back : Recovery::commit;
}

/// As the writer tells it, else as the configuration has it.
Result<std::optional<model::WriterRecord>>
last_move(const ocf::Call& call, const Settings& settings, Deadline deadline)
{
    const ClusterMemory memory(call.environment.resource);
    const auto writer = call.environment.coming_promoted();
    auto told = writer ? memory.read_opening(*writer, deadline)
                       : Result<std::optional<model::WriterRecord>>();
    return !told || *told ? told : memory.read_last_record(settings.masters, deadline);
}

/// This host was the writer for a moment, and lost its power before the cluster had noted that. The
/// others must not take the writer before it for the last one.
Result<> tell_own_last_move(
    const ocf::Call& call, const std::optional<model::WriterRecord>& known, Deadline deadline)
{
    const auto own = last_own_record(call.environment.resource);
    if (!own || !known) {
        return {};
    }
    const ClusterMemory memory(call.environment.resource);
    bool is_untold = model::follows_directly(*own, *known);
    if (known->writer == own->writer && known->move == own->move) {
        // This host may know of the move from its own history alone.
        const auto kept = memory.read_record(own->writer, deadline);
        is_untold = kept && (!*kept || (*kept)->move < own->move);
    }
    return is_untold ? memory.write_record(*own, deadline) : Result<>();
}

/// Before this host follows anybody: what was noted of it while it was away holds no longer.
Result<> announce_return(const ocf::Call& call, const Settings& settings)
{
    if (!call.environment.promotable) {
        return {};
    }
    const auto& node = call.environment.node;
    const ClusterMemory memory(call.environment.resource);
    const auto deadline = call.deadline.within(tool_budget);
    static_cast<void>(memory.forget_closing(deadline)); // a crashed node has none left
    if (auto forgotten = memory.forget_departure(node, deadline); !forgotten) {
        return forgotten;
    }
    auto record = last_move(call, settings, deadline);
    if (!record) {
        return std::move(record).error();
    }
    if (auto told = tell_own_last_move(call, *record, deadline); !told) {
        return told;
    }
    const bool was_absent =
        *record && std::ranges::find((*record)->absent, node) != (*record)->absent.end();
    return was_absent ? memory.write_return(node, (*record)->move, deadline) : Result<>();
}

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

/// For a server that has taken so long that the start went on in the background
/// (start_with_whole_log() otherwise). Clients may have been told of what it had committed.
Result<> put_back_committed(db::Server& server, const CrashedLog& log)
{
    const auto facts = server.read_facts();
    if (!facts) {
        return facts.error();
    }
    return facts->family == model::ServerFamily::mysql ? put_back(log, facts->executed)
                                                       : Result<>();
}

/// While the writer cannot be asked: with durability=lossless the last one had all that counts when
/// it opened, and has got nothing from this host since.
std::optional<model::Transactions>
last_writers_transactions(const ocf::Call& call, const Settings& settings)
{
    auto theirs = writers_transactions(call, settings);
    auto move = theirs ? std::nullopt : move_to_another(call, settings);
    return move && move->durability == model::Durability::lossless ? std::move(move->opened)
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
    keep_loss(call.environment.resource, loss);
}

/// MySQL's follow each other in one set; of MariaDB's a position would tell the last one only.
std::string names_of(const std::vector<std::string>& gtids)
{
    auto names = join(gtids, ",");
    const auto set = model::MysqlGtidSet::parse(names);
    return set ? set->to_text() : std::move(names);
}

/// Nothing that was rolled back goes without a word.
void tell_cut_off(
    const ocf::Call& call, const Settings& settings, db::Server& server, const CrashedLog& log)
{
    auto cut = cut_off_since(log);
    if (!cut) {
        log::error(cut.error().message);
        note_lost_own(call.environment.resource);
        if (cut.error().code == Errc::unsupported) {
            keep_rolled_back(call, "unknown transactions (the binary log is encrypted)", 0, log);
        }
        return;
    }
    if (auto forgotten = server.forget_taken_back(*cut); !forgotten) {
        log::warning(forgotten.error().message);
    }
    // Crash recovery also rolls back what replicas have and this server had not noted as committed.
    // That comes again by replication.
    const auto theirs = cut->empty()
                            ? model::Transactions()
                            : writers_transactions(call, settings).value_or(model::Transactions());
    model::Transactions to_come;
    std::erase_if(*cut, [&](const std::string& gtid) {
        const auto transaction = model::Transactions::parse(gtid);
        const bool comes = transaction && transaction->within(theirs);
        if (comes) {
            to_come = to_come.merged_with(*transaction);
        }
        return comes;
    });
    if (cut->empty()) {
        note_harmless_recovery(call.environment.resource, to_come);
        drop_copy(log);
        return;
    }
    note_lost_own(call.environment.resource);
    const auto transactions = names_of(*cut);
    keep_rolled_back(call, transactions, cut->size(), log);
    log::warning(
        cat("crash recovery rolled back ",
            cut->size(),
            " transactions that no other host is known to have: ",
            transactions,
            "; they are kept in ",
            log.copy));
}

/// A host that was away when the next writer opened may have what is lost here. What this server
/// writes later must not have the same names, or that host would take it for the same.
void write_under_new_names(const Settings& settings)
{
    if (auto removed = remove_server_uuid(settings.datadir); !removed) {
        log::warning(
            cat("transactions may get the numbers of lost ones; give hosts that were away new data "
                "(mmm_clone HOST): ",
                removed.error().message));
    }
}

/// Crash recovery of MariaDB takes back by itself what no other host had acknowledged. MySQL takes
/// back what its log lacks, so that its log is cut off. True when the server has something to take
/// back, and a copy of the log is kept. Errors: what cannot be kept is not rolled back.
Result<bool> make_ready_to_roll_back(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = call.environment.resource;
    const auto file = crashed_log_file(resource);
    if (!file) {
        return false;
    }
    const bool is_mysql = is_log_of_mysql(*file);
    const auto end = is_mysql ? end_to_roll_back(*file, last_writers_transactions(call, settings))
                              : std::optional<std::uintmax_t>();
    if (is_mysql && !end) {
        return false;
    }
    const auto kept = keep_crashed_log(resource);
    if (!kept && is_mysql) {
        log::warning(kept.error().message); // with all it has it starts as well, and is compared
        return false;
    }
    if (!kept || !*kept) {
        return kept ? Result<bool>(false) : kept.error();
    }
    if (auto noted = forget_whole_data(resource); !noted) {
        return std::move(noted).error();
    }
    if (!end) {
        return true;
    }
    write_under_new_names(settings); // first: once the log is cut off, nothing tells that it was
    const auto cut = cut_off(**kept, *end);
    return cut ? Result<bool>(true) : cut.error();
}

struct Launched {
    pid_t pid;
    Recovery recovery;
};

Result<Launched> launch(const ocf::Call& call, const Settings& settings)
{
    if (const auto killed = find_killed_server(settings)) {
        return Error{
            Errc::refused,
            cat("what is left of the server that was killed (pid ",
                *killed,
                ") waits for its disk in the kernel; look at the disk of ",
                settings.datadir)};
    }
    // It would wait for room, and the cluster for it, whatever happens elsewhere meanwhile.
    if (!has_room(settings.datadir)) {
        return Error{
            Errc::refused,
            cat("no room is left in ", settings.datadir, "; make room, then it is started again")};
    }
    if (has_lost_end(call.environment.resource)) {
        write_under_new_names(settings);
    }
    auto recovery = recovery_of(call, settings);
    if (recovery == Recovery::roll_back) {
        const auto ready = make_ready_to_roll_back(call, settings);
        if (!ready) {
            return ready.error();
        }
        recovery = *ready ? recovery : Recovery::commit;
    }
    const auto pid = launch_server(settings, recovery);
    return pid ? Result<Launched>({*pid, recovery}) : Result<Launched>(pid.error());
}

/// A server that was waited for.
struct Arrival {
    pid_t pid;
    std::chrono::milliseconds idle; ///< how long it has done next to nothing
    Result<std::unique_ptr<db::Server>> server;
    std::vector<LogEnd> logs = {}; ///< before it was launched
};

Arrival await(const Settings& settings, pid_t pid, std::vector<LogEnd> logs, Deadline deadline)
{
    WorkWatch work(pid);
    auto server = wait_until_ready(settings, pid, logs, deadline, work);
    return {pid, work.idle(), std::move(server), std::move(logs)};
}

/// MariaDB does not start when it would have to take back what stands before something that is no
/// transaction, as a DDL statement or a write to a MyISAM table. With all that kept it does. What
/// nobody else has sets the host apart when it looks at the writer.
Arrival await_without_roll_back(const ocf::Call& call, const Settings& settings, Arrival failed)
{
    const auto crashed = untold_crashed_log(call.environment.resource);
    if (!crashed || !is_as_crashed(*crashed)) {
        return failed;
    }
    const auto why = failed.server.error().message;
    Arrival arrival = std::move(failed);
    // Something else may have been in its way, so a server that ended by itself is tried twice.
    int ended = was_killed(arrival.pid) ? 0 : 1;
    while (!call.deadline.passed()) {
        const auto recovery = ended < most_ends ? Recovery::roll_back : Recovery::commit;
        auto logs = ends_of_logs(settings);
        const auto pid = launch_server(settings, recovery);
        if (!pid) {
            return arrival;
        }
        arrival = await(settings, *pid, std::move(logs), call.deadline);
        if (recovery == Recovery::commit) {
            break;
        }
        const bool has_ended = !arrival.server && !is_alive(arrival.pid);
        if (!has_ended || !is_as_crashed(*crashed)) {
            return arrival;
        }
        ended += was_killed(arrival.pid) ? 0 : 1;
    }
    if (arrival.server) {
        log::warning(
            cat("crash recovery could not take back what no other host had acknowledged (",
                why,
                "): it is kept, and compared with the writer's data"));
    }
    return arrival;
}

/// What MySQL had committed is there all the same, though its log was cut off before the start. A
/// server that misses it in its log refuses replicas that lack it, for good ("purged"). So the log
/// gets it back while no server runs, and the server starts once more.
Arrival start_with_whole_log(const ocf::Call& call, const Settings& settings, Arrival begun)
{
    const auto crashed = untold_crashed_log(call.environment.resource);
    const auto facts =
        crashed ? (*begun.server)->read_facts() : Result<model::ServerFacts>(Error{});
    if (!facts || facts->family != model::ServerFamily::mysql ||
        !lacks_committed(*crashed, facts->executed)) {
        return begun;
    }
    begun.server->reset();
    // Nobody has written there since, so that it may be killed as well.
    auto completed = end_server(
        settings, begun.pid, call.deadline.within(patience_with_closed_server), call.deadline);
    // In this order: a start that is killed in between leaves a log that still lacks something, and
    // the next one does it again.
    completed =
        completed ? go_on_behind(*crashed, facts->identity.server_id) : std::move(completed);
    completed = completed ? put_back(*crashed, facts->executed) : std::move(completed);
    if (!completed) {
        log::warning(
            cat("the binary log still lacks what the server had committed: ",
                completed.error().message));
    }
    auto logs = ends_of_logs(settings);
    const auto pid = launch_server(settings, Recovery::commit);
    return pid ? await(settings, *pid, std::move(logs), call.deadline)
               : Arrival{0, {}, pid.error()};
}

/// A new life, but for the quarantine: only a look at the writer's data ends that. Otherwise a
/// stale master that is restarted after the writer has died would be promoted.
void begin_new_life(const std::string& resource, const std::string& writer)
{
    const auto successor = noted_successor(resource);
    update_agent_state(resource, [&](AgentState& state) {
        AgentState begun;
        begun.writer = writer;
        begun.told_promotion =
            state.told_promotion.empty() ? successor : std::move(state.told_promotion);
        begun.quarantine = std::move(state.quarantine);
        begun.host = std::move(state.host);
        begun.order = state.order;
        begun.host.checks.fresh = true;
        begun.host.checks.failing_since.clear();
        const auto progress = model::progress_attribute(resource);
        if (const auto told = state.published.find(progress); told != state.published.end()) {
            begun.published.insert(*told);
            begun.wanted[progress] = {};
        }
        state = std::move(begun);
    });
}

/// With the server that lets the agent in: tells what its recovery did, closes it if somebody else
/// has started it, and tells the cluster that this host is back.
Result<> welcome(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    std::optional<pid_t> running)
{
    // An earlier start may have waited in vain for this very server.
    if (const auto crashed = untold_crashed_log(call.environment.resource)) {
        if (auto restored = put_back_committed(server, *crashed); !restored) {
            return restored;
        }
        tell_cut_off(call, settings, server, *crashed);
        forget_crashed_log(call.environment.resource);
    }
    if (running) {
        log::info(cat("the server runs already (pid ", *running, ")"));
        if (auto closed = server.close_for_writes(settings.kill_grace); !closed) {
            return std::move(closed).error().during(
                "could not close the running server for writes");
        }
    } else {
        note_silence(call, settings); // until now, whether or not anybody saw it end
    }
    return {};
}

Result<> come_back(const ocf::Call& call, const Settings& settings)
{
    auto returned = announce_return(call, settings);
    return returned ? Result<>()
                    : Result<>(std::move(returned).error().during(
                          "could not tell the cluster that the host is back"));
}

/// The start has long succeeded, and what the cluster said with it is old: the monitor follows
/// whoever is the writer now.
Result<> settle_late(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    std::optional<pid_t> running)
{
    if (auto welcomed = welcome(call, settings, server, running); !welcomed) {
        return welcomed;
    }
    const auto writer = read_agent_state(call.environment.resource).writer;
    begin_new_life(call.environment.resource, writer);
    look_for_power_loss(call, settings, server);
    if (auto returned = come_back(call, settings); !returned) {
        return returned;
    }
    if (writer.empty()) {
        apply_what_was_received(call, settings, server);
    }
    auto judged = look_and_judge(call, settings, {});
    return judged ? Result<>() : Result<>(std::move(judged).error());
}

Outcome start_failed(Error error)
{
    return Outcome::failure(std::move(error).during("could not start the server"));
}

Outcome start_server(const ocf::Call& call, const Settings& settings)
{
    const auto running = find_server(settings);
    auto logs = ends_of_logs(settings);
    const auto launched =
        running ? Result<Launched>({*running, Recovery::commit}) : launch(call, settings);
    if (!launched) {
        return start_failed(launched.error());
    }
    auto arrival = await(settings, launched->pid, std::move(logs), call.deadline);
    if (!arrival.server && launched->recovery == Recovery::roll_back && !is_alive(arrival.pid)) {
        arrival = await_without_roll_back(call, settings, std::move(arrival));
    } else if (arrival.server && !running) { // also after a start that was killed
        arrival = start_with_whole_log(call, settings, std::move(arrival));
    }
    auto& server = arrival.server;
    if (!server && server.error().code == Errc::timeout && arrival.idle < idle_start_limit) {
        log::notice(cat(server.error().message, "; going on in the background"));
        auto begun = go_on_starting(
            call,
            settings,
            arrival.pid,
            arrival.logs,
            [=](const ocf::Call& later, db::Server& connected) {
                return settle_late(later, settings, connected, running);
            });
        return begun ? Outcome::success() : start_failed(std::move(begun).error());
    }
    if (!server) {
        return start_failed(std::move(server).error());
    }
    if (auto welcomed = welcome(call, settings, **server, running); !welcomed) {
        return Outcome::failure(welcomed.error());
    }
    begin_new_life(call.environment.resource, {});
    look_for_power_loss(call, settings, **server);
    if (auto returned = come_back(call, settings); !returned) {
        return Outcome::failure(returned.error());
    }
    apply_what_was_received(call, settings, **server);
    follow_known_writer(call, settings, **server);
    start_mond(call, true);
    return Outcome::success();
}

} // namespace

ocf::Outcome start(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    if (auto usable = check_settings(call, settings); !usable) {
        return Outcome::failure(usable.error());
    }
    tell_starting_version(call, settings);
    auto outcome = start_server(call, settings);
    if (outcome.code != ocf::ExitCode::success || is_still_starting(call.environment.resource)) {
        forget_starting_version(call, settings); // otherwise the first look at the server does
    }
    return outcome;
}

} // namespace mmm::mysql
