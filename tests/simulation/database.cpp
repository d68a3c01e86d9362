// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/database.h"

#include "lib/base/cat.h"
#include "tests/simulation/mond.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace simulation {

Database::Database(Host& host, std::unique_ptr<Replica> its_replica)
    : replica(*its_replica)
    , host_(host)
    , own_replica_(std::move(its_replica))
{
}

void Database::launch(bool rolls_back)
{
    auto& now = world();
    pid_ = static_cast<int>(now.next_pid());
    ++life_;
    launched_at_ = now.scheduler.now();
    // A real one takes up to 3 s. Nobody wants to wait for the very first start.
    const auto longest = life_ == 1 ? 800 * millisecond : 3 * second;
    const auto recovery =
        World::delay(host_.luck, 100 * millisecond, longest) + std::exchange(host_.slow_start, 0);
    // By what the cluster knows now the agent has decided what recovery does.
    const bool was_last = now.judge.was_last_to_open(host_);
    now.scheduler.after(recovery, [this, rolls_back, was_last, life = life_] {
        if (life == life_ && pid_ != 0) {
            begin_to_listen(rolls_back, was_last);
        }
    });
}

void Database::begin_to_listen(bool rolls_back, bool was_last)
{
    replica.server_begins();
    if (log.files().back().in_use && rolls_back) {
        take_back_unacknowledged();
    }
    bool has_own = false;
    bool must_keep = false;
    for (auto i = committed_; i < log.size(); ++i) {
        const auto& transaction = log.transactions()[i];
        has_own = has_own || transaction.gtid.server_id() == host_.server_id;
        must_keep = must_keep || !can_take_back(transaction.kind);
        recovered(transaction);
    }
    if (has_own) {
        has_kept_its_own_ = must_keep || was_last || has_opened_unnoted;
    }
    committed_ = log.size();
    noted_ = committed_;
    acknowledged_to_ = 0;
    log.begin_file();
    unsynced_.clear();
    syncs_commits = true;
    semi_sync = {};
    read_only = true;
    is_opened_by_hand = false;
    has_opened_unnoted = false;
    closing = false;
    begin_closed(rolls_back);
    listens_ = true;
}

void Database::end()
{
    auto& now = world();
    now.scheduler.after(
        World::delay(host_.luck, 50 * millisecond, 600 * millisecond), [this, life = life_] {
            if (life != life_ || pid_ == 0) {
                return;
            }
            if (!listens_) {
                gone(); // in the middle of its recovery, which begins anew with the next start
                return;
            }
            for (auto& commit : waiting_) {
                commit.killed = commit.killed || !tells_when_it_ends();
            }
            semi_sync.active = false; // what waits is committed all the same
            go_on();
            make_visible(std::numeric_limits<Time>::max());
            log.close_file();
            unsynced_.clear();
            noted_ = committed_;
            gone();
        });
}

void Database::crash()
{
    if (pid_ == 0) {
        return;
    }
    // The commit of the last transaction may not have been written by itself.
    const bool is_last_known = committed_ <= noted_ || !host_.luck.percent(30);
    noted_ = is_last_known ? committed_ : committed_ - 1;
    gone();
}

void Database::lose_power()
{
    // One monitor flushes the files, and the next one amends the record.
    constexpr Time time_to_see = 7 * second;
    const bool were_just_off =
        syncs_on_since != 0 && world().scheduler.now() - syncs_on_since < time_to_see;
    has_lost_power_unsynced_ |= listens_ && (!syncs_commits || were_just_off);
    crash();
    lose_unsynced();
    replica.lose_unsynced();
}

void Database::lose_unsynced()
{
    const auto young = std::ranges::count_if(std::exchange(unsynced_, {}), [](Time written) {
        return world().scheduler.now() - written < written_back_after;
    });
    if (young == 0) {
        return;
    }
    has_lost_power_unsynced_ = true;
    const auto& logged = log.transactions();
    const std::vector<Transaction> end(logged.end() - host_.luck.between(0, young), logged.end());
    cut_log(log.size() - end.size());
    for (const auto& transaction : end) {
        lost(transaction);
        replica.lose_applied(transaction.gtid);
    }
    world().story.tell(host_.name, mmm::cat("loses ", end.size(), " commits that were not synced"));
}

void Database::erase()
{
    log = {};
    log.close_file();
    unsynced_.clear();
    committed_ = noted_ = 0;
    has_kept_its_own_ = has_opened_unnoted = false;
    erased();
    replica.forget_source();
}

void Database::gone()
{
    ++life_;
    pid_ = 0;
    listens_ = false;
    replica.server_ended();
    if (host_.mond) {
        host_.mond->server_ended();
    }
    for (const auto& other : world().hosts) {
        other->database.replica.source_ended(*this);
    }
    for (auto* commits : {&committing_, &waiting_}) {
        for (auto& commit : std::exchange(*commits, {})) {
            commit.answer(Fate::unknown);
        }
    }
}

void Database::write(Transaction transaction, Answer answer)
{
    transaction.gtid = next_gtid();
    world().judge.gave_gtid(host_, transaction.gtid);
    commit(transaction, std::move(answer));
}

