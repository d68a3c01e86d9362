// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host remembers of its own data, durably, and the events that change it. Pure.
#pragma once

#include "lib/model/notes/own_data.h"
#include "lib/model/server/server_facts.h"
#include "lib/model/term/writer_record.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace mmm::model {

/// The host's last term as the writer.
struct OwnTerm {
    std::uint64_t move = 0; ///< 0: the host has never been the writer
    /// Nothing when the first release made the move, or the data has been replaced since.
    std::optional<WriterRecord> record;
    /// The host has followed nobody since, so the host has acknowledged nothing.
    bool is_last = false;
    std::string boot = {};      ///< in which the server opened
    std::string log = {};       ///< the path of the binary log's files, without their numbers
    bool can_roll_back = false; ///< crash recovery can take back the end of that log
    /// The mark of the data directory, while the data has all that the host wrote in the term:
    /// every commit was synced, and none was rolled back.
    std::string whole_data = {};
    /// The same mark once crash recovery has been let roll back.
    std::string recovered_data = {};
    /// Crash recovery rolled back only what other hosts have.
    bool was_recovery_harmless = false;
    /// The promotion left out numbers. Versions up to 0.5.0 note this in place of
    /// HostNotes::last_gap.
    bool has_left_gap = false;
    /// The promotion that the cluster told of afterwards (promotion/late_records.h).
    std::string successor = {};
    /// With rebuild=auto: the file of the binary log in which the term has ended by a crash.
    std::string crashed_in = {};

    bool operator==(const OwnTerm&) const = default;
};

/// A copy of the last file of a binary log as a crashed server left it.
struct CrashedLog {
    std::string original;
    std::string copy;

    bool operator==(const CrashedLog&) const = default;
};

/// The host may lack transactions that it has acknowledged (power_loss.h).
struct Unproven {
    /// What the host had at most; nothing when nobody knows.
    std::optional<Transactions> had;
    /// With these transactions the host is proven again; nothing until the host follows a writer.
    std::optional<Transactions> goal = std::nullopt;

    /// The value of the attribute "unproven".
    [[nodiscard]] std::string to_text() const { return had ? had->to_text() : "unknown"; }

    bool operator==(const Unproven&) const = default;
};

/// Transactions that read-only servers logged by themselves, and that changed no data.
struct HarmlessWrites {
    /// This host's own, as text, when they were last compared with the writer's data.
    std::string compared;
    Transactions own;
    /// `own` was judged for a writer that had these.
    Transactions own_after;
    Transactions fetched; ///< of other hosts

    bool operator==(const HarmlessWrites&) const = default;
};

struct Quarantine {
    std::string reason;
    std::string boot; ///< the last boot with this quarantine; only version 0.7.0 reads it

    bool operator==(const Quarantine&) const = default;
};

/// What the cluster's records say of a host's part in the last term.
enum class PartInTerm {
    none,    ///< no host of this cluster has been the writer
    unknown, ///< there have been terms, and their records are gone
    writer,
    replica, ///< the writer counts on its acknowledgements
    other
};

/// What a server writes without waiting for its disk.
struct Unsynced {
    /// The directory of the binary log, if sync_binlog or innodb_flush_log_at_trx_commit is not 1.
    std::string commits = {};
    /// The directory of the relay log, if commits wait for this host and sync_relay_log is not 1.
    std::string relay_log = {};
    /// True if even a crash of the server alone loses commits (innodb_flush_log_at_trx_commit=0).
    bool is_in_memory = false;

    /// Returns all that either has left unsynced.
    [[nodiscard]] Unsynced merged_with(const Unsynced& later) const;

    bool operator==(const Unsynced&) const = default;
};

/// What the agent sees of a server that has just started.
struct ServerStart {
    std::string boot;
    Durability durability = Durability::available;
    bool uses_gtid = true;
    /// False if the server does not now, or the record of its term says that it did not.
    bool syncs_commits = true;
    /// The server may not show all that it had received.
    bool doubts_relay_log = false;
    /// What the writer noted when the host left; nothing when nobody knows.
    std::optional<Transactions> departure = std::nullopt;
    Unsynced unsynced = {};
    std::optional<OwnData> data = std::nullopt; ///< nothing if the server could not be queried
    /// The host has recognised the data as that with which its server last ran.
    bool has_same_data = true;
    PartInTerm part = PartInTerm::other;
};

struct HostNotes {
    OwnTerm term;
    /// The host lacks transactions of its own that others may have. The next promotion must not
    /// reuse their GTIDs.
    bool has_lost_own = false;
    /// The host has crashed as the writer since its last promotion. Whatever the host believes of
    /// its disk, others may have transactions that it lacks.
    bool has_crashed = false;
    /// The last GTID that a promotion has left out on MariaDB (lib/model/gtid/number_gap.h).
    MariadbPosition last_gap;
    /// Rolled back, and expected again by replication.
    Transactions rolled_back;
    /// Until the history has been told what crash recovery cut off.
    std::optional<CrashedLog> crashed_log;
    /// mmm_clone or mmm_restore has replaced the data since the host's last term.
    bool has_other_data = false;
    /// The server has not run on the new data yet. The old relay log has gone with the old data.
    bool is_data_new = false;

