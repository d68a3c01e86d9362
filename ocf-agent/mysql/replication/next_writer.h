// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the other hosts do while one host is promoted.
#pragma once

#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Another host is about to become the writer. Its first commits may wait for a replica, and the
/// cluster tells of the promotion some time after it: so this host follows as soon as the other one
/// says that it has opened.
void turn_to_next_writer(const ocf::Call& call);

/// As a rule the process that has waited for it since before the promotion is at it. Pacemaker's
/// next actions wait until this notification is through on every host, so what is left goes on
/// behind it.
void follow_new_writer(const ocf::Call& call);

} // namespace mmm::mysql
