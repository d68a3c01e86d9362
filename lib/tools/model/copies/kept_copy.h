// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host notes of a copy that it has received whole. If a later step fails, the copy stays,
// and "mmm_clone --resume" goes on with it. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/copies/copy_way.h"
#include "lib/tools/model/copies/data_files.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::model {

/// What must not change while a copy waits.
struct HostPast {
    std::uint64_t last_term = 0;  ///< in which the host was the writer
    std::int64_t restored_at = 0; ///< the cluster's last restore

    bool operator==(const HostPast&) const = default;
};

struct KeptCopy {
    std::string from = {};
    CopyWay way = CopyWay::mariadb_backup;
    std::int64_t received_at = 0; ///< seconds since the epoch
    HostPast past = {};           ///< when the transfer began
    bool is_prepared = false;
    TableFiles tables = {}; ///< of the source

    [[nodiscard]] std::string to_text() const;

    /// Errors: malformed_input, also for a text that is cut short.
    static Result<KeptCopy> parse(std::string_view text);

    /// Errors: refused if the copy must not become the host's data any more.
    [[nodiscard]] Result<> check_usable(const HostPast& now) const;

    bool operator==(const KeptCopy&) const = default;
};

} // namespace mmm::model
