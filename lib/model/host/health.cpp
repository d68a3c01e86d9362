// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Without a primary the lag is unknown, so checks with lag= fail. Unlike the reader VIPs, /replica
// does not fall back to lagging hosts.
//
// Some balancers, such as the AWS Network Load Balancer, use all hosts when none passes the check.
// The read-only servers then reject the writes.
#include "lib/model/host/health.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

using HealthKind = HealthQuestion::Kind;

/// Long enough for the next monitor to replace an mmm_mond that has died.
constexpr std::int64_t report_life_ms = 3000;

/// Longer than the interval of every documented monitor.
constexpr std::int64_t look_renewal_ms = 12000;
constexpr std::int64_t look_life_ms = 20000;

/// A look is noted a moment after the server has answered, and a promotion may lie between the two.
constexpr std::int64_t look_delay_ms = 1000;

constexpr std::array<std::pair<std::string_view, HealthKind>, 9> health_paths{
    {{"", HealthKind::primary},
     {"primary", HealthKind::primary},
     {"read-write", HealthKind::primary},
     {"master", HealthKind::primary},
     {"leader", HealthKind::primary},
     {"replica", HealthKind::replica},
     {"read-only", HealthKind::read_only},
     {"health", HealthKind::health},
     {"liveness", HealthKind::liveness}}};

/// The last look, if that was at this process of the server and is no older than `age_ms`.
const ServerLook* look_within(const HealthSigns& signs, std::int64_t age_ms)
{
    const bool counts = signs.look && signs.look->at_ms >= signs.server_since_ms &&
                        signs.now_ms - signs.look->at_ms <= age_ms;
    return counts ? &*signs.look : nullptr;
}

/// Somebody has set the writer read-only, or has restarted its server, since the promotion.
bool is_closed_since(const HealthSigns& signs, std::int64_t opened_at_ms)
{
    const auto& look = signs.look;
    if (signs.server_since_ms > opened_at_ms) {
        return !look || look->at_ms < signs.server_since_ms || look->read_only;
    }
    return look && look->read_only && look->at_ms > opened_at_ms + look_delay_ms;
}

Writing writing_of(const HealthSigns& signs)
{
    if (!signs.opened_at_ms) {
        return Writing::not_promoted;
    }
    if (signs.lease_left_ms.value_or(1) <= 0) {
        return Writing::without_lease;
    }
    return is_closed_since(signs, *signs.opened_at_ms) ? Writing::closed : Writing::open;
}

std::string why_no_server(ServerSign server)
{
    switch (server) {
    case ServerSign::stopped:
        return "the server does not run";
    case ServerSign::silent:
        return "the server does not answer";
    case ServerSign::answers:
        break;
    }
    return {};
}

std::string why_not_primary(Writing writing)
{
    switch (writing) {
    case Writing::not_promoted:
        return "this host is not the writer";
    case Writing::closed:
        return "the server was promoted, but is read-only now";
    case Writing::without_lease:
        return "the self-demotion timeout has passed without quorum or contact with the cluster";
    case Writing::open:
        break;
    }
    return {};
}

std::string why_not_replica(const HealthQuestion& question, const HealthReport& report)
{
    if (report.writing != Writing::not_promoted) {
        return "this host is promoted";
    }
    if (report.state != HostState::online) {
        return cat("the host is ", to_text(report.state));
    }
    if (!report.is_read_only) {
        return "the server is not known to be read-only";
    }
    if (!question.most_lag_seconds) {
        return {};
    }
    if (!report.lag_seconds) {
        return "the lag is unknown";
    }
    return *report.lag_seconds > *question.most_lag_seconds
               ? cat("the replica is ", *report.lag_seconds, " s behind")
               : std::string();
}

