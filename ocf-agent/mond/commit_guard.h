// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// durability=lossless on MariaDB, which confirms a waiting commit when its session is killed
// (lib/model/writer/killed_commits.h). A writer that reaches its cluster records such a commit in
// its term. One that does not holds its clients back, before they cancel.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

/// For a child of the daemon. Returns when this host is no longer the writer.
void guard_commits(const ocf::Call& call, const mysql::Settings& settings);

} // namespace mmm::mond
