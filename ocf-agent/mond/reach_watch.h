// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The writer hears whether the other hosts can connect to it (writer_probe.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/replica_lag.h"
#include "lib/model/host/unreached_server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mond {

class ReachWatch {
public:
    explicit ReachWatch(const mysql::Settings& settings)
        : settings_(settings)
    {
    }

    /// One round on the writer. Empty unless all other hosts miss it, and no client gets in either.
    std::optional<model::WritersReach> run(const ocf::Call& call);

    void forget() { complaint_.reset(); }

    [[nodiscard]] bool is_suspicious() const
    {
        return complaint_ && complaint_->refuted_until.passed();
    }

private:
    /// Lasts while the other hosts agree.
    struct Complaint {
        std::int64_t since_ms = 0;
        std::uint64_t newest_session = 0;     ///< when it began, or was last refuted
        model::WritersPosition position = {}; ///< in the round before
        Deadline refuted_until = Deadline::after({});
    };

    void add_candidate(
        const ocf::Call& call,
        const model::WritersPosition& position,
        model::UnreachedWriter& seen) const;

    const mysql::Settings& settings_;
    std::optional<Complaint> complaint_;
};

} // namespace mmm::mond
