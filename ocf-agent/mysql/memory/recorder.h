// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells the other hosts of a move, and keeps the history of moves on every node.
#pragma once

#include "lib/model/history/move_history.h"
#include "lib/model/term/writer_record.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <string>

namespace mmm::mysql {

/// Lets the writer's address come, and tells of a writer that has just opened, in the background:
/// the other hosts learn of it at once, and then `when_told` comes.
void tell_of_move(
    const ocf::Call& call, const model::WriterRecord& term, const std::function<void()>& when_told);

/// Tells of the move again, if that was cut short. For the writer's monitor, which it costs nothing
/// as a rule.
void finish_telling(const ocf::Call& call);

/// Adds the move that made `writer` the writer to this node's history, once it is told, and the
/// losses that were told till then. Waits some seconds for it: for a process in the background.
void keep_history(const std::string& resource, const std::string& writer);

/// The same for a host that was away, without waiting.
void catch_up_history(const std::string& resource, const std::string& writer);

/// The same in the background, if the history lacks the last move: the notification was dropped, or
/// the process that waited for the move was killed. True when another look is worth while: this
/// process may fail, too.
bool complete_history(const std::string& resource, const model::WriterRecord& last);

/// For a monitor: a move that this host has got unfinished gets its time without writes. Costs
/// nothing when there is no such move.
void finish_history(const std::string& resource);

/// Adds what became of transactions that only this host had, and tells the others.
void keep_loss(const std::string& resource, const model::LossEntry& loss);

/// After this host, the writer since its move `own`, has come back and follows another one without
/// a difference: what its loss might have cost is not missing.
void settle_loss(const std::string& resource, const std::string& host, std::uint64_t own);

/// Adds what the others have told of such transactions.
void collect_losses(const std::string& resource);

} // namespace mmm::mysql
