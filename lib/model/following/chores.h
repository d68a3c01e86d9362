// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides what the replication of a host that is not the writer needs next. The actions start,
// notify and monitor all use this decision. Pure.
#pragma once

#include "lib/model/following/repair.h"
#include "lib/model/notes/role.h"
#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"

#include <optional>
#include <string>

namespace mmm::model {

struct ReplicaSituation {
    Role role;
    HostFacts self;
    /// The writer, once Chore::ask_writer has been done.
    std::optional<HostFacts> writer = std::nullopt;
    /// True if commits on the writer wait without a timeout, and none has completed for seconds.
    /// The writer counts the connection of a lost replica as a replica for minutes.
    bool is_writer_stuck = false;
    /// True if the host has just learned of this writer, and has not compared their data yet.
    bool is_news = false;
    /// True if the host's binlog has local transactions not yet compared with the writer's.
    bool has_new_own_writes = false;
    /// True if the host may lack transactions that it has acknowledged. `needs_goal`: the GTID set
    /// that it must reach to be proven again is not known yet.
    bool is_unproven = false;
    bool needs_goal = false;
    std::optional<WriterRecord> own_term = std::nullopt;
    /// Chores that put load on the writer are not done at every monitor.
    bool may_compare_quarantine = true;
    bool may_renew_login = true;
    bool may_repair = true;
    bool has_fetched_again = false; ///< as for diagnose()
    bool has_damage = false;        ///< InnoDB has reported that
};

enum class Chore {
    nothing,
    ask_writer,
    follow,             ///< compare the data, and point replication at the writer
    repair,             ///< the same, for an applier that can go on (repair.h)
    stop_acknowledging, ///< become a bystander, and report the host's GTID set to the cluster
    take_back_bound,    ///< withdraw that report before a former bystander acknowledges again
    restart_receiver,   ///< so that the receiver acknowledges
    make_room,          ///< free a connection on the writer
    renew_login
};

struct Reconciliation {
    Chore chore = Chore::nothing;
    std::string warning = {}; ///< for the log; empty when nothing unusual has happened
};

Reconciliation plan_reconcile(const ReplicaSituation& situation);

/// Empty unless only new data helps.
std::optional<Defect> find_defect(const ReplicaSituation& situation);

/// Returns why a host must not send semi-sync acknowledgements; empty if it may. A master always
/// acknowledges: it can be promoted, and then removes its replication delay. `log_fault`: why the
/// host's binary log lacks some of what the host executes.
std::string why_bystander(const HostFacts& host, const std::string& log_fault);

/// True if the host has replicated from the writer of `term`, and its server has since discarded
/// the relay log without reconnecting to that writer.
bool has_dropped_relay_log(const ServerFacts& self, const WriterRecord& term);

} // namespace mmm::model
