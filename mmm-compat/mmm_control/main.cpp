// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_control: MySQL-MMM's command on a Pacemaker cluster.
#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/command/command_frame.h"
#include "lib/model/stored/stored_state.h"
#include "mmm-compat/mmm_control/agent_servers.h"
#include "mmm-compat/mmm_control/commands.h"
#include "mmm-compat/mmm_control/live_rehearsal.h"
#include "mmm-compat/mmm_control/pacemaker_cluster.h"

#include <poll.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

namespace {

using mmm::cat;
using mmm::environment_value;

std::string base_name(const std::string& path)
{
    return path.substr(path.rfind('/') + 1);
}

/// MMM_MOVE_TIMEOUT: seconds that move_role waits for the cluster. MMM_RESTART_TIMEOUT: those that
/// restart waits for a host that makes no progress. MMM_WARM_TIMEOUT: those for warming a writer.
mmm::control::Limits read_limits()
{
    mmm::control::Limits limits;
    if (const auto seconds = mmm::parse_number<int>(environment_value("MMM_MOVE_TIMEOUT"));
        seconds && *seconds > 0) {
        limits.move = std::chrono::seconds(*seconds);
    }
    if (const auto seconds = mmm::parse_number<int>(environment_value("MMM_RESTART_TIMEOUT"));
        seconds && *seconds > 0) {
        limits.restart = std::chrono::seconds(*seconds);
    }
    if (const auto seconds = mmm::parse_number<int>(environment_value("MMM_WARM_TIMEOUT"));
        seconds && *seconds >= 0) {
        limits.warm = std::chrono::seconds(*seconds);
    }
    return limits;
}

bool wait_for_line(mmm::control::ControlCluster& cluster)
{
    // An Enter that was pressed out of impatience must not start a server in its upgrade.
    ::tcflush(STDIN_FILENO, TCIFLUSH);
    constexpr int look_ms = 200;
    for (char typed = 0; cluster.interrupted() == 0;) {
        pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
        if (::poll(&input, 1, look_ms) > 0 &&
            (::read(STDIN_FILENO, &typed, 1) != 1 || typed == '\n')) {
            return typed == '\n';
        }
    }
    return false;
}

mmm::model::MmmView view_within_a_second(const std::string& name)
{
    mmm::control::PacemakerCluster cluster{
        mmm::cluster::PacemakerTools(environment_value("MMM_PACEMAKER_TOOLS", "/usr/sbin"))};
    return look_at_cluster(cluster, name, {.read = std::chrono::seconds(1)}).value_or({}).roles;
}

/// 0 unless the output is a terminal: scripts rely on one line for each finding.
std::size_t width_of_terminal()
{
    constexpr std::size_t widest = 100;
    constexpr std::size_t usual = 80; // a serial console reports no size
    winsize size{};
    if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0) {
        return 0;
    }
    return size.ws_col == 0 ? usual : std::min<std::size_t>(size.ws_col, widest);
}

void print(FILE* to, const std::string& text)
{
    std::fputs(cat(text, "\n").c_str(), to);
}

} // namespace

int main(int argc, char** argv)
{
    const std::string program = argc > 0 ? argv[0] : "mmm_control";
    const auto arguments = mmm::command::arguments_of(argc, argv);
    if (mmm::command::asks_for_completion(arguments)) {
        return mmm::command::finish(
            program, {mmm::control::complete_command_line(arguments, view_within_a_second)});
    }
    if (!arguments.empty() && arguments.front() == "--version") {
        print(stdout, cat(base_name(program), " ", MMM_VERSION));
        return EXIT_SUCCESS;
    }
    const auto line = mmm::control::parse_command_line(arguments);
    if (line.empty) {
        // The end of the line is how Perl's "die" ends it; it has always been there.
        print(
            stderr,
            cat("See '", program, " help' for usage information at ", program, " line 34."));
        return 255;
    }
    const auto tools = environment_value("MMM_PACEMAKER_TOOLS", "/usr/sbin");
    mmm::control::PacemakerCluster cluster{mmm::cluster::PacemakerTools(tools)};
    mmm::control::AgentServers servers{mmm::cluster::PacemakerTools(tools)};
    mmm::control::LiveRehearsal rehearsal(tools);
    if (line.command && (line.command->changes_something || line.command->watch)) {
        mmm::control::PacemakerCluster::catch_signals();
    }
    const mmm::control::CommandContext context{
        .cluster = cluster,
        .servers = servers,
        .history_directory =
            environment_value("MMM_HISTORY_DIRECTORY", mmm::model::lasting_directory),
        .terminal = ::isatty(STDOUT_FILENO) == 1,
        .rehearsal = &rehearsal,
        .wait_for_operator = [&] { return wait_for_line(cluster); },

        .tools = tools,
        .width = width_of_terminal()};
    const auto reply = mmm::control::run_command(line, context, read_limits());
    if (!reply.silent) {
        // SQL for a file has to name its tables exactly.
        const bool is_script = line.command && line.command->sql && !context.terminal;
        print(
            stdout,
            reply.has_colours || is_script ? reply.output : mmm::printable_lines(reply.output));
    }
    if (!reply.error.empty()) {
        mmm::command::print_message("mmm_control", reply.error);
    }
    if (line.is_of_mmm && !line.strict && environment_value("MMM_STRICT") != "1") {
        return reply.exit_status;
    }
    if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) {
        mmm::command::print_message("mmm_control", "could not write all of the output");
        return EXIT_FAILURE;
    }
    return mmm::control::strict_status(reply);
}
