// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A history before it happens: what its seed says, or its file.
#pragma once

#include "lib/base/result.h"
#include "tests/simulation/faults.h"
#include "tests/simulation/rules.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace simulation {

/// A time that several histories have in common. That of neighbouring seeds has no faults.
struct Beginning {
    std::uint64_t luck = 0;
    Time lasts = 0;

    bool operator==(const Beginning&) const = default;
};

/// A seed has another history in each family.
struct Family {
    mmm::model::ServerFamily server = mmm::model::ServerFamily::mariadb;
    bool continues_alone = false;
    unsigned acts = 0; ///< of an administrator, in each history
    bool clients_cancel = false;
    /// Commits take time, and the faults are those of choose_unseen_changes() unless there are
    /// acts.
    bool has_unseen_changes = false;
    bool fences_by_lease = false;

    /// The options that choose it, each behind a blank.
    [[nodiscard]] std::string to_text() const;
};

struct History {
    Rules rules;
    std::optional<Beginning> beginning;
    std::vector<Fault> faults;
    std::uint64_t luck = 0;      ///< decides how long everything takes after the beginning
    std::optional<Time> ends_at; ///< if set, nobody asks whether the cluster recovers
    std::optional<std::uint64_t> found_by;   ///< the seed, where a file names one
    std::optional<std::uint64_t> found_with; ///< the luck, where a file names one

    /// The same faults with each kind of server, and with without_replica=continue: then as a rule
    /// in a cluster of two servers and a voter.
    static History of_seed(std::uint64_t seed, const Family& family);

    /// One like this: faults come a bit earlier or later, often another one is among them, and the
    /// servers may be of the other family.
    [[nodiscard]] History varied(std::uint64_t seed) const;

    /// Without the luck: "durability=lossless sync_relay_log=1", of MySQL with "server=mysql" and
    /// perhaps "relay_log_recovery=1", perhaps "without_replica=continue" and "voters=slave1",
    /// perhaps "administered", "clients=cancel", "commits=take_time", "fencing=lease" and
    /// "leases=flushed", then a fault a line.
    [[nodiscard]] std::string to_text() const;

    /// Text of to_text(), with comments behind "#" and perhaps a line "seed=4711" or "luck=4711".
    /// Errors: malformed_input.
    static mmm::Result<History> parse(std::string_view text);
};

} // namespace simulation
