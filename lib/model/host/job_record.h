// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The rules of a background job, and what is known about its runs. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace mmm::model {

struct Job {
    std::string_view name;    ///< of its record and its lock
    std::string_view process; ///< in process lists; at most 15 bytes
    std::string_view title;   ///< for the operator: "the data comparison"
    std::chrono::seconds budget;
    /// The pause after the first, second, ... failure in a row. The last one repeats.
    std::span<const std::chrono::seconds> pauses = {};
    bool is_urgent = false; ///< clients wait for it
};

/// A job has a record only while it runs, or after it has failed.
struct JobRecord {
    bool is_running = false;
    std::int64_t since_ms = 0; ///< the uptime when it began or failed
    unsigned failures = 0;     ///< in a row
    std::string error = {};

    [[nodiscard]] std::string to_text() const;
    static JobRecord parse(std::string_view text);
    bool operator==(const JobRecord&) const = default;
};

/// False during the pause after a failure.
bool may_start(const Job& job, const JobRecord& record, std::int64_t now_ms);

/// True if the job has had its budget, and some time to end.
bool is_overdue(const Job& job, const JobRecord& record, std::int64_t now_ms);

/// The line for "mmm_control why". Empty for a job that has only just begun, and for an old failure
/// of a job that is not retried.
std::optional<std::string>
describe_job(const Job& job, const JobRecord& record, std::int64_t now_ms);

} // namespace mmm::model
