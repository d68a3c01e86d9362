// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What remains to be done with a prepared copy before it is a host's data.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/scratch_server.h"
#include "lib/tools/model/copies/copy_position.h"
#include "lib/tools/model/copies/copy_way.h"

#include <optional>
#include <string>

namespace mmm::copies {

/// A server starts on the copy, each table is opened, and the position is written into the copy, so
/// that whoever starts replication needs to say no more than from whom. Returns up to where the
/// copy has the data. Errors: tool_failed when the server does not start or a table cannot be
/// opened.
///
/// A closed server writes by itself, too (FLUSH, ANALYZE), and a copy of its data has that in its
/// position. A host with more of it than the writer would count as one with data of its own.
/// `at_writer` is what the writer has, if there is one.
Result<model::CopyPosition> finish_copy(
    const LocalServer& server,
    model::CopyWay way,
    const std::string& directory,
    const std::optional<model::Transactions>& at_writer,
    const Stopped& stopped);

/// Writes a position into a copy of MariaDB's data, on which `scratch` runs.
Result<> place_mariadb(
    const LocalServer& server,
    const ScratchServer& scratch,
    const std::string& directory,
    const model::Transactions& position);

} // namespace mmm::copies
