// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A term: the time for which one host is the writer. The record of a term is an attribute of the
// writer's node in the cluster's configuration, so that a host that was away cannot take its old
// data for the latest. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/durability.h"
#include "lib/model/server/server_facts.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct WriterRecord {
    /// 1 for the first writer the cluster had, one more with each move.
    std::uint64_t move = 0;
    /// A host, or the source that the cluster follows as a standby (outside_source.h).
    std::string writer;
    /// By which its transactions are known; zero when a version wrote the record that did not tell.
    ServerIdentity identity;
    Durability durability = Durability::available;
    /// What it had when it opened, and where its own binary log stood then.
    Transactions opened;
    LogPlace opened_place;
    /// The writer before; empty for the first one.
    std::string former;
    /// Without GTID: how far the new writer had executed the former one's binary log.
    LogPlace former_place;
    std::int64_t opened_at_ms = 0; ///< since the epoch
    /// Hosts whose servers did not run then, or that the cluster had just fenced.
    std::vector<std::string> absent;
    /// The scheduled events ("schema.name") that it runs; none when nobody knows yet.
    std::optional<std::vector<std::string>> events;

    /// The record was in the configuration before the server opened. Released versions write the
    /// record up to ten seconds afterwards (promotion/late_records.h).
    bool is_written_first = false;
    /// What the promotion may have lost, and what an operator has accepted to lose. The record
    /// keeps both, because the writer may be lost before any history has its move.
    std::vector<std::string> possible_loss;
    std::vector<std::string> accepted_loss;

    /// Replicas outside the cluster that release the writer's commits, in words; empty for none.
    std::string strangers;
    /// Why the writer's binary log does not bring all its data to the members; empty when it does.
    std::string broken_log;
    /// Clients may have been told of these transactions though no replica has them.
    Transactions unreplicated;
    /// The site term (site_terms.h); 0 in a cluster that has never taken over from a source.
    std::uint64_t site = 0;
    /// Since when the writer may have transactions that no replica has acknowledged
    /// (without_replica=continue), in seconds since the epoch; 0 when a replica has them all.
    std::int64_t alone_since = 0;

    [[nodiscard]] bool is_alone() const { return alone_since != 0; }

    /// The writer opened with every transaction that had been acknowledged before.
    [[nodiscard]] bool is_proved() const
    {
        return is_written_first && durability == Durability::lossless && possible_loss.empty() &&
               accepted_loss.empty();
    }

    /// One line without blanks, that parse() reads back.
    [[nodiscard]] std::string to_text() const;

    /// Errors: malformed_input, naming the part. Fields it does not know are left out: a later
    /// version may have written them.
    static Result<WriterRecord> parse(std::string_view text);

    bool operator==(const WriterRecord&) const = default;
};

} // namespace mmm::model