/// Empty for a yes.
std::string why_not(const HealthQuestion& question, const HealthReport& report)
{
    if (question.kind == HealthKind::liveness) {
        return {};
    }
    if (report.server != ServerSign::answers || question.kind == HealthKind::health) {
        return why_no_server(report.server);
    }
    const bool asks_of_writer =
        question.kind == HealthKind::primary ||
        (question.kind == HealthKind::read_only && report.writing != Writing::not_promoted);
    return asks_of_writer ? why_not_primary(report.writing) : why_not_replica(question, report);
}

Result<std::int64_t> parse_lag(std::string_view text)
{
    const auto seconds =
        parse_number<std::int64_t>(text.ends_with('s') ? text.substr(0, text.size() - 1) : text);
    if (!seconds || *seconds < 0) {
        return Error{Errc::bad_parameter, "lag must be a whole number of seconds, as in lag=10"};
    }
    return *seconds;
}

} // namespace

HealthReport report_health(const HealthSigns& signs)
{
    HealthReport report{
        .valid_until_ms = signs.now_ms + report_life_ms,
        .server = signs.server,
        .writing = writing_of(signs),
        .state = signs.state};
    if (report.writing == Writing::open && signs.lease_left_ms) {
        report.valid_until_ms = signs.now_ms + std::min(report_life_ms, *signs.lease_left_ms);
    }
    if (const auto* look = look_within(signs, look_life_ms)) {
        report.is_read_only = look->read_only;
        report.lag_seconds = look->lag_seconds;
    }
    return report;
}

bool needs_a_look(const HealthSigns& signs)
{
    return signs.server == ServerSign::answers && look_within(signs, look_renewal_ms) == nullptr;
}

Result<HealthQuestion> parse_health_question(std::string_view path, const QueryArguments& arguments)
{
    const auto* const known = std::ranges::find_if(
        health_paths, [name = trim(path, "/")](const auto& each) { return each.first == name; });
    if (known == health_paths.end()) {
        return Error{
            Errc::unsupported,
            "there is no such check; ask for /primary, /replica, /read-only, /health or /liveness"};
    }
    HealthQuestion question{known->second};
    const bool has_lag =
        question.kind == HealthKind::replica || question.kind == HealthKind::read_only;
    // A misspelt limit must not pass for none.
    for (const auto& [name, value] : arguments) {
        if (name != "lag" || !has_lag || question.most_lag_seconds) {
            return Error{
                Errc::bad_parameter,
                "the only argument allowed is lag, given once, on /replica or /read-only"};
        }
        const auto lag = parse_lag(value);
        RETURN_IF_ERROR(lag);
        question.most_lag_seconds = *lag;
    }
    return question;
}

HealthAnswer answer_health(
    const HealthQuestion& question,
    const Result<HealthReport>& report,
    bool is_marked_open,
    std::int64_t now_ms)
{
    if (!report) {
        return {.reason = report.error().message};
    }
    if (now_ms >= report->valid_until_ms) {
        return {.reason = "the last report of mmm_mond is too old"};
    }
    auto known = *report;
    known.writing = is_marked_open ? known.writing : Writing::not_promoted;
    HealthAnswer answer{.host_state = known.state, .reason = why_not(question, known)};
    answer.yes = answer.reason.empty();
    if (known.server != ServerSign::answers) {
        answer.state = known.server == ServerSign::silent ? "silent" : "stopped";
        return answer;
    }
    answer.state = "running";
    if (known.writing == Writing::open) {
        answer.role = "primary";
    } else if (known.writing == Writing::not_promoted && known.is_read_only) {
        answer.role = "replica";
        answer.lag_seconds = known.lag_seconds;
    }
    return answer;
}

std::string to_json(const HealthAnswer& answer)
{
    return Json::object({{"state", answer.state},
                         {"role", answer.role},
                         {"host_state", to_text(answer.host_state)},
                         {"lag", answer.lag_seconds},
                         {"reason", answer.yes ? Json() : answer.reason}})
               .spaced() +
           "\n";
}

} // namespace mmm::model
