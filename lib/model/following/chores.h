// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The one decision of a host that is not the writer: what its replication needs next. Start, notify
// and monitor all come here. Pure.
#pragma once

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
    /// Commits wait there for good, and none has gone on for seconds. The connection of a replica
    /// whose host is lost counts as a replica for minutes.
    bool is_writer_stuck = false;
    /// The host has just heard of this writer, and has not compared its data with the writer's.
    bool is_news = false;
    /// The host's log has transactions of its own that were not compared with the writer's yet.
    bool has_new_own_writes = false;
    /// The host may lack what it has acknowledged; `needs_goal`: nobody has said until when.
    bool is_unproven = false;
    bool needs_goal = false;
    std::optional<WriterRecord> own_term = std::nullopt;
    /// Chores that cost the writer something are not done at every monitor.
    bool may_compare_quarantine = true;
    bool may_renew_login = true;
};

enum class Chore {
    nothing,
    ask_writer,
    follow,             ///< compare the data, and point replication at the writer
    stop_acknowledging, ///< as a bystander, and tell the cluster how far the host had got
    take_back_bound,    ///< before a former bystander acknowledges again
    restart_receiver,   ///< so that the receiver acknowledges
    make_room,          ///< among the writer's connections
    renew_login
};

struct Reconciliation {
    Chore chore = Chore::nothing;
    std::string warning = {}; ///< for the log; empty when nothing unusual has happened
};

Reconciliation plan_reconcile(const ReplicaSituation& situation);

/// Why a host must not acknowledge; empty when the host may. A master always does: it can be
/// promoted, and lifts its delay then. `log_fault`: why
/// the host's binary log does not have all that the host executes.
std::string why_bystander(const HostFacts& host, const std::string& log_fault);

/// The host has received from the writer of `term`, and its server has dropped the relay log since
/// without reaching that writer again.
bool has_dropped_relay_log(const ServerFacts& self, const WriterRecord& term);

} // namespace mmm::model
