// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Sorts a replica's trouble by its cause, and names the cheapest repair. No repair skips a
// transaction. Pure.
#pragma once

#include "lib/model/server/server_facts.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

/// A trouble that only new data mends.
struct Defect {
    enum class Kind {
        no_data,
        damage,
        purged_log,
        /// An XA transaction is prepared only on the writer, or only here.
        xa_differs,
        rows_differ,
        /// The applier has met something that somebody may have written here without the binary
        /// log.
        rows_in_the_way,
        quarantine
    };

    Kind kind = Kind::no_data;
    std::string cause = {};        ///< without rows, because everybody may read the history
    bool has_ended_server = false; ///< damage that needs no further check

    bool operator==(const Defect&) const = default;
};

enum class Repair {
    none,
    reconnect,   ///< the receiver starts again
    apply_again, ///< the applier has rolled its transaction back, and starts it again
    fetch_again, ///< the relay log is dropped, and the writer sends it once more
    rebuild,
    call_person ///< new data would meet the same trouble
};

struct Diagnosis {
    Repair repair = Repair::none;
    std::optional<Defect> defect = {}; ///< for a rebuild
};

/// `has_fetched_again`: that was tried, and the applier has got no further since.
Diagnosis diagnose(const ServerFacts& self, bool has_fetched_again = false);

/// True if the agent is about to restart a failed applier, or has done so too recently to know the
/// result. `repaired_ms_ago` is empty if it has made no repair.
bool is_applier_on_trial(const ServerFacts& self, std::optional<std::int64_t> repaired_ms_ago);

/// MariaDB: true if the applier has stopped at a transaction whose number its binary log has
/// reached already (error 1950). Another start executes that transaction again, and fails again.
bool has_logged_next_gtid(const ServerFacts& self);

/// What a host with rebuild=auto says of its defect, in the attribute "rebuild".
struct RebuildReport {
    std::string cause = {};
    std::string obstacle = {}; ///< empty while the rebuild runs
    std::string next = {};

    [[nodiscard]] std::string to_text() const;
    static RebuildReport parse(std::string_view text);

    bool operator==(const RebuildReport&) const = default;
};

} // namespace mmm::model
