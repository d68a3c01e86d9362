// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/health/health_command_line.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/command/command_frame.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace mmm::health {

namespace {

using Kind = HealthCommand::Kind;

using command::wrong_usage;

/// "replica", or as in a URL: "/replica?lag=10".
Result<model::HealthQuestion> question_of(std::string_view check, model::QueryArguments arguments)
{
    const auto mark = std::min(check.find('?'), check.size());
    for (const auto& pair : split(check.substr(mark), "?&")) {
        const auto equals = pair.find('=');
        arguments.emplace_back(
            pair.substr(0, equals), equals == std::string::npos ? "" : pair.substr(equals + 1));
    }
    auto question = model::parse_health_question(check.substr(0, mark), arguments);
    return question ? question : wrong_usage(cat("\"", check, "\": ", question.error().message));
}

Result<> set_listen(HealthCommand& parsed, const std::string& value)
{
    const auto endpoint = http::parse_endpoint(value);
    if (!endpoint) {
        return wrong_usage(
            cat("--listen=\"", value, "\" is neither a port nor a numeric address with a port"));
    }
    parsed.kind = Kind::listen;
    parsed.endpoint = *endpoint;
    return {};
}

} // namespace

Result<HealthCommand>
parse_health_command(const std::vector<std::string>& arguments, const std::string& version)
{
    HealthCommand parsed;
    std::string check;
    std::string most_lag;
    std::string endpoint;
    command::Program program{
        {"mmm_health",
         "Exits with 0 when this host passes the check, else with 1; see mmm_health(8)."},
        version};
    program.repetition = command::Repetition::last_counts;
    program.add("CHECK", &check, "primary, replica, read-only, health or liveness")
        .suggests_words({"primary", "replica", "read-only", "health", "liveness"});
    const auto& lag =
        program.add("--lag", &most_lag, "the greatest replication lag that passes, in seconds");
    const auto& listen =
        program.add("--listen", &endpoint, "serve all checks over HTTP at this [ADDRESS:]PORT");
    program.add("--resource", &parsed.resource, "the database's resource; mysql when not given");
    program.chosen = [&]() -> Result<> {
        if (parsed.resource.empty() || parsed.resource.contains('/')) {
            return wrong_usage(
                cat("--resource=\"", parsed.resource, "\" is not a valid resource name"));
        }
        if (listen.is_given()) {
            return check.empty() && !lag.is_given()
                       ? set_listen(parsed, endpoint)
                       : wrong_usage(
                             "--listen serves all checks; do not give CHECK or --lag with it");
        }
        if (check.empty()) {
            return wrong_usage("name one check: primary, replica, read-only, health or liveness");
        }
        const auto question = question_of(
            check,
            lag.is_given() ? model::QueryArguments{{"lag", most_lag}} : model::QueryArguments());
        RETURN_IF_ERROR(question);
        parsed.question = *question;
        return {};
    };
    return command::parse_into(parsed, program, arguments);
}

} // namespace mmm::health
