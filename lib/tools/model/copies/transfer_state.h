// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the hosts of a transfer tell of it: one host is given the data of another one (mmm_clone).
// Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/copies/host_credentials.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// What a host does for a transfer, in the order in which it happens.
enum class TransferPhase {
    waiting,   ///< for the other host
    copying,   ///< the data comes over the network
    preparing, ///< the copy is made consistent, and checked by a server of its own
    replacing, ///< the host's own server is stopped, and the new data takes the place of the old
    joining,   ///< the host's server starts and follows the writer
    done,
    failed
};

struct TransferState {
    std::string transfer = {}; ///< tells one transfer from the next one to the same host
    TransferPhase phase = TransferPhase::waiting;
    std::string from = {};  ///< the host that gives its data
    std::int64_t since = 0; ///< seconds since the epoch, of the phase
    std::uint64_t copied = 0;
    std::uint64_t expected = 0; ///< bytes in all; 0 while nobody knows
    std::uint64_t rate = 0;     ///< bytes a second, of late
    /// How the other host reaches this one, while it listens, and knows it.
    std::string address = {};
    unsigned port = 0;
    std::string fingerprint = {};
    /// Of failed: why, and what became of the host. Of the others: what it waits for, if anything.
    std::string message = {};
    /// Only while a host prepares a restore of the cluster.
    HostCredentials credentials = {};

    /// One line for a node attribute.
    [[nodiscard]] std::string to_text() const;

    /// Text of to_text(). Errors: malformed_input.
    static Result<TransferState> parse(std::string_view text);

    /// Nothing more happens.
    [[nodiscard]] bool ended() const
    {
        return phase == TransferPhase::done || phase == TransferPhase::failed;
    }

    bool operator==(const TransferState&) const = default;
};

/// The resources by which the cluster runs a transfer to the host.
struct TransferResources {
    std::string look; ///< on all hosts, before it begins: "mmm-clone-HOST-look"
    std::string to;   ///< on the host that gets the data
    std::string from; ///< on the one that gives its data

    explicit TransferResources(std::string_view host);
};

/// The ids of all of them.
std::vector<std::string> transfer_resources(std::string_view host);

/// The constraint that keeps the host's own server away meanwhile. It is named like the bans of
/// Pacemaker's own tools, which all versions take for something that ends.
std::string transfer_ban(std::string_view host);

/// "gets the data of M2: 43 % of 12.4 GiB, 95.0 MiB/s, 2 min left".
std::string describe(const TransferState& state);

/// "12.4 GiB"
std::string size_text(std::uint64_t bytes);

/// "45 s", "12 min", "3 h 20 min"
std::string duration_text(std::uint64_t seconds);

} // namespace mmm::model
