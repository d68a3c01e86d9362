// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds out which of the marks in a store of backups are this cluster's.
#pragma once

#include "lib/tools/copies/own_database.h"
#include "lib/tools/copies/store.h"

#include <string>
#include <vector>

namespace mmm::copies {

/// Returns marks_of_cluster(), with the archive's mark first if it is among them. If the first
/// backup and the archive have split marks (model::may_have_split_marks()) and one is the
/// cluster's, the other is added, provided that the hosts' own records show that they wrote it.
std::vector<std::string> own_marks_in(const Store& store, const ThisHost& host);

/// Returns the archive's mark, followed by that of the first backup if the two may be split marks.
/// Empty without an archive.
std::vector<std::string> marks_of_archive(const Store& store);

} // namespace mmm::copies
