// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Paths through directories of another account, for root. That account could put a symbolic link
// there that leads to a file of root's. So a link that is not root's counts only if it leads to
// something of the link's own owner. The functions fail as open(2) does: with errno, which is ELOOP
// for a link that does not count.
#pragma once

#include "lib/base/fd.h"

#include <string>

namespace mmm {

/// Opens a regular file or a directory that is there, with the flags of open(2).
Fd open_guarded(const std::string& path, int flags);

/// A name in an open directory, for the system calls that end in "at". These follow no link of that
/// name.
struct DirectoryEntry {
    Fd directory;
    std::string name;
};

DirectoryEntry entry_at(const std::string& path);

/// A small file as text; empty when it cannot be read.
std::string read_guarded(const std::string& path);

} // namespace mmm
