// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A stream on its way into the store and back: compressed, encrypted, and known again by its size
// and its checksum.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/pace.h"
#include "lib/tools/copies/store.h"
#include "lib/tools/model/copies/stored_file.h"

#include <string>

namespace mmm::copies {

/// "zstd" where it is installed, else "gzip".
std::string best_compression();

/// Stores what the work writes, encrypted if the settings have a command for that. `compression`
/// may be empty. Errors: those of the work and of the store; missing_software, tool_failed.
Result<model::StoredFile> write_stored(
    const Store& store,
    const std::string& path,
    const std::string& compression,
    const FileWork& work);

/// The work reads what was written. What it has made of that counts only if this succeeds. Errors:
/// as above; malformed_input, with the file's name, when that is gone or not what was stored.
/// `on_bytes` counts the bytes as they are stored, and is called by another thread.
Result<> read_stored(
    const Store& store,
    const model::StoredFile& file,
    const FileWork& work,
    const OnBytes& on_bytes = {});

/// What can be known without reading the file: that it can be unpacked here, and in a directory
/// that it is there with its size. Errors: as above.
Result<> check_stored(const Store& store, const model::StoredFile& file);

} // namespace mmm::copies
