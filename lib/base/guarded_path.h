// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Lets root safely use paths through directories of another account. That account could plant a
// symbolic link to one of root's files. So a link that root does not own is followed only if link
// and target have the same owner. The functions set errno on failure, as open(2) does; it is ELOOP
// for a rejected link.
#pragma once

#include "lib/base/fd.h"

#include <string>

namespace mmm {

/// Opens an existing regular file or directory, with the flags of open(2).
Fd open_guarded(const std::string& path, int flags);

/// A name in an open directory, for the system calls that end in "at". Those calls do not follow a
/// link of that name.
struct DirectoryEntry {
    Fd directory;
    std::string name;
};

DirectoryEntry entry_at(const std::string& path);

/// Returns the text of a small file. Empty if it cannot be read.
std::string read_guarded(const std::string& path);

} // namespace mmm
