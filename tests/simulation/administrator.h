// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What an administrator does to a cluster. Most of these acts make it forget something.
#pragma once

#include "tests/simulation/faults.h"

#include <string>
#include <string_view>
#include <vector>

namespace simulation {

class Administrator {
public:
    /// An act may take minutes. It begins when those before it have ended.
    void begin(const Fault& act, std::string_view sentence);

    [[nodiscard]] bool is_busy() const { return ended_ != begun_; }

private:
    int begun_ = 0;
    int ended_ = 0;
};

/// The words of which any may stand among the act's details.
std::vector<std::string> options_of(Fault::Kind kind);

/// Whether the target and the details fit the kind.
bool is_well_formed(const Fault& fault);

/// The writer is the host that opened last.
std::vector<Host*> hosts_of(Target target);

/// Why the host's promotion is refused, as it has told the cluster; empty if it is not.
std::string told_refusal(const Host& host);

/// "mmm_control promote --accept-loss" for the first host whose refusal offers it. False if none
/// does.
bool accept_loss(const std::vector<Host*>& hosts);

} // namespace simulation
