// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When a periodic check runs, and what its result is worth. Times are milliseconds of uptime. Pure.
#pragma once

#include "lib/model/host/doubts.h"

#include <chrono>
#include <cstdint>
#include <string_view>
#include <vector>

namespace mmm::model {

/// The hosts on which a check runs. A candidate is a master that is not the writer.
enum class CheckRole : std::uint8_t { any, master, writer, replica, candidate };

struct CheckRule {
    std::string_view name;
    std::string_view question; ///< continues "not checked: "
    CheckRole role = CheckRole::any;
    std::chrono::milliseconds interval{0};
    std::chrono::milliseconds budget{0};
    /// While a result needs confirming, or may change soon.
    std::chrono::milliseconds unsettled_interval{5000};
    /// The daemon may have been started by a failover, which comes first.
    std::chrono::milliseconds first_pause{3000};
    /// A doubt counts only if two runs in a row have found it.
    bool looks_twice = false;

    [[nodiscard]] bool is_for(bool is_master, bool is_writer) const;
};

struct Checked {
    std::vector<Doubt> doubts = {};
    bool is_unsettled = false;
};

/// What is known of a check between its runs.
struct CheckProgress {
    std::vector<Doubt> doubts = {}; ///< in force
    std::vector<Doubt> found = {};  ///< by the last run that worked
    std::int64_t due_ms = 0;
    bool has_failed = false;
    bool is_unsettled = false;
};

/// After a failure the last doubts stay. A second one adds that the question is open.
CheckProgress after_check(
    const CheckRule& rule, CheckProgress last, const Result<Checked>& result, std::int64_t now_ms);

/// From when on the check counts as overdue. Returns `stored` while that leaves enough time, so
/// that few runs have to store anything.
std::int64_t overdue_time(const CheckRule& rule, std::int64_t due_ms, std::int64_t stored);

} // namespace mmm::model
