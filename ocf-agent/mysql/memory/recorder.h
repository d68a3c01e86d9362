// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps what happened: the record of the last writer in the cluster's configuration, and the
// history of moves on every node.
#pragma once

#include "lib/model/history/move_history.h"
#include "lib/model/writer/plan.h"
#include "lib/model/writer/writer_record.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <string>

namespace mmm::mysql {

/// Tells the cluster of a writer that has just opened, in the background. The others learn it at
/// once, and then `when_told` comes. The record goes into the configuration as soon as the cluster
/// has nothing else to do.
void record_move(
    const ocf::Call& call,
    const model::WriterRecord& record,
    const model::Plan& plan,
    const std::function<void()>& when_told);

/// The same again, if that was cut short. For the writer's monitor, which it costs nothing as a
/// rule.
void finish_record(const ocf::Call& call);

/// Of the very first writer, without waiting until the cluster has nothing else to do: later ones
/// that are lost before that are known from the record before theirs, and the history. Before
/// clients get to the server: a promotion without a record proves nothing.
Result<> keep_first_record(const std::string& resource);

/// Adds the move that made `writer` the writer to this node's history, once it is told, and the
/// losses that were told till then. Waits some seconds for it: for a process in the background.
void keep_history(const std::string& resource, const std::string& writer);

/// The same for a host that was away, without waiting.
void catch_up_history(const std::string& resource, const std::string& writer);

/// The same in the background, if the history lacks the last move: the notification was dropped, or
/// the process that waited for the move was killed. True when another look is worth while: this
/// process may fail, too.
bool complete_history(const std::string& resource, const model::WriterRecord& last);

/// Adds what became of transactions that only this host had, and tells the others.
void keep_loss(const std::string& resource, const model::LossEntry& loss);

/// After this host, the writer since its move `own`, has come back and follows another one without
/// a difference: what its loss might have cost is not missing.
void settle_loss(const std::string& resource, const std::string& host, std::uint64_t own);

/// Adds what the others have told of such transactions.
void collect_losses(const std::string& resource);

} // namespace mmm::mysql
