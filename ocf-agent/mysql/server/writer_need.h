// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells a slow start or stop when the cluster waits for its end to get a writer. Until then the
// action goes on, so that a server which Pacemaker calls started or stopped usually is.
#pragma once

#include "lib/base/deadline.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

class WriterNeed {
public:
    WriterNeed(const ocf::Call& call, const Settings& settings);

    /// Call this as often as you like. It looks once a second, and not in the first seconds, in
    /// which most servers have started or stopped. Once true it stays true.
    bool is_urgent();

private:
    [[nodiscard]] bool look();
    [[nodiscard]] bool may_hold_last_writes(const std::string& candidate) const;

    const ocf::Call& call_;
    const Settings& settings_;
    Deadline next_look_;
    bool had_writer_;
    bool is_urgent_ = false;
};

} // namespace mmm::mysql
