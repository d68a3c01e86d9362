// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Holds the invariants of tests/faults/README.md against what happens: some at once, the others
// when a history has come to its end.
#pragma once

#include "lib/model/history/move_history.h"
#include "tests/simulation/binary_log.h"
#include "tests/simulation/faults.h"
#include "tests/simulation/scheduler.h"
#include "tests/simulation/told_moves.h"

#include <cstdint>
#include <initializer_list>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace simulation {

struct Host;

class Judge {
public:
    /// The agent has opened a server for writes.
    void opened(Host& host);
    /// Or it has taken one for the writer that somebody else had opened.
    void promoted(Host& host);
    /// Its promotion has failed, and the cluster restarts its server.
    void refused(const Host& host);
    /// A client heard of a commit from that host.
    void acknowledged(const Host& by);
    /// That host is about to log a new transaction under this GTID.
    void gave_gtid(const Host& host, const Gtid& gtid);
    /// The cluster is about to take the writer's role from that host.
    void demoted(const Host& host);
    /// Faults excuse some things.
    void hit(const Host& host, Fault::Kind kind);
    void lost_quorum();

    void allow_moves() { may_move_any_ = true; }

    /// If that host is the next to open, it may lack acknowledged writes.
    void accept_loss(const Host& host);
    /// A host is about to write this into its history, which an act may delete later.
    void read_history(const mmm::model::HistoryEntry& entry);

    [[nodiscard]] const Host* last_opened() const { return last_opened_; }

    [[nodiscard]] static bool has_writer();
    /// Of those that were acknowledged.
    [[nodiscard]] static bool lacks_writes(const Host& host);
    /// Each host is there with its name and its data, and no person has made them diverge.
    [[nodiscard]] bool has_all_it_needs() const;

    /// A fault may have kept the commit guard from recording a commit that was cancelled then.
    [[nodiscard]] bool was_guard_hindered(const Host& host, Time cancelled_at) const;

    /// Each second: no writer outlasts its lease (docs/fencing.md).
    void look_at_leases();

    /// Or it has the last term, and has not got as far as to open.
    [[nodiscard]] bool was_last_to_open(const Host& host) const;

    /// All is as it should be when nothing has been broken for a while (I4 to I6); else why not.
    [[nodiscard]] std::string why_not_well() const;

    /// There is no writer, and a host is lost that may have had what the others lack.
    [[nodiscard]] static bool may_wait_for_operator();

    /// What became of the cluster at the end.
    void settle();

    /// The first thing that must not happen; empty when nothing did.
    [[nodiscard]] const std::string& verdict() const { return verdict_; }

    void blame(const std::string& what);

private:
    [[nodiscard]] bool was_hit(const Host& host, std::initializer_list<Fault::Kind> kinds) const;

    std::string verdict_;
    std::map<std::pair<const Host*, Fault::Kind>, Time> hits_; ///< when last
    bool may_move_any_ = false; ///< an operator has asked for a move, or there was no quorum
    // Since when each host has been open without that sign of its cluster.
    std::map<const Host*, Time> without_executor_;
    std::map<const Host*, Time> without_quorum_;
    /// The highest number that was given, by domain and server.
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint64_t> given_;
    std::vector<Tenure> tenures_;
    const Host* last_opened_ = nullptr;
    const Host* accepted_for_ = nullptr;
    bool has_accepted_loss_ = false;
    int lost_at_opening_ = 0; ///< the first write that the last opening has lost
};

} // namespace simulation
