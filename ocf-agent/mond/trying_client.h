// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Each host but the writer tries what a new client does, at the addresses that clients use. A
// master also checks that the application would get in if it became the writer. Nothing is moved
// or ended for what they find.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

/// For a child of its own: a try may wait for seconds, which the other measurements cannot.
[[noreturn]] void try_as_clients(const ocf::Call& call, const mysql::Settings& settings);

} // namespace mmm::mond
