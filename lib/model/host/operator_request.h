// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Who asked for a promotion, who accepted a possible loss, and when. mmm_control passes both to the
// agents in attributes of the node that is to be promoted. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

/// Who typed a command of mmm_control, and on which node.
struct Requester {
    std::string user;
    std::string node;
};

/// "root by mmm_control on M2"
std::string to_text(const Requester& who);

/// For the history of moves.
struct MoveRequest {
    std::string who; ///< to_text() of the requester
    std::int64_t at_ms = 0;

    bool operator==(const MoveRequest&) const = default;
};

/// "root by mmm_control on M2 at 1763719300123"
std::string to_text(const MoveRequest& request);
std::optional<MoveRequest> parse_move_request(std::string_view text);

/// An operator's acceptance that a promotion may lose transactions.
struct LossAcceptance {
    std::string who; ///< "by root on M2"
    std::int64_t at_s = 0;

    bool operator==(const LossAcceptance&) const = default;
};

LossAcceptance accept_loss(const Requester& who, std::int64_t at_s);

/// "by root on M2 at 1763719300"
std::string to_text(const LossAcceptance& acceptance);
std::optional<LossAcceptance> parse_loss_acceptance(std::string_view text);

} // namespace mmm::model
