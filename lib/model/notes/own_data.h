// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a host recognises its data, and what it tells the other hosts about that. A server that
// answers under a host's name may have been reinstalled, or restored from a backup. Pure.
#pragma once

#include "lib/model/gtid/transactions.h"
#include "lib/model/term/term_mark.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::model {

/// A server's data at one moment.
struct OwnData {
    std::string host;
    /// Differs for each installation and each copy of a data directory; empty if unknown.
    std::string files;
    Transactions executed = {};
    /// True if the writer was demoted with exactly `executed`, to be stopped.
    bool is_final = false;
    std::int64_t seen_at = 0; ///< in seconds since the epoch
    bool has_gtids = false;
    /// The name of the binary log's last file, and its mark_of_log(); empty if unknown.
    std::string log_file = {};
    std::string log_mark = {};

    /// True if this data has all that the host had at `earlier`, and has got since then. Other
    /// files show that only if nothing can have been added, as after a move to a new disk.
    /// `has_log_to_shutdown`: the binary log goes on from the earlier file to a clean shutdown.
    [[nodiscard]] bool continues(const OwnData& earlier, bool has_log_to_shutdown = false) const;

    bool operator==(const OwnData&) const = default;
};

/// What a host's notes say, for the promotions of all hosts.
struct NotesReport {
    /// False from the server's launch until the host has recognised its data.
    bool knows_data = false;
    bool is_unproven = false;
    TermMark last_term = {};
    /// True if the host's agent keeps what durability=lossless needs for a failover. Version 0.6.0
    /// never says so.
    bool is_lossless = false;

    [[nodiscard]] std::string to_text() const;
    /// A damaged field reads as false or empty.
    static NotesReport parse(std::string_view text);

    bool operator==(const NotesReport&) const = default;
};

} // namespace mmm::model
