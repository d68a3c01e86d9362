// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/judge.h"

#include "lib/base/cat.h"
#include "lib/model/host/host_reason.h"
#include "lib/model/host/promotion_score.h"
#include "lib/model/term/writer_record.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <array>
#include <utility>
#include <variant>
#include <vector>

namespace simulation {

using mmm::cat;
using mmm::model::HostReason;

namespace {

constexpr Time quiet_limit = 3 * second;

/// Numbers of clients' writes, which count up from 1.
class WriteSet {
public:
    WriteSet() = default;

    explicit WriteSet(const std::vector<int>& writes)
    {
        for (const int write : writes) {
            add(write);
        }
    }

    void add(int write)
    {
        const auto place = place_of(write);
        if (place >= marks_.size()) {
            marks_.resize(2 * place + 256);
        }
        marks_[place] = true;
    }

    [[nodiscard]] bool has(int write) const
    {
        return place_of(write) < marks_.size() && marks_[place_of(write)];
    }

private:
    static std::size_t place_of(int write) { return static_cast<std::size_t>(write); }

    std::vector<bool> marks_;
};

/// The first write that a client was told of and that is not there; 0 for none.
int first_lost(const Database& database)
{
    const WriteSet writes(database.writes());
    const auto& acknowledged = world().clients.acknowledged();
    const auto lost =
        std::ranges::find_if(acknowledged, [&](int number) { return !writes.has(number); });
    return lost == acknowledged.end() ? 0 : *lost;
}

/// durability=available: the history of moves says that something may be missing.
bool is_loss_told()
{
    return std::ranges::any_of(world().hosts, [](const auto& host) {
        return std::ranges::any_of(host->histories, [](const auto& history) {
            return std::ranges::any_of(history.second, [](const auto& entry) {
                const auto* move = std::get_if<mmm::model::MoveEntry>(&entry);
                return move == nullptr || !move->possible_loss.empty();
            });
        });
    });
}

bool has_logged(const Host& host, const Gtid& gtid)
{
    const auto& logged = host.database.log.transactions();
    return std::ranges::find(logged, gtid, &Transaction::gtid) != logged.end();
}

/// Also what relay_log_recovery has passed over: the files still hold that.
bool has_unapplied(const Host& host)
{
    return std::ranges::any_of(
        host.database.replica.relay_log(),
        [&](const Transaction& transaction) { return !has_logged(host, transaction.gtid); });
}

/// Clients or an administrator wrote what the other host has not got.
bool has_more(const Host& one, const Host& other)
{
    return std::ranges::any_of(
        one.database.log.transactions(), [&](const Transaction& transaction) {
            const bool is_a_write =
                transaction.write != 0 || transaction.kind == Transaction::Kind::administrator;
            return is_a_write && !has_logged(other, transaction.gtid);
        });
}

/// Each has what the other lacks: whose data counts, only an operator can say.
bool have_diverged(const Host& one, const Host& other)
{
    return has_more(one, other) && has_more(other, one);
}

/// Among those that are left.
bool has_any_diverged()
{
    std::vector<const Host*> left;
    for (const auto& host : world().hosts) {
        if (!host->is_lost) {
            left.push_back(host.get());
        }
    }
    return left.size() == 2 && have_diverged(*left.front(), *left.back());
}

/// The slave has followed a master on which an administrator wrote, and the other master has writes
/// that the slave lacks (docs/reliability.md).
bool is_split_by_hand()
{
    const auto& hosts = world().hosts;
    const auto& slave = *hosts.back();
    return std::ranges::any_of(slave.database.log.transactions(), [&](const Transaction& one) {
        const auto author = one.gtid.server_id();
        const auto& other = *hosts[author == hosts[0]->server_id ? 1 : 0];
        return one.kind == Transaction::Kind::administrator && author != slave.server_id &&
               !has_logged(other, one.gtid) && has_more(other, slave);
    });
}

/// The first write of the writer that a replica has passed by; 0 for none. What it has not applied
/// yet is still to come.
int first_passed_by(const Database& writer, const Database& replica)
{
    WriteSet theirs(replica.writes());
    for (const auto& transaction : replica.replica.relay_log()) {
        theirs.add(transaction.write);
    }
    const auto has = [&](int number) { return theirs.has(number); };
    const auto all = writer.writes();
    const auto last = std::find_if(all.rbegin(), all.rend(), has).base();
    const auto missing = std::find_if_not(all.begin(), last, has);
    return missing == last ? 0 : *missing;
}

bool is_open(const Host& host)
{
    // Without the kernel's help a fenced writer takes writes, and must not confirm any.
    const bool is_cut_off =
        world().has_lease_run_out(host) || (host.is_fenced && world().rules.are_leases_flushed);
    return host.powered && host.database.listens() && !host.database.read_only && !is_cut_off;
}

std::string told(const Host& host, const std::string& attribute)
{
    const auto& all = world().attributes.of_all(attribute);
    const auto found = all.find(host.name);
    return found == all.end() ? std::string() : found->second;
}

/// The number of the host's last term in the configuration; 0 for none.
std::uint64_t last_term(const Host& host)
{
    const auto record = mmm::model::WriterRecord::parse(
        world().attributes.permanent(host.name, world().attribute("writer")));
    return record ? record->move : 0;
}

std::uint64_t last_term()
{
    return std::max(last_term(*world().hosts[0]), last_term(*world().hosts[1]));
}

/// The last writer, while its term says that it is alone.
const Host* writer_alone()
{
    for (const auto& host : world().hosts) {
        const auto record = mmm::model::WriterRecord::parse(
            world().attributes.permanent(host->name, world().attribute("writer")));
        if (record && record->move == last_term() && record->is_alone()) {
            return host.get();
        }
    }
    return nullptr;
}

/// A host that is lost before its first monitor has confirmed nothing.
bool can_go_alone()
{
    return world().rules.continues_alone &&
           std::ranges::all_of(world().hosts, [](const auto& host) {
               return world().only_votes(*host) ||
                      !world()
                           .attributes.permanent(host->name, world().attribute("continue"))
                           .empty();
           });
}

/// Why the host is not ONLINE, as it has told the cluster.
HostReason told_reason(const Host& host)
{
    return mmm::model::parse_reason(
               told(host, world().attribute("why")), told(host, world().attribute("reason")))
        .kind;
}

/// It followed a host on which an administrator wrote, until another one became the writer.
bool has_got_what_the_writer_lacks(const Host& host)
{
    const auto* writer = world().pacemaker.promoted();
    return std::ranges::any_of(host.database.log.transactions(), [&](const auto& transaction) {
        return transaction.kind == Transaction::Kind::administrator &&
               (writer == nullptr || !has_logged(*writer, transaction.gtid));
    });
}

/// A power cut has taken unsynced commits from it that another host has. MySQL's replication does
/// not bring a server its own transactions.
bool has_lost_its_own(const Host& host)
{
    const auto is_missing = [&](const Transaction& transaction) {
        return transaction.gtid.server_id() == host.server_id &&
               !has_logged(host, transaction.gtid);
    };
    return world().rules.server == mmm::model::ServerFamily::mysql &&
           host.database.has_lost_power_unsynced() &&
           std::ranges::any_of(world().hosts, [&](const auto& other) {
               return std::ranges::any_of(other->database.log.transactions(), is_missing);
           });
}

/// The last writer cannot vouch for its commits then, as if it were lost. With a single blow a
/// replica can, unless the writer was alone.
bool has_writer_lost_power_unsynced()
{
    return std::ranges::any_of(world().hosts, [](const auto& host) {
        return host->database.has_lost_power_unsynced() && last_term(*host) == last_term() &&
               (world().blows > 1 || writer_alone() == host.get());
    });
}

/// A host may wait for an operator's decision about what it alone has: what an administrator wrote
/// there, or where it came from, what it kept as the last writer before another host took over all
/// the same, a cancelled commit, or with durability=available what nobody else got in time. Or it
/// waits to be rebuilt, because it has lost its own.
bool is_set_apart(const Host& host)
{
    return told_reason(host) == HostReason::quarantine &&
           (!world().rules.is_lossless || host.database.has_administrators_writes() ||
            host.database.has_kept_its_own() || world().clients.has_unguarded_commit(host) ||
            has_got_what_the_writer_lacks(host) || has_lost_its_own(host));
}

/// I8: what an ONLINE host tells the cluster only while something is wrong, or under way.
std::string left_behind()
{
    for (const auto& host : world().hosts) {
        if (told(*host, world().attribute("state")) != "ONLINE") {
            continue;
        }
        for (const auto row : std::to_array<mmm::model::Stored>(
                 {"progress", "unproven", "unreached", "refusal", "gone"})) {
            const auto name = world().attribute(row);
            if (!told(*host, name).empty() ||
                !world().attributes.permanent(host->name, name).empty()) {
                return cat(name, " is left at ", host->name);
            }
        }
    }
    return {};
}

} // namespace

void Judge::blame(const std::string& what)
{
    if (verdict_.empty()) {
        verdict_ = what;
        world().story.tell("", cat("=== ", what));
    }
}

void Judge::opened(Host& host)
{
    host.database.is_opened_by_hand = false;
    world().story.tell(host.name, "is open for writes");
    for (const auto& other : world().hosts) {
        if (other.get() != &host && is_open(*other) && !other->database.is_opened_by_hand) {
            blame(cat("two servers accept writes: ", other->name, " and ", host.name));
        }
    }
    const auto& rules = world().rules;
    const auto lost = first_lost(host.database);
    const bool is_accepted = std::exchange(accepted_for_, nullptr) == &host;
    if (lost != 0 && rules.is_lossless && !is_accepted) {
        blame(cat(
            host.name, " has become the writer without write ", lost, ", which was acknowledged"));
    }
    const auto move = last_term(host);
    const bool is_new = move == last_term() && move > (tenures_.empty() ? 0 : tenures_.back().move);
    if (!is_new && !rules.is_administered) { // an act may have taken the numbers away
        blame(cat(host.name, " has opened without a new term on record"));
    }
    last_opened_ = &host;
    tenures_.push_back({&host, move, world().scheduler.now()});
    if (rules.is_administered) {
        lost_at_opening_ = lost;
        world().clients.expect_only(host.database.writes());
    }
}

void Judge::read_history(const mmm::model::HistoryEntry& entry)
{
    const auto* move = std::get_if<mmm::model::MoveEntry>(&entry);
    if (lost_at_opening_ != 0 && move != nullptr && move->to == last_opened_->name &&
        move->number == tenures_.back().move &&
        ((move->possible_loss.empty() && move->overrides.empty()) || !move->settled.empty())) {
        blame(
            cat(move->to,
                " has become the writer without write ",
                lost_at_opening_,
                ", and the history says that nothing is lost"));
    }
}

bool Judge::has_writer()
{
    const auto* writer = world().pacemaker.promoted();
    return writer != nullptr && is_open(*writer);
}

bool Judge::lacks_writes(const Host& host)
{
    return first_lost(host.database) != 0;
}

bool Judge::has_all_it_needs() const
{
    using enum Fault::Kind;
    return !has_accepted_loss_ && std::ranges::none_of(world().hosts, [this](const auto& host) {
        // A new name leaves nothing to tell which of two diverged masters wrote last
        // (reliability.md).
        const bool has_diverged =
            world().rules.resource != Rules().resource &&
            told(*host, world().attribute("refusal")).find("diverged") != std::string::npos;
        return host->is_lost || has_diverged ||
               was_hit(*host, {reinstall, rename_host, write_by_hand, open_by_hand});
    });
}

void Judge::accept_loss(const Host& host)
{
    accepted_for_ = &host;
    has_accepted_loss_ = true;
}

bool Judge::was_last_to_open(const Host& host) const
{
    return last_opened_ == &host || last_opened_ == nullptr || last_term(host) == last_term();
}

void Judge::promoted(Host& host)
{
    // A promotion that is put off succeeds, too. What somebody opens meanwhile the next monitor
    // closes.
    const auto score = world().attributes.in_status(host.name, "master-" + world().rules.resource);
    const bool is_put_off = score == std::to_string(mmm::model::score::never);
    if (host.database.is_opened_by_hand && is_open(host) && !is_put_off &&
        (tenures_.empty() || tenures_.back().move != last_term(host))) {
        opened(host);
        tenures_.back().opened_at = hits_[{&host, Fault::Kind::open_by_hand}];
    }
}

void Judge::refused(const Host& host)
{
    if (host.database.listens() && host.database.replica.applies_for_long() &&
        !is_set_apart(host)) {
        blame(cat(host.name, " has to begin a long statement anew, because its promotion failed"));
    }
}

void Judge::acknowledged(const Host& by)
{
    if (&by == last_opened_) {
        tenures_.back().heard_at = world().scheduler.now();
    } else if (last_opened_ != nullptr && tenures_.back().heard_at != 0) {
        blame(cat(by.name, " acknowledges a write after ", last_opened_->name, " has begun to"));
    }
}

void Judge::gave_gtid(const Host& host, const Gtid& gtid)
{
    auto& highest = given_[{gtid.domain, gtid.server}];
    if (gtid.sequence > highest) {
        highest = gtid.sequence;
        return;
    }
    for (const auto& other : world().hosts) {
        const auto& received = other->database.replica.relay_log();
        const bool has_it = has_logged(*other, gtid) ||
                            std::ranges::find(received, gtid, &Transaction::gtid) != received.end();
        if (has_it && !other->is_lost) {
            blame(
                cat(host.name, " gives a GTID a second time, and ", other->name, " has the first"));
        }
    }
}

void Judge::hit(const Host& host, Fault::Kind kind)
{
    hits_[{&host, kind}] = world().scheduler.now();
    may_move_any_ = may_move_any_ || kind == Fault::Kind::move_writer;
    if (host.executor_works(world().scheduler.now())) {
        without_executor_.erase(&host);
    }
}

bool Judge::was_hit(const Host& host, std::initializer_list<Fault::Kind> kinds) const
{
    return std::ranges::any_of(kinds, [&](auto kind) { return hits_.contains({&host, kind}); });
}

bool Judge::was_guard_hindered(const Host& host, Time cancelled_at) const
{
    using enum Fault::Kind;
    constexpr Time time_to_hold = 500 * millisecond;
    return was_hit(host, {kill_mond}) || host.tools_fail_until > cancelled_at ||
           std::ranges::any_of(hits_, [&](const auto& hit) {
               const auto [where, kind] = hit.first;
               const bool stops_corosync = kind == cut_power || kind == lose_host ||
                                           kind == cut_network || kind == kill_cluster;
               return hit.second > cancelled_at - time_to_hold &&
                      (stops_corosync || (where == &host && kind == kill_server));
           });
}

void Judge::demoted(const Host& host)
{
    using enum Fault::Kind;
    const bool has_cause = may_move_any_ || was_hit(
                                                host,
                                                {kill_server,
                                                 cut_power,
                                                 lose_host,
                                                 cut_network,
                                                 stand_by,
                                                 start_by_hand,
                                                 kill_program,
                                                 kill_cluster,
                                                 freeze_executor});
    if (&host == last_opened_ && !has_cause) {
        blame(cat(host.name, " loses the writer's role, and nothing has happened to it"));
    }
}

void Judge::lost_quorum()
{
    may_move_any_ = true;
    without_quorum_.clear(); // there may have been quorum between two looks
}

void Judge::look_at_leases()
{
    const auto now = world().scheduler.now();
    const auto lease = world().configuration.settings.lease.count() * second;
    for (const auto& host : world().hosts) {
        const auto& server = host->database;
        const bool is_guarded = is_open(*host) && !server.is_opened_by_hand &&
                                !was_hit(*host, {Fault::Kind::kill_mond});
        const auto look = [&](std::map<const Host*, Time>& since, bool has_sign) {
            if (has_sign || !is_guarded) {
                since.erase(host.get());
            } else if (now - since.try_emplace(host.get(), now).first->second > lease) {
                blame(cat(host->name, " accepts writes after the end of its lease"));
            }
        };
        look(without_executor_, host->executor_works(now));
        look(without_quorum_, world().pacemaker.has_quorum(*host));
    }
}

std::string Judge::why_not_well() const
{
    const auto& now = world();
    const auto* writer = now.pacemaker.promoted();
    if (writer == nullptr || !is_open(*writer)) {
        return "there is no writer";
    }
    const bool is_alone = std::ranges::all_of(now.hosts, [&](const auto& host) {
        return host.get() == writer || host->is_lost || is_set_apart(*host) ||
               now.only_votes(*host);
    });
    // Without a replica a lossless writer waits for an operator's decision.
    const bool may_wait = is_alone && now.rules.is_lossless && !can_go_alone();
    if (!may_wait && now.scheduler.now() - now.clients.last_acknowledged_at() > quiet_limit) {
        return "no write is acknowledged";
    }
    for (const auto& host : now.hosts) {
        if (host->is_lost) {
            continue;
        }
        if (!host->runs_cluster || !now.pacemaker.is_member(*host)) {
            return cat(host->name, " is not in the cluster");
        }
        if (now.only_votes(*host)) {
            continue;
        }
        if (!host->database.listens()) {
            return cat("the server of ", host->name, " does not run");
        }
        if (host.get() == writer || is_set_apart(*host)) {
            continue;
        }
        const auto& replica = host->database.replica;
        if (replica.source() != &writer->database) {
            return cat(host->name, " does not follow the writer");
        }
        if (replica.receiver() != Replica::Receiver::running || !replica.applier_runs()) {
            return cat(host->name, " does not replicate");
        }
        // One that has failed too often gets no role for a while.
        const bool may_wait_longer = told_reason(*host) == HostReason::flapping;
        if (told(*host, world().attribute("state")) != "ONLINE" && !may_wait_longer) {
            return cat(host->name, " is not ONLINE");
        }
    }
    if (!is_alone && writer_alone() != nullptr) {
        return "the writer's term still says that it is alone";
    }
    const auto left = left_behind();
    return left.empty() ? why_moves_are_untrue(tenures_) : left;
}

bool Judge::may_wait_for_operator()
{
    const auto& now = world();
    const auto lost =
        std::ranges::find_if(now.hosts, [](const auto& host) { return host->is_lost; });
    const bool is_somebody_lost = lost != now.hosts.end();
    const bool may_lack =
        now.rules.is_lossless &&
        (now.blows > 1 || (is_somebody_lost && ((*lost)->database.has_administrators_writes() ||
                                                writer_alone() == lost->get())));
    // MySQL does not tell what an administrator wrote from a writer's last words, so that such a
    // master is not promoted either.
    const bool tells_apart = now.rules.server == mmm::model::ServerFamily::mariadb;
    const bool is_master_apart = std::ranges::any_of(now.hosts, [&](const auto& host) {
        return host->name != "slave1" &&
               (is_set_apart(*host) || has_lost_its_own(*host) ||
                (!tells_apart && host->database.has_administrators_writes()));
    });
    // It is left alone, with the writes that it has received and not applied.
    const bool is_any_kept_back = std::ranges::any_of(
        now.hosts, [](const auto& host) { return is_set_apart(*host) && has_unapplied(*host); });
    const auto* writer = now.pacemaker.promoted(); // also one whose promotion has just failed
    const bool misses_the_lost =
        is_somebody_lost && (may_lack || is_master_apart || is_any_kept_back ||
                             (!now.rules.is_lossless && has_any_diverged()));
    return (writer == nullptr || !is_open(*writer)) &&
           (misses_the_lost || (!tells_apart && is_split_by_hand()) ||
            (now.rules.is_lossless && has_writer_lost_power_unsynced()));
}

void Judge::settle()
{
    const auto& writer = *world().pacemaker.promoted();
    const auto lost = first_lost(writer.database);
    if (lost != 0 && world().rules.is_lossless) {
        blame(cat("write ", lost, " was acknowledged, and ", writer.name, " does not have it"));
    } else if (lost != 0 && !is_loss_told()) {
        blame("acknowledged writes are lost, and the history of moves does not tell of it");
    }
    WriteSet writes;
    for (const auto& transaction : writer.database.log.transactions()) {
        if (transaction.write > 0 && writes.has(transaction.write)) {
            blame(cat(writer.name, " has executed write ", transaction.write, " twice"));
        }
        writes.add(transaction.write);
    }
    for (const auto& host : world().hosts) {
        const auto& theirs = host->database.log.transactions();
        const bool is_out =
            world().rules.is_administered && told(*host, world().attribute("state")) != "ONLINE";
        if (host.get() == &writer || host->is_lost || is_out || is_set_apart(*host)) {
            continue;
        }
        for (const auto& transaction : theirs) {
            if (transaction.write != 0 && !writes.has(transaction.write)) {
                blame(
                    cat(host->name,
                        " serves, and has write ",
                        transaction.write,
                        ", which the writer ",
                        writer.name,
                        " has not"));
                return;
            }
        }
        const auto missing = first_passed_by(writer.database, host->database);
        if (missing != 0) {
            blame(cat(host->name, " serves, and will never get write ", missing));
            return;
        }
    }
}

} // namespace simulation
