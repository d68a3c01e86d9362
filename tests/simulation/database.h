// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A simulated server: its process, its commits with semi-synchronous replication (AFTER_SYNC), and
// what a crash leaves, as far as both families do the same. A commit is logged, then acknowledged,
// then visible. The SQL that the agent sends is in statements.h.
#pragma once

#include "tests/simulation/binary_log.h"
#include "tests/simulation/replica.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace simulation {

struct Host;

/// What becomes of a commit.
enum class Fate {
    acknowledged, ///< whoever wrote it is told of it
    cancelled,    ///< the same, but because a query was killed: no replica has acknowledged it
    untold,       ///< it is committed, but the session was ended
    unknown       ///< the server is gone: its recovery decides
};

/// rpl_semi_sync_master_*, or rpl_semi_sync_source_*, and what the server makes of them.
struct SemiSync {
    bool enabled = false;
    bool active = false; ///< off while commits go on alone
    bool waits_alone = true;
    std::uint64_t timeout_ms = 10000;
    bool replica_enabled = false;
    std::uint64_t acknowledged = 0;   ///< commits so far
    std::uint64_t unacknowledged = 0; ///< commits that went on without a replica
    std::uint64_t replies = 0;        ///< of replicas
};

/// Of a client whose commit is under way.
struct ClientSession {
    int number;
    bool is_killed;
};

class Database {
public:
    Database(const Database&) = delete;
    Database& operator=(const Database&) = delete;
    Database(Database&&) = delete;
    Database& operator=(Database&&) = delete;
    virtual ~Database() = default;

    [[nodiscard]] Host& host() const { return host_; }

    // The process

    /// 0 when there is none.
    [[nodiscard]] int pid() const { return pid_; }

    [[nodiscard]] bool listens() const { return listens_; }

    /// Each start begins another one: who was connected is not any more.
    [[nodiscard]] std::uint64_t life() const { return life_; }

    /// Since when it is there, for what it says of its work while it starts.
    [[nodiscard]] Time launched_at() const { return launched_at_; }

    /// Recovers first; `rolls_back`: a server that can do so takes back what is logged and not
    /// committed.
    void launch(bool rolls_back);
    /// SIGTERM: gone a while later.
    void end();
    /// SIGKILL.
    void crash();
    /// The log and the data lose the same end, of what was not synced.
    void lose_power();
    /// While it does not run: it is as after its installation.
    void erase();

    // Writes

    using Answer = std::function<void(Fate fate)>;
    void write(Transaction transaction, Answer answer);
    /// Logs what the applier has executed.
    void commit(const Transaction& transaction, Answer answer);

    /// Of somebody whom read_only does not stop: something else may.
    [[nodiscard]] virtual bool lets_write(Transaction::Kind /*kind*/) const { return true; }

    /// How many commits are logged and not visible yet, acknowledged or not.
    [[nodiscard]] std::size_t under_way() const { return committing_.size() + waiting_.size(); }

    [[nodiscard]] std::vector<Gtid> gtids_under_way() const;

    /// What is committed, in its order.
    [[nodiscard]] std::vector<int> writes() const;

    /// An administrator has written data on this very server.
    [[nodiscard]] bool has_administrators_writes() const;

    /// The storage engine's log is written in order: what was committed before is known as well.
    void flush_commits() { noted_ = committed_; }

    /// Crash recovery has committed what nobody else may have got: then this was the last writer,
    /// or could not do otherwise.
    [[nodiscard]] bool has_kept_its_own() const { return has_kept_its_own_; }

    /// A power cut has met commits that were not synced: nobody knows what they were.
    [[nodiscard]] bool has_lost_power_unsynced() const { return has_lost_power_unsynced_; }

    // Semi-synchronous replication

    SemiSync semi_sync;
    [[nodiscard]] unsigned semi_sync_replicas() const;

    [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }

    void acknowledged_up_to(std::size_t end);
    /// A replica has come or gone, or a setting has changed.
    void look_at_semi_sync();
    [[nodiscard]] std::vector<ClientSession> sessions() const;
    void end_session(int session);
    /// KILL QUERY for the client's write, if its commit still waits.
    void cancel(int write);

    // Settings and positions

    /// sync_binlog and innodb_flush_log_at_trx_commit are 1, as in the option file.
    bool syncs_commits = true;
    Time syncs_on_since = 0; ///< 0 unless SET GLOBAL has switched them on again
    bool read_only = true;
    bool is_opened_by_hand = false; ///< by an administrator, whom nobody can hinder
    /// The host could not write its note of a promotion: crash recovery does not know then that
    /// there is something to roll back.
    bool has_opened_unnoted = false;
    bool closing = false; ///< somebody waits for read_only: new writes wait as well
    BinaryLog log;
    Replica& replica; ///< its side of replication

    /// Replaces what a file of the log has behind the transaction at `end` by so many that it had
    /// before. False when that is not simulated.
    virtual bool
    change_end(const BinaryLog::File& /*file*/, std::size_t /*end*/, std::size_t /*restored*/)
    {
        return false;
    }

protected:
    Database(Host& host, std::unique_ptr<Replica> its_replica);

    // What each family does in its own way

    virtual void erased() = 0;

    /// After a crash: takes back what is not to be committed.
    virtual void take_back_unacknowledged() {}

    /// A power cut has taken it out of the log and the data.
    virtual void lost(const Transaction& /*transaction*/) {}

    [[nodiscard]] virtual bool can_take_back(Transaction::Kind /*kind*/) const { return true; }

    /// Crash recovery has committed what was only logged.
    virtual void recovered(const Transaction& /*transaction*/) {}

    /// Its option file and the agent's options say how it begins.
    virtual void begin_closed(bool rolls_back) = 0;

    virtual void committed(const Transaction& /*transaction*/) {}

    [[nodiscard]] virtual Gtid next_gtid() = 0;
    /// A commit waits no longer for a replica when its session is killed.
    [[nodiscard]] virtual bool is_released_by_kill() const = 0;
    /// Clients hear of commits that waited for a replica when the server got SIGTERM.
    [[nodiscard]] virtual bool tells_when_it_ends() const = 0;

    /// Of these the disk tells after a crash that they were committed.
    [[nodiscard]] std::size_t noted() const { return noted_; }

    /// While it does not run: the log ends there now.
    void cut_log(std::size_t end);
    /// The log has got so many more in its middle.
    void log_grew(std::size_t at, std::size_t count);

private:
    struct Commit {
        std::size_t end;
        int session;
        bool is_clients; ///< not the applier's
        bool killed;
        Answer answer;
        bool is_cancelled = false;
        Time takes = 0; ///< in the storage engine
        // Known once it waits for no replica any more.
        Fate fate = Fate::unknown;
        Time visible_at = 0;
    };

    void go_on();
    void make_visible(Time until);
    void lose_unsynced();
    void tell_replicas() const;
    void begin_to_listen(bool rolls_back, bool was_last);
    void gone();

    Host& host_;
    std::unique_ptr<Replica> own_replica_;
    int pid_ = 0;
    bool listens_ = false;
    std::uint64_t life_ = 0;
    Time launched_at_ = 0;
    std::deque<Commit> waiting_;    ///< for a replica
    std::deque<Commit> committing_; ///< before those in the log
    std::vector<Time> unsynced_;    ///< when each of the log's last transactions was written
    std::size_t committed_ = 0;
    bool has_kept_its_own_ = false;
    bool has_lost_power_unsynced_ = false;
    std::size_t noted_ = 0;
    std::size_t acknowledged_to_ = 0;
    int sessions_ = 100;
};

} // namespace simulation