    /// The boot in which the server was started; empty once the server has ended in good order.
    std::string running_in_boot;
    /// What a crash may take away, by the settings that the running server has been seen with.
    Unsynced unsynced;
    std::optional<Unproven> unproven;
    /// The data as last seen. It stays while `is_data_unknown`, since that data may come back.
    std::optional<OwnData> data;
    /// The server runs with data that the host does not recognise, and nobody knows what the
    /// earlier data had. Its answers then show nothing about the last term.
    bool is_data_unknown = false;

    /// The latest record of a term that the host has seen, whoever was the writer.
    TermMark seen_term;
    /// Copies of the host's permanent attributes, by their whole names.
    std::map<std::string, std::string> attributes;

    HarmlessWrites harmless;
    std::optional<Quarantine> quarantine;
    /// The site's TLS settings of replication, which a server forgets together with its source.
    TlsFiles link_tls;

    /// Where the data directory and its file systems were while the server last ran:
    /// place_of_data().
    std::string data_place;
    std::int64_t rebuilt_at = 0; ///< by the cluster itself, in seconds since the epoch

    // Events

    /// The term is on record, and the server is about to open.
    void opened(OwnTerm begun);
    /// The writer has become read-only with these transactions, and its server is stopped next.
    void closed(const Transactions& had);

    /// The host is about to follow another writer. From then on the host's log has nothing of its
    /// own to roll back.
    void followed();
    /// The data is about to be replaced. The notes then prove less, so they are also safe if the
    /// old data stays. `loses_transactions`: the host will not get all of its transactions back by
    /// replication.
    void gives_up_data(bool loses_transactions);
    /// All hosts have gone back to an earlier time, and the terms begin anew.
    void cluster_restored();
    /// Crash recovery is about to take commits back.
    void begins_roll_back();
    /// Crash recovery has rolled back only these transactions, which the writer has.
    void rolled_back_harmlessly(const Transactions& transactions);
    void server_started(const ServerStart& start);
    /// All that the server has written is on the disk, or the host lives to write it.
    void server_ended(const std::string& boot);
    /// The relay log is about to be dropped, and these transactions to be fetched again.
    void fetches_again(const Transactions& received);
    /// The host follows a writer that has these transactions.
    void saw_writer(const Transactions& executed);

    /// The earlier data had at most `had`, so the host goes on with `present`. `needs_proof`: it is
    /// unproven until it has those transactions.
    void accepts_data(std::optional<OwnData> present, const Transactions& had, bool needs_proof);

    // Questions

    /// True if nothing is noted of any earlier run of the server.
    [[nodiscard]] bool are_missing() const;

    /// True if the notes show that the server has last run with this data (OwnData::continues()).
    [[nodiscard]] bool recognises(const OwnData& present, bool has_log_to_shutdown = false) const;

    /// The value of the attribute "unproven"; empty if the host has all that it has acknowledged.
    [[nodiscard]] std::string doubt() const;

    [[nodiscard]] NotesReport report() const;

    /// By the cluster itself, less than a day before `now`.
    [[nodiscard]] bool was_just_rebuilt(std::int64_t now) const;

    /// The host went down under its server.
    [[nodiscard]] bool has_lost_power(const std::string& boot) const;
    /// True if the server was seen with GTIDs.
    [[nodiscard]] bool has_gtids() const;
    /// For a server that has crashed: true if its tables or its binary log may lack commits.
    [[nodiscard]] bool may_lack_commits(const std::string& boot) const;
    /// The data with this mark has all that the host wrote in that term.
    [[nodiscard]] bool
    has_all_written_in(const WriterRecord& own, const std::string& data_mark) const;
    /// The host's last term, if nothing that the host wrote in the term is lost; else 0.
    [[nodiscard]] std::uint64_t term_without_loss(const std::string& data_mark) const;
    /// True if the read-only server has logged transactions of its own that the agent has not
    /// compared with the writer's yet.
    [[nodiscard]] bool has_new_own_writes(const ServerFacts& facts) const;

    /// A promotion must leave out numbers, or it would reuse the GTIDs of lost transactions.
    [[nodiscard]] bool must_leave_gap(const Transactions& executed) const;
    /// The number up to which that gap must reach at least: the numbers behind the last gap may
    /// be those of lost transactions, too.
    [[nodiscard]] std::uint64_t least_end_of_gap() const;
    /// True if a MySQL server has crashed as the writer, and still has the server_uuid of that
    /// term.
    [[nodiscard]] bool would_reuse_gtids(const ServerIdentity& server) const;

    bool operator==(const HostNotes&) const = default;
};

} // namespace mmm::model
