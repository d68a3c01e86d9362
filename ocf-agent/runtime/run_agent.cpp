// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/haste.h"
#include "lib/base/log.h"
#include "ocf-agent/runtime/agent.h"
#include "ocf-agent/runtime/metadata.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <utility>

namespace mmm::ocf {

namespace {

/// Pacemaker kills with SIGKILL at its time-out; a part of the budget is kept to report before it.
Deadline own_deadline(std::chrono::milliseconds timeout)
{
    using std::chrono::milliseconds;
    const auto reserve = std::clamp(timeout / 10, milliseconds{100}, milliseconds{5000});
    return Deadline::after(std::max(timeout - reserve, milliseconds{100}));
}

void print(std::FILE* stream, const std::string& text)
{
    std::fwrite(text.data(), 1, text.size(), stream);
    std::fflush(stream);
}

/// The last line on stderr with the prefix becomes the reason in the cluster's status
/// (Pacemaker, services_linux.c); everything after a line break would be lost.
void print_exit_reason(const Variables& variables, std::string_view reason)
{
    const auto prefix = variables("OCF_EXIT_REASON_PREFIX").value_or("ocf-exit-reason:");
    print(stderr, cat(prefix, encode_for_pacemaker(printable(reason)), "\n"));
}

int finish(const Variables& variables, const Outcome& outcome)
{
    if (outcome.reason) {
        log::error(*outcome.reason);
        print_exit_reason(variables, *outcome.reason);
    }
    return static_cast<int>(outcome.code);
}

int usage(const Agent& agent)
{
    std::vector<std::string_view> names;
    for (const auto& action : agent.actions) {
        if (!std::ranges::contains(names, action.name)) {
            names.push_back(action.name);
        }
    }
    print(stderr, cat("usage: ", agent.name, " {", join(names, "|"), "|meta-data}\n"));
    return static_cast<int>(ExitCode::unimplemented);
}

/// Nothing an agent does depends on where it was started from; the umask keeps what it writes
/// to root.
void settle_process()
{
    ::umask(0077);
    std::signal(SIGPIPE, SIG_IGN);
    if (::chdir("/") != 0) {
        std::abort();
    }
}

std::function<void(int exit_code)>& last_act()
{
    static std::function<void(int exit_code)> act;
    return act;
}

Outcome run_action(const Agent& agent, const Action& action, const Variables& variables)
{
    auto environment = read_environment(action.name, variables);
    auto parameters = Parameters::read(agent.parameters, variables);
    const auto deadline = own_deadline(environment.timeout);
    if (action.checks_parameters && !parameters.errors().empty()) {
        return Outcome::failure(parameters.errors().front());
    }
    const Call call{std::move(environment), std::move(parameters), deadline};
    try {
        return action.run(call);
    } catch (const std::exception& failure) {
        return Outcome::failure(ExitCode::generic, cat("internal error: ", failure.what()));
    }
}

Outcome limited(Outcome outcome, FailureReach reach)
{
    if (reach == FailureReach::log && outcome.reason) {
        log::error(*outcome.reason);
        return Outcome::success();
    }
    if (reach != FailureReach::cluster && outcome.code == ExitCode::not_configured) {
        outcome.code = ExitCode::bad_arguments;
    }
    return outcome;
}

} // namespace

Outcome perform(const Agent& agent, const Action& action, const Variables& variables)
{
    return limited(run_action(agent, action, variables), action.failure);
}

int run_agent(const Agent& agent, int argc, char** argv)
{
    const std::string_view name = argc > 1 ? argv[1] : "";
    if (name == "meta-data") {
        print(stdout, metadata_xml(agent, MMM_VERSION));
        return 0;
    }
    const auto action = std::ranges::find(agent.actions, name, &Action::name);
    if (action == agent.actions.end()) {
        return usage(agent);
    }
    settle_process();
    if (action->is_urgent) {
        make_haste();
    }
    const auto variables = process_variables();
    log::open_for_agent(cat(agent.name, "(", read_environment(name, variables).resource, ")"));
    return finish(variables, perform(agent, *action, variables));
}

void end_at_once(const Outcome& outcome)
{
    const int code = finish(process_variables(), outcome);
    if (last_act()) {
        last_act()(code);
    }
    std::_Exit(code);
}

void before_the_end(std::function<void(int exit_code)> act)
{
    last_act() = std::move(act);
}

} // namespace mmm::ocf
