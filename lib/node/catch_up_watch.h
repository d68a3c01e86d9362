// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Watches a candidate catch up with the writer. Changes nothing.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/writer/backlog.h"

#include <cstdint>
#include <optional>

namespace mmm::mysql {

class CatchUpWatch {
public:
    /// Returns when the round (model::CatchUp) has ended, after a second, or at the deadline. The
    /// next call continues an unfinished round, or begins a new one. Errors: a server does not
    /// answer; refused if the candidate does not replicate.
    Result<model::CatchUp> look(db::Server& writer, db::Server& candidate, Deadline deadline);

private:
    struct Round {
        model::ServerFacts goal; ///< the writer's facts at the start of the round
        std::int64_t begun_at_ms = 0;
    };

    std::optional<Round> round_;
    std::optional<std::chrono::milliseconds> last_round_;
};

} // namespace mmm::mysql
