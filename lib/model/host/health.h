// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a load balancer is told about one host: the report that mmm_mond makes of what it knows, and
// the answer to each question. Times are milliseconds of the host's uptime. Pure.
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

/// Where mmm_health listens, as Patroni does.
constexpr std::uint16_t usual_health_port = 8008;

/// What the server said when the agent last asked.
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
    /// When this process of the server was found; 0 for one that ran before mmm_mond.
    std::int64_t server_since_ms = 0;
    /// When the mark of a promotion was found; 0 for one that was there before mmm_mond, and
    /// nothing without a mark.
    std::optional<std::int64_t> opened_at_ms = {};
    /// For how long the writer may stay open; nothing where no lease is kept.
    std::optional<std::int64_t> lease_left_ms = {};
    HostState state = HostState::unknown;
    std::optional<ServerLook> look = {};
};

/// Why the server takes no writes, or that it does.
enum class Writing { not_promoted, closed, without_lease, open };

struct HealthReport {
    /// From then on nothing of the report counts.
    std::int64_t valid_until_ms = 0;
    ServerSign server = ServerSign::stopped;
    Writing writing = Writing::not_promoted;
    HostState state = HostState::unknown;
    /// A recent look has found the server read-only.
    bool is_read_only = false;
    std::optional<std::int64_t> lag_seconds = {};

    bool operator==(const HealthReport&) const = default;
};

/// The report of an open writer ends no later than its lease.
HealthReport report_health(const HealthSigns& signs);

/// The server should be looked at, because no monitor has done so for a while.
bool needs_a_look(const HealthSigns& signs);

struct HealthQuestion {
    enum class Kind { primary, replica, read_only, health, liveness };

    Kind kind = Kind::primary;
    std::optional<std::int64_t> most_lag_seconds = {};

    bool operator==(const HealthQuestion&) const = default;
};

using QueryArguments = std::vector<std::pair<std::string, std::string>>;

/// The question of a path like "/replica" with the arguments behind its "?". Errors: unsupported
/// for a path that is none, bad_parameter for an argument.
Result<HealthQuestion>
parse_health_question(std::string_view path, const QueryArguments& arguments);

struct HealthAnswer {
    bool yes = false;
    std::string_view state = "unknown"; ///< of the server: "running", "silent", "stopped"
    std::string_view role = "unknown";  ///< "primary", "replica"
    HostState host_state = HostState::unknown;
    std::optional<std::int64_t> lag_seconds = {};
    std::string reason = {}; ///< of a no
};

/// `is_marked_open` is the mark of the promotion as it is now. A demotion removes the mark before
/// another host opens, so the answer for the old writer does not wait for the next report.
HealthAnswer answer_health(
    const HealthQuestion& question,
    const Result<HealthReport>& report,
    bool is_marked_open,
    std::int64_t now_ms);

/// One line with one object.
std::string to_json(const HealthAnswer& answer);

} // namespace mmm::model
