// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How far an exchange of a host's data directory has got, judging by file names. Separate from
// data_places.h because the database agent needs it too: a server must not start on half of its
// data.
#pragma once

#include <string>

namespace mmm::copies {

/// Resolves symbolic links. The last link may dangle while the data is exchanged.
std::string resolve_datadir(const std::string& datadir);

/// Returns the path of the new data while it is moved into place. Once this path exists, an
/// exchange is finished, not undone. `frame` is the directory that contains the new data.
std::string entering(const std::string& frame);

/// Return the prefix of the paths that an exchange creates: beside the data directory, or inside it
/// if it is the root of a file system.
std::string stem_beside(const std::string& datadir);
std::string stem_inside(const std::string& datadir);

/// Returns the directory that contains the new data.
std::string frame_at(const std::string& stem);

/// True if an exchange was interrupted, so that part of the data may not be in place.
bool is_half_exchanged(const std::string& datadir);

} // namespace mmm::copies
