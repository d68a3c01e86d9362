// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A term is the time for which one host is the writer. Its record is an attribute of the writer's
// node in the cluster's configuration, so a host that was away cannot mistake its old data for the
// latest. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/durability.h"
#include "lib/model/server/server_facts.h"
#include "lib/model/term/term_mark.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// What the writer knows of another host, which may have the only other copy of a commit.
struct KnownReplica {
    std::string host;
    ServerIdentity identity = {}; ///< zero if its server has not answered in this term
    bool may_acknowledge = false;
    /// 0 if the host has not left. Version 0.5.0 has only this count of the writer's transactions
    /// in place of WriterRecord::left_with; on MariaDB it begins anew at each billion.
    std::uint64_t left_at = 0;

    bool operator==(const KnownReplica&) const = default;
};

struct WriterRecord {
    /// The term number: 1 for the cluster's first writer, incremented with each move.
    std::uint64_t move = 0;
    /// A host, or the external source that a standby cluster replicates from (outside_source.h).
    std::string writer;
    /// Identifies the writer's transactions; zero in records of versions that did not store it.
    ServerIdentity identity;
    Durability durability = Durability::available;
    /// The writer's GTID set and its own binlog position when it became writable.
    Transactions opened;
    LogPlace opened_place;
    /// The previous writer; empty in the first term.
    std::string former;
    /// Without GTID: how far the new writer had executed the previous writer's binary log.
    LogPlace former_place;
    std::int64_t opened_at_ms = 0; ///< since the epoch
    /// Hosts whose servers were not running when the term began, or that had just been fenced,
    /// until the writer has seen them again.
    std::vector<std::string> absent;
    /// The scheduled events ("schema.name") that the writer runs; no value if not known yet.
    std::optional<std::vector<std::string>> events;

    /// True if the record was in the configuration before the server became writable. Released
    /// versions write the record up to ten seconds afterwards (promotion/late_records.h).
    bool is_written_first = false;
    /// What the promotion may have lost, and the loss that an operator has accepted. The record
    /// keeps both, because the writer may fail before the move is in any host's history.
    std::vector<std::string> possible_loss;
    std::vector<std::string> accepted_loss;

    /// Describes the external semi-sync replicas that acknowledge the writer's commits; empty if
    /// none.
    std::string strangers;
    /// Why the writer's binlog does not deliver all its data to the other hosts; empty if it does.
    std::string broken_log;
    /// Transactions that may have been confirmed to clients although no replica has them.
    Transactions unreplicated;
    /// The site term (site_terms.h); 0 in a cluster that has never taken over from a source.
    std::uint64_t site = 0;
    /// Since when the writer may have transactions that no replica has acknowledged
    /// (without_replica=continue, or a killed commit), in seconds since the epoch; 0 when a replica
    /// has them all.
    std::int64_t alone_since = 0;
    /// OwnTerm::whole_data, for a writer that cannot write its notes.
    std::string whole_data;
    /// Counts the versions of this record from 1; 0 if version 0.4.0 or an earlier one wrote it.
    std::uint64_t revision = 0;
    /// OwnData::files of the writer, by which it recognises its data without its notes.
    std::string files;
    /// With durability=lossless: the other hosts. One that is removed from the cluster stays here
    /// until another replica has all that it can have acknowledged.
    std::vector<KnownReplica> replicas;
    /// For those of them that have left: what the writer had logged beyond `opened` by then. The
    /// whole GTID set can be too long to repeat for each host.
    std::map<std::string, Transactions> left_with;
    /// True while the writer's server may have commits that are not on its disk.
    bool has_unsynced_commits = false;

    [[nodiscard]] TermMark mark() const { return {move, revision, writer, identity}; }

    /// Null for a host that is not in `replicas`.
    [[nodiscard]] const KnownReplica* find_replica(const std::string& host) const;

    /// Adds the host to `replicas` if it is not there.
    KnownReplica& replica(const std::string& host);

    /// The host has stopped, and had at most these transactions.
    void note_departure(const std::string& host, const Transactions& had);

    /// The host answers, and sends no acknowledgements. Such a host records its bound itself.
    void forget_departure(const std::string& host);

    /// False if `had` may be of an earlier absence, after which the host has acknowledged again.
    [[nodiscard]] bool
    agrees_with_departure(const std::string& host, const Transactions& had) const;

    [[nodiscard]] bool is_alone() const { return alone_since != 0; }

    /// True if the writer is proved to have started with every previously acknowledged transaction.
    [[nodiscard]] bool is_proved() const
    {
        return is_written_first && durability == Durability::lossless && possible_loss.empty() &&
               accepted_loss.empty();
    }

    /// Returns one line without blanks that parse() can read.
    [[nodiscard]] std::string to_text() const;

    /// Errors: malformed_input, naming the part. Unknown fields are ignored, because a later
    /// version may have written them.
    static Result<WriterRecord> parse(std::string_view text);

    bool operator==(const WriterRecord&) const = default;
};

} // namespace mmm::model
