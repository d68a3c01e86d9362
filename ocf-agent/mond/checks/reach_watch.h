// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The writer hears whether the other hosts can connect to it (writer_probe.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/check_schedule.h"
#include "lib/model/host/replica_lag.h"
#include "lib/model/host/unreached_server.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/host/reach.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mond {

class ReachWatch {
public:
    ReachWatch(const mysql::Settings& settings, mysql::ClientView& view)
        : settings_(settings)
        , view_(view)
    {
    }

    /// Has a doubt if all other hosts miss this writer, and either no client gets in or the
    /// commits wait.
    model::Checked run(const ocf::Call& call);

private:
    /// Lasts while the other hosts agree.
    struct Complaint {
        std::int64_t since_ms = 0;
        std::uint64_t newest_session = 0;     ///< when it began, or was last refuted
        model::WritersPosition position = {}; ///< in the round before
        Deadline refuted_until = Deadline::after({});
        bool has_candidate_lost_link = false; ///< in any round since then
    };

    std::optional<model::WritersReach> look(const ocf::Call& call);

    /// Empty unless another master could take over.
    std::optional<model::WritersReach>
    judge_waiting_commits(const ocf::Call& call, const mysql::Unreached& unreached);

    [[nodiscard]] bool is_suspicious() const
    {
        return complaint_ && complaint_->refuted_until.passed();
    }

    void add_candidate(
        const ocf::Call& call,
        const model::WritersPosition& position,
        model::UnreachedWriter& seen) const;

    const mysql::Settings& settings_;
    mysql::ClientView& view_;
    std::optional<Complaint> complaint_;
    std::optional<Deadline> movable_from_; ///< set while another master could take over
};

} // namespace mmm::mond
