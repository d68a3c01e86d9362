// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the other hosts do while one host is promoted.
#pragma once

#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Call this when another host is about to become the writer. This host replicates from it as soon
/// as it announces that it is writable: its first commits may wait for a replica, and the cluster's
/// notification comes some time later.
void turn_to_next_writer(const ocf::Call& call);

/// Call this after the promotion. Usually the process of turn_to_next_writer() is already doing the
/// work. Pacemaker's next actions wait until this notification has ended on every host, so any
/// remaining work runs in the background.
void follow_new_writer(const ocf::Call& call);

} // namespace mmm::mysql
