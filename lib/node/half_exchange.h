// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How far an exchange of a host's data has got, as the names of files tell it. Apart from
// data_places.h, since the agent of the database asks as well: a server must not start on half of
// its data.
#pragma once

#include <string>

namespace mmm::copies {

/// Without symbolic links. The last of them may point at nothing while the data is exchanged.
std::string resolve_datadir(const std::string& datadir);

/// Data on its way into its place: from here on an exchange is finished, not undone. `frame` is the
/// directory around the new data.
std::string entering(const std::string& frame);

/// The beginning of the names of what an exchange makes: beside a data directory, or in one that is
/// the root of a file system.
std::string stem_beside(const std::string& datadir);
std::string stem_inside(const std::string& datadir);

/// The directory around the new data.
std::string frame_at(const std::string& stem);

/// An exchange was interrupted: a part of the data may not be in its place.
bool is_half_exchanged(const std::string& datadir);

} // namespace mmm::copies
