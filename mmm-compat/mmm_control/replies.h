// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_control prints, to the byte as MySQL-MMM printed it.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/tools/model/control/already_done.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace mmm::control {

/// One reply. MMM ends every reply with 0, whatever it says: 1 and more mean that there is none.
struct Reply {
    std::string output; ///< for stdout, without the line break that main adds to every reply
    int exit_status = 0;
    std::string error = {};   ///< for stderr, one line; empty for none
    bool silent = false;      ///< all has been said; not even a line break is missing
    bool is_bad_news = false; ///< no refusal, and yet a failure for strict_status()
    bool has_colours = false; ///< its text is filtered already, and main leaves it alone
    bool is_refusal = false;
    bool is_invalid = false; ///< the command line was not understood
};

/// A reply that begins with MMM's "ERROR:", or its one "Error:".
struct Refused {
    std::string output;
    int exit_status = 0;
    std::string error = {};

    operator Reply() && // NOLINT(google-explicit-constructor): commands return it as their reply
    {
        return {
            .output = std::move(output),
            .exit_status = exit_status,
            .error = std::move(error),
            .is_refusal = true};
    }
};

/// The reply if a decision has no plan, because it refuses or finds nothing to do.
template<typename Decision>
std::optional<Reply> reply_instead(const Decision& decision)
{
    if (const auto* refusal = std::get_if<std::string>(&decision)) {
        return Reply(Refused{*refusal});
    }
    const auto* done = std::get_if<model::AlreadyDone>(&decision);
    return done == nullptr ? std::nullopt : std::optional(Reply{done->sentence});
}

constexpr std::string_view unreachable_reply = "ERROR: Can't connect to monitor daemon!";
constexpr std::string_view pinged_reply = "OK: Pinged successfully!";

std::string show_reply(const model::MmmView& view, const std::vector<std::string>& warnings);

/// checks: both may be "all". Refuses unknown checks, then unknown hosts.
Reply checks_reply(const model::MmmView& view, std::string_view host, std::string_view check);

/// "2026/11/20 23:28:25", in the local time zone.
std::string local_time(std::int64_t seconds_since_epoch);

} // namespace mmm::control