void Database::commit(const Transaction& transaction, Answer answer)
{
    log.append(transaction);
    if (syncs_commits) {
        unsynced_.clear();
    } else {
        unsynced_.push_back(world().scheduler.now());
    }
    const auto end = log.size();
    const auto session = ++sessions_;
    const bool is_clients = transaction.gtid.server_id() == host_.server_id;
    waiting_.push_back({end, session, is_clients, false, std::move(answer)});
    waiting_.back().takes =
        (is_clients ? std::exchange(host_.slow_commit, 0) : 0) +
        (world().rules.commits_take_time ? World::delay(host_.luck, 50, 2 * millisecond) : 0);
    tell_replicas();
    constexpr std::uint64_t beyond_any_run_ms = 86'400'000;
    if (semi_sync.enabled && semi_sync.active && semi_sync.timeout_ms < beyond_any_run_ms) {
        const auto limit = static_cast<Time>(semi_sync.timeout_ms) * millisecond;
        world().scheduler.after(limit, [this, session, life = life_] {
            const auto late = std::ranges::find(waiting_, session, &Commit::session);
            if (life == life_ && late != waiting_.end()) {
                semi_sync.active = false;
                go_on();
            }
        });
    }
    go_on();
}

/// Hands commits to the storage engine in the order of the log, as far as they need not wait.
void Database::go_on()
{
    const auto may_commit = [this](const Commit& commit) {
        return !semi_sync.enabled || !semi_sync.active ||
               ((commit.killed || commit.is_cancelled) && is_released_by_kill()) ||
               commit.end <= acknowledged_to_;
    };
    while (!waiting_.empty() && may_commit(waiting_.front())) {
        auto commit = std::move(waiting_.front());
        waiting_.pop_front();
        commit.fate = Fate::acknowledged;
        if (commit.end <= acknowledged_to_) {
            ++semi_sync.acknowledged;
        } else if (semi_sync.enabled) {
            ++semi_sync.unacknowledged;
            commit.fate = semi_sync.active ? Fate::cancelled : commit.fate;
        }
        auto& scheduler = world().scheduler;
        const auto takes = commit.takes;
        commit.visible_at = scheduler.now() + takes;
        committing_.push_back(std::move(commit));
        if (takes == 0) {
            make_visible(scheduler.now());
        } else {
            scheduler.after(takes, [this] { make_visible(world().scheduler.now()); });
        }
    }
}

/// In the order of the log (binlog_order_commits), so a slow commit holds up those behind it.
void Database::make_visible(Time until)
{
    while (!committing_.empty() && committing_.front().visible_at <= until) {
        const auto commit = std::move(committing_.front());
        committing_.pop_front();
        noted_ = committed_; // with the next group at the latest
        committed_ = commit.end;
        committed(log.transactions()[commit.end - 1]);
        commit.answer(commit.killed ? Fate::untold : commit.fate);
    }
}

void Database::tell_replicas() const
{
    for (const auto& other : world().hosts) {
        other->database.replica.source_has_more(*this);
    }
}

std::vector<int> Database::writes() const
{
    std::vector<int> numbers;
    numbers.reserve(committed_);
    for (std::size_t i = 0; i < committed_; ++i) {
        if (const auto number = log.transactions()[i].write; number != 0) {
            numbers.push_back(number);
        }
    }
    return numbers;
}

bool Database::has_administrators_writes() const
{
    return std::ranges::any_of(log.transactions(), [this](const Transaction& transaction) {
        return transaction.kind == Transaction::Kind::administrator &&
               transaction.gtid.server_id() == host_.server_id;
    });
}

unsigned Database::semi_sync_replicas() const
{
    return static_cast<unsigned>(std::ranges::count_if(world().hosts, [this](const auto& other) {
        return other->database.replica.acknowledges_to(*this);
    }));
}

void Database::acknowledged_up_to(std::size_t end)
{
    ++semi_sync.replies;
    acknowledged_to_ = std::max(acknowledged_to_, end);
    if (end == log.size()) {
        semi_sync.active = semi_sync.enabled; // a replica has caught up
    }
    go_on();
}

void Database::look_at_semi_sync()
{
    if (!semi_sync.waits_alone && semi_sync_replicas() == 0) {
        semi_sync.active = false;
    }
    go_on();
}

std::vector<Gtid> Database::gtids_under_way() const
{
    std::vector<Gtid> gtids;
    gtids.reserve(under_way());
    for (const auto* commits : {&committing_, &waiting_}) {
        for (const auto& commit : *commits) {
            gtids.push_back(log.transactions()[commit.end - 1].gtid);
        }
    }
    return gtids;
}

std::vector<ClientSession> Database::sessions() const
{
    std::vector<ClientSession> sessions;
    for (const auto* commits : {&committing_, &waiting_}) {
        for (const auto& commit : *commits) {
            if (commit.is_clients) {
                sessions.push_back({commit.session, commit.killed});
            }
        }
    }
    return sessions;
}

void Database::end_session(int session)
{
    for (auto* commits : {&committing_, &waiting_}) {
        const auto found = std::ranges::find(*commits, session, &Commit::session);
        if (found != commits->end()) {
            found->killed = true;
            go_on();
        }
    }
}

void Database::cancel(int write)
{
    for (auto& commit : waiting_) {
        commit.is_cancelled |=
            commit.is_clients && log.transactions()[commit.end - 1].write == write;
    }
    go_on();
}

void Database::cut_log(std::size_t end)
{
    log.cut_to(end);
    unsynced_.clear();
    committed_ = std::min(committed_, end);
    noted_ = std::min(noted_, end);
}

void Database::log_grew(std::size_t at, std::size_t count)
{
    committed_ += count;
    noted_ += count;
    acknowledged_to_ += acknowledged_to_ > at ? count : 0;
    for (auto* commits : {&committing_, &waiting_}) {
        for (auto& commit : *commits) {
            commit.end += count;
        }
    }
    for (const auto& other : world().hosts) {
        other->database.replica.source_log_grew(*this, at, count);
    }
}

} // namespace simulation
