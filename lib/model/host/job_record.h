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
    /// What a start does while the job is running.
    enum class Overlap { skip, wait };

    std::string_view name;    ///< of its record and its lock
    std::string_view process; ///< in process lists; at most 15 bytes
    std::string_view title;   ///< for the operator: "the data comparison"
    std::chrono::seconds budget;
    /// The pause after the first, second, ... failure in a row. The last one repeats.
    std::span<const std::chrono::seconds> pauses = {};
    Overlap overlap = Overlap::skip;
};

/// A job has a record only while it runs, or after it has failed.
struct JobRecord {
    std::int64_t pid = 0;      ///< 0 unless it runs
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

/// The line for "mmm_control why". Empty for a job that has only just begun.
std::optional<std::string>
describe_job(const Job& job, const JobRecord& record, std::int64_t now_ms);

} // namespace mmm::model
