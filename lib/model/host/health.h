// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The health checks of one host for load balancers: the report that mmm_mond writes, and the answer
// to each request. Times are milliseconds of the host's uptime. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/host/host_report.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::model {

/// The default port of mmm_health, the same as Patroni's.
constexpr std::uint16_t usual_health_port = 8008;

/// The result of the agent's last check of the server.
struct ServerLook {
    std::int64_t at_ms = 0;
    bool read_only = true;
    std::optional<std::int64_t> lag_seconds = {};

    bool operator==(const ServerLook&) const = default;
};

enum class ServerSign { stopped, silent, answers };

/// What mmm_mond knows at one moment.
struct HealthSigns {
    std::int64_t now_ms = 0;
    ServerSign server = ServerSign::stopped;
    /// When this server process was first seen; 0 if it was running before mmm_mond started.
    std::int64_t server_since_ms = 0;
    /// When the promotion mark was first seen; 0 if it existed before mmm_mond started. Empty if
    /// there is no mark.
    std::optional<std::int64_t> opened_at_ms = {};
    /// How long the writer may stay writable; empty if no lease is used.
    std::optional<std::int64_t> lease_left_ms = {};
    HostState state = HostState::unknown;
    std::optional<ServerLook> look = {};
};

/// Why the server takes no writes; `open` if it takes them.
enum class Writing { not_promoted, closed, without_lease, open };

struct HealthReport {
    /// The whole report expires at this time.
    std::int64_t valid_until_ms = 0;
    ServerSign server = ServerSign::stopped;
    Writing writing = Writing::not_promoted;
    HostState state = HostState::unknown;
    /// True if a recent check found the server read-only.
    bool is_read_only = false;
    std::optional<std::int64_t> lag_seconds = {};

    bool operator==(const HealthReport&) const = default;
};

/// The report of a writable writer expires no later than its lease.
HealthReport report_health(const HealthSigns& signs);

/// True if the server should be checked, because no monitor has done so for a while.
bool needs_a_look(const HealthSigns& signs);

struct HealthQuestion {
    enum class Kind { primary, replica, read_only, health, liveness };

    Kind kind = Kind::primary;
    std::optional<std::int64_t> most_lag_seconds = {};

    bool operator==(const HealthQuestion&) const = default;
};

using QueryArguments = std::vector<std::pair<std::string, std::string>>;

/// Parses a path like "/replica" and the arguments after its "?". Errors: unsupported for an
/// unknown path, bad_parameter for a bad argument.
Result<HealthQuestion>
parse_health_question(std::string_view path, const QueryArguments& arguments);

struct HealthAnswer {
    bool yes = false;
    std::string_view state = "unknown"; ///< of the server: "running", "silent", "stopped"
    std::string_view role = "unknown";  ///< "primary", "replica"
    HostState host_state = HostState::unknown;
    std::optional<std::int64_t> lag_seconds = {};
    std::string reason = {}; ///< why the answer is no
};

/// `is_marked_open`: the promotion mark exists right now. A demotion removes the mark before
/// another host becomes writable, so the answer for the old writer changes without waiting for the
/// next report.
HealthAnswer answer_health(
    const HealthQuestion& question,
    const Result<HealthReport>& report,
    bool is_marked_open,
    std::int64_t now_ms);

/// One line with one object.
std::string to_json(const HealthAnswer& answer);

} // namespace mmm::model
