// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host says before a transfer: how its data could be copied, how much it is, and what room
// there is. Pure.
#pragma once

#include "lib/base/result.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::model {

struct TransferLook {
    std::string transfer = {}; ///< the transfer for which the host has looked
    std::string series = {}; ///< of the installed server: "mariadb-10.11"; empty when there is none
    std::string way = {};    ///< how its data can be copied: "mariadb-backup"; empty: not at all
    std::string way_reason = {};   ///< why so, or why not
    bool holds_server = false;     ///< the copy holds the host's server for as long as it takes
    std::uint64_t data = 0;        ///< bytes in the data directory that a copy would have
    std::uint64_t present = 0;     ///< all bytes in the data directory
    std::uint64_t free = 0;        ///< bytes free in its file system, without a kept copy
    std::string version = {};      ///< of the installed server: "8.0.33"
    bool holds_commits = false;    ///< the host's server commits nothing for a part of the copy
    bool lags = false;             ///< it would take a while to apply what the writer has
    bool is_lossless = false;      ///< the writer's commits wait for a replica without end
    std::string kept_from = {};    ///< the source of a copy that the host has kept; empty for none
    std::int64_t kept_for = 0;     ///< seconds since that copy came
    bool has_foreign_data = false; ///< the receiving host has tables that the cluster did not make

    /// One line for a node attribute.
    [[nodiscard]] std::string to_text() const;

    /// Text of to_text(). Errors: malformed_input.
    static Result<TransferLook> parse(std::string_view text);

    bool operator==(const TransferLook&) const = default;
};

/// Bytes that must be free for a copy of so much data: what is written meanwhile comes with it.
std::uint64_t room_for_copy(std::uint64_t bytes);

} // namespace mmm::model
