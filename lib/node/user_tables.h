// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether a data directory has more than a new installation, by its files: the server may not run.
#pragma once

#include <string>

namespace mmm::mysql {

/// False only if the directory can be read, and no schema but the server's and mmm-ha's own can
/// have a table.
bool may_have_user_tables(const std::string& datadir);

} // namespace mmm::mysql
