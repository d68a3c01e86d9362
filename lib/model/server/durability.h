// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The parameters durability and without_replica.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace mmm::model {

enum class Durability {
    /// A commit is confirmed only when a replica has it. A host is promoted only with proof that it
    /// has all confirmed commits. WithoutReplica decides what happens without a replica.
    lossless,
    /// A commit waits briefly for a replica, then continues without one. The most advanced host is
    /// promoted, and possible losses are reported.
    available
};

constexpr std::string_view to_text(Durability durability)
{
    return durability == Durability::lossless ? "lossless" : "available";
}

/// True if a promotion needs proof. The hosts then keep the evidence: what a host had when it left,
/// and whether it may have lost some of that.
constexpr bool needs_proof(Durability durability)
{
    return durability == Durability::lossless;
}

/// True if a commit waits without limit until a replica has received it.
constexpr bool commits_need_replica(Durability durability)
{
    return durability == Durability::lossless;
}

constexpr std::optional<Durability> parse_durability(std::string_view text)
{
    if (text == to_text(Durability::lossless)) {
        return Durability::lossless;
    }
    return text == to_text(Durability::available) ? std::optional(Durability::available)
                                                  : std::nullopt;
}

/// The parameter without_replica: what durability=lossless does while no replica acknowledges.
enum class WithoutReplica {
    wait, ///< commits wait
    go_on ///< "continue": the writer records that it is alone, and then commits without a replica
};

constexpr std::optional<WithoutReplica> parse_without_replica(std::string_view text)
{
    if (text == "wait") {
        return WithoutReplica::wait;
    }
    return text == "continue" ? std::optional(WithoutReplica::go_on) : std::nullopt;
}

/// The two parameters as the user has set them. An empty text is a parameter that is not set.
struct DurabilityParameters {
    std::string_view durability;
    std::string_view without_replica;

    /// A value that is not known counts as the safe one.
    [[nodiscard]] constexpr Durability wanted() const
    {
        return parse_durability(durability).value_or(Durability::lossless);
    }

    /// True if the writer shall go on without a replica, in a cluster with so many hosts that can
    /// acknowledge commits, the writer included. By default two hosts do, or the loss of either
    /// would stop all writes. Who has asked for lossless himself gets what he has asked for.
    [[nodiscard]] constexpr bool continue_with(std::size_t hosts) const
    {
        return wanted() == Durability::lossless &&
               (without_replica.empty()
                    ? durability.empty() && hosts <= 2
                    : parse_without_replica(without_replica) == WithoutReplica::go_on);
    }
};

} // namespace mmm::model
