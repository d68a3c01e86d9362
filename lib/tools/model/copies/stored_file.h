// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A file among the backups, as whoever has stored it describes it. Pure.
#pragma once

#include <cstdint>
#include <string>

namespace mmm::model {

struct StoredFile {
    std::string name = {};        ///< its path in the store
    std::string compression = {}; ///< "gzip", "zstd", or empty
    bool is_encrypted = false;
    std::uint64_t bytes = 0; ///< as it is stored
    std::string sha256 = {}; ///< of these bytes; empty in the backups of version 0.1

    bool operator==(const StoredFile&) const = default;
};

} // namespace mmm::model
