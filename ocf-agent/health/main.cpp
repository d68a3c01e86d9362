// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_health: tells load balancers and scripts what this host may be used for.
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/json_text.h"
#include "lib/http/http_server.h"
#include "lib/model/host/health.h"
#include "lib/node/health_file.h"
#include "ocf-agent/health/health_command_line.h"
#include "ocf-agent/runtime/open_server.h"

#include <cstdio>
#include <cstdlib>
#include <string>

namespace {

using namespace mmm;
using Kind = health::HealthCommand::Kind;

constexpr int exit_usage = 2;

constexpr const char* usage =
    "usage: mmm_health [--resource NAME] primary|replica|read-only|health|liveness [--lag S]\n"
    "       mmm_health [--resource NAME] --listen [ADDRESS:]PORT\n"
    "Ends with 0 when this host passes the check, and with 1 when it does not; or serves the\n"
    "checks over HTTP. See mmm_health(8).\n";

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
            cat("{\"reason\": ", json_text(question.error().message), "}\n")};
    }
    const auto answer = ask(resource, *question);
    return {answer.yes ? 200U : 503U, type, to_json(answer)};
}

int complain(const Error& error, int status)
{
    std::fputs(cat("mmm_health: ", error.message, "\n").c_str(), stderr);
    return status;
}

int run(const health::HealthCommand& command)
{
    switch (command.kind) {
    case Kind::ask: {
        const auto answer = ask(command.resource, command.question);
        std::fputs(to_json(answer).c_str(), stdout);
        return answer.yes ? EXIT_SUCCESS : EXIT_FAILURE;
    }
    case Kind::listen: {
        const auto served = http::serve(command.endpoint, [&](const http::Request& request) {
            return respond(command.resource, request);
        });
        return served ? EXIT_SUCCESS : complain(served.error(), EXIT_FAILURE);
    }
    case Kind::version:
        std::puts("mmm_health " MMM_VERSION);
        break;
    case Kind::help:
        std::fputs(usage, stdout);
        break;
    }
    return EXIT_SUCCESS;
}

} // namespace

int main(int argc, char** argv)
{
    const auto command = health::parse_health_command({argv + (argc > 0 ? 1 : 0), argv + argc});
    return command ? run(*command) : complain(command.error(), exit_usage);
}
