// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Gathers, on a broken host, what decides whether the cluster may rebuild it.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/model/copies/rebuild_plan.h"

#include <string>

namespace mmm::replace {

/// Errors: the host's notes, its option file or the record of the term cannot be read.
Result<clone::RebuildSituation> look_for_rebuild(const copies::ThisHost& host);

/// Asks the server to check the table that its error log names. InnoDB then refuses all access to a
/// damaged table, so call this only when nothing else keeps the host from being rebuilt.
Result<bool> confirms_damage(const copies::ThisHost& host);

/// The last look before the server is stopped for its new data; a copy may have taken hours. Saves
/// unconfirmed transactions. Errors: refused, with the obstacle.
Result<> confirm_rebuild(const std::string& database);

} // namespace mmm::replace
