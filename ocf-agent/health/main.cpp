// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_health: tells load balancers and scripts what this host may be used for.
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/json.h"
#include "lib/command/command_frame.h"
#include "lib/http/http_server.h"
#include "lib/model/host/health.h"
#include "lib/node/health_file.h"
#include "ocf-agent/health/health_command_line.h"
#include "ocf-agent/runtime/open_server.h"

#include <string>

namespace {

using namespace mmm;
using Kind = health::HealthCommand::Kind;

model::HealthAnswer ask(const std::string& resource, const model::HealthQuestion& question)
{
    const auto report = mysql::read_health_report(resource);
    const bool is_marked_open = ocf::is_server_open(resource);
    return model::answer_health(question, report, is_marked_open, uptime_ms());
}

http::Response respond(const std::string& resource, const http::Request& request)
{
    constexpr const char* type = "application/json";
    const auto question = model::parse_health_question(request.path, request.arguments);
    if (!question) {
        return {
            question.error().code == Errc::unsupported ? 404U : 400U,
            type,
            Json::object({{"reason", question.error().message}}).spaced() + "\n"};
    }
    const auto answer = ask(resource, *question);
    return {answer.yes ? 200U : 503U, type, to_json(answer)};
}

command::Outcome run(const health::HealthCommand& parsed)
{
    if (parsed.kind == Kind::ask) {
        const auto answer = ask(parsed.resource, parsed.question);
        return {
            .text = to_json(answer),
            .exit_status = answer.yes ? command::exit_done : command::exit_failed};
    }
    const auto served = http::serve(parsed.endpoint, [&](const http::Request& request) {
        return respond(parsed.resource, request);
    });
    return served ? command::Outcome() : command::failed(served.error());
}

} // namespace

int main(int argc, char** argv)
{
    return command::run_main(
        "mmm_health",
        health::parse_health_command(command::arguments_of(argc, argv), MMM_VERSION),
        run);
}
