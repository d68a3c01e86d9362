// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A new data directory in the place of the old one, by renaming alone, and back again. It may be
// interrupted at any point: what is on the disk tells how far it got.
//
// Where datadir is an ordinary directory, new and old data are beside it, and change places in one
// step. Where it is the root of a file system, or has one in it, both are in it, and the entries
// are renamed one by one; nothing outside is on the same disk.
#pragma once

#include "lib/base/result.h"
#include "lib/config/data_homes.h"
#include "lib/model/server/data_directory.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/log_places.h"

#include <cstdint>
#include <string>

namespace mmm::copies {

/// The directories of one exchange, all on one file system.
struct DataPlaces {
    std::string datadir;  ///< without symbolic links
    std::string incoming; ///< where the new data is made; to be used by one exchange at a time
    std::string outgoing; ///< where the old data is afterwards
    bool inside = false;  ///< these two are in datadir
    LogBases logs;        ///< those that are not in datadir
    std::vector<std::string> mounts; ///< the names of file systems in datadir (data_mounts.h)
    std::vector<std::string>
        folders; ///< in datadir, for logs and temporary files: no copy has them
    std::vector<config::DataHome> homes;
    std::vector<std::string> keys; ///< files_needed_to_start() of host_files.h
};

/// Names the places; makes nothing. Errors: bad_on_this_host when datadir is no directory; refused
/// when the server keeps parts of its data elsewhere, which cannot be exchanged with it.
Result<DataPlaces> places_of(const LocalServer& server);

/// How far an exchange has got.
enum class Exchange {
    none,        ///< nothing of ours is there
    incoming,    ///< new data is being made, or is ready; datadir has the old one
    interrupted, ///< between both: exchange_data() goes on
    done         ///< datadir has the new data; the old one is there, too
};

Exchange exchange_state(const DataPlaces& places);

/// Puts the new data into the place of the old one, with the host's own files, and goes on
/// with an interrupted exchange in either direction. No server may run on any of the data. Errors:
/// conflict when there is no new data, or old data from before is still there; else what the system
/// says, and then again is a way on.
Result<> exchange_data(const DataPlaces& places);

/// Errors: conflict when an earlier exchange has left its old data, with the command that removes
/// it.
Result<> check_no_old_data(const DataPlaces& places);

/// Removes the old data of an exchange that is done, and its logs.
Result<> remove_old_data(const DataPlaces& places);

/// The directory that has the old data of each keep_old_data() in a numbered folder.
std::string place_of_kept_data(const DataPlaces& places);

/// Moves the old data of an exchange out of the way of the next one. Parts on other file systems
/// stay on these. Again does no harm.
Result<> keep_old_data(const DataPlaces& places);

std::uint64_t bytes_of_kept_data(const DataPlaces& places);

/// Only on an operator's order.
Result<> remove_kept_data(const DataPlaces& places);

/// Removes the data that is in its place, for want of room for both, but for the host's own files.
/// No server may run on it.
Result<> empty_data(const DataPlaces& places);

/// A file for what is known of the new data. It goes before any of that data is moved or removed.
std::string note_of_new_data(const DataPlaces& places);

/// Removes new data that is not in its place yet.
Result<> remove_new_data(const DataPlaces& places);

} // namespace mmm::copies
