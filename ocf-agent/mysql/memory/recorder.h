// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reports a move to the other hosts, and keeps the history of moves on every node.
#pragma once

#include "lib/model/history/move_history.h"
#include "lib/model/term/writer_record.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <string>

namespace mmm::mysql {

/// For a writer that has just become writable. Lets the writer's address come up. Then, in the
/// background, reports the move to the other hosts at once and calls `when_told`.
/// `has_stayed_open`: the server was writable before this promotion.
void tell_of_move(
    const ocf::Call& call,
    const model::WriterRecord& term,
    bool has_stayed_open,
    const std::function<void()>& when_told);

/// Reports the move again if the report was interrupted. For the writer's monitor; it usually costs
/// nothing.
void finish_telling(const ocf::Call& call);

/// Adds the move that made `writer` the writer to this node's history, with the losses reported so
/// far. Waits some seconds for the move to be reported, so call it in a background process.
void keep_history(const std::string& resource, const std::string& writer);

/// Adds the move without waiting, for a host that was away.
void catch_up_history(const std::string& resource, const std::string& writer);

/// Adds the last move in the background if the history lacks it: the notification was dropped, or
/// the process that waited for the move was killed. True if it is worth checking again, since this
/// attempt may fail, too.
bool complete_history(const std::string& resource, const model::WriterRecord& last);

/// For a monitor: if this host recorded a move as unfinished, adds the move's write downtime. Costs
/// nothing if there is no such move.
void finish_history(const std::string& resource);

/// Publishes the host's last losses and rebuilds. The other hosts collect them after a start.
void tell_own_history(const std::string& resource, const std::string& host);

/// Records what became of transactions that only this host had, and reports it to the other hosts.
void keep_loss(const std::string& resource, const model::LossEntry& loss);

/// Records that the failover from this host lost nothing after all. Call this when the host, the
/// writer since move `own`, has come back and replicates from another writer without diverging.
void settle_loss(const std::string& resource, const std::string& host, std::uint64_t own);

/// Adds the losses that other hosts have reported to this node's history.
void collect_losses(const std::string& resource);

} // namespace mmm::mysql
