// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_clone/running_cluster.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/cluster/constraint_xml.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"

#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <ctime>

namespace mmm::clone {

namespace {

constexpr std::chrono::seconds tool_limit{30};

volatile std::sig_atomic_t was_interrupted = 0;

extern "C" void note_interruption(int /*signal*/)
{
    was_interrupted = 1;
}

Deadline soon()
{
    return Deadline::after(tool_limit);
}

void print_line(const std::string& line)
{
    std::fputs(printable_lines(line).c_str(), stdout);
    if (!line.ends_with('\n')) {
        std::fputs("\n", stdout);
    }
    std::fflush(stdout);
}

} // namespace

RunningCluster::RunningCluster()
    : terminal_(::isatty(STDOUT_FILENO) == 1)
{
    struct sigaction action{};

    action.sa_handler = note_interruption;
    for (const int signal : {SIGINT, SIGTERM}) {
        ::sigaction(signal, &action, nullptr);
    }
}

Result<model::ClusterView> RunningCluster::read_view()
{
    return cluster::read_cluster_view(tools_, soon());
}

std::vector<model::HostFacts> RunningCluster::read_servers(const model::MmmView& roles)
{
    constexpr std::chrono::seconds answer_limit{5};
    std::vector<std::string> names;
    for (const auto& host : roles.hosts) {
        if (host.running && host.reachable && host.why() != model::HostReason::quarantine) {
            names.push_back(host.name);
        }
    }
    return mysql::observe_hosts(
        mysql::configured_settings(roles.definition), names, Deadline::after(answer_limit));
}

Result<HostValues> RunningCluster::read_attribute(const std::string& name)
{
    return tools_.read_attribute_of_all(name, soon());
}

/// What cannot be forgotten is gone when the host leaves the cluster.
void RunningCluster::forget_attribute(const std::string& name, const std::string& host)
{
    static_cast<void>(tools_.delete_node_attribute(name, soon(), host));
}

Result<> RunningCluster::put(
    const std::vector<cluster::TemporaryResource>& resources,
    const std::vector<std::string>& instead_of)
{
    return cluster::put_temporary_resources(cib_, resources, instead_of, soon());
}

Result<> RunningCluster::drop(const std::vector<std::string>& resources)
{
    return cluster::drop_temporary_resources(cib_, resources, soon());
}

Result<> RunningCluster::ban(
    const std::string& constraint, const std::string& resource, const std::string& host)
{
    return tools_.put_constraint(cluster::ban_xml(constraint, resource, host), soon());
}

Result<> RunningCluster::lift_ban(const std::string& constraint)
{
    return tools_.delete_location(constraint, soon());
}

Result<> RunningCluster::set_standby(const std::string& host, bool standby)
{
    return standby ? tools_.set_permanent_attribute("standby", "on", host, soon())
                   : tools_.delete_permanent_attribute("standby", host, soon());
}

std::string RunningCluster::new_name()
{
    return cat(std::time(nullptr), "-", ::getpid());
}

void RunningCluster::pause(std::chrono::milliseconds time)
{
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(time);
    const timespec wait{
        .tv_sec = seconds.count(), .tv_nsec = std::chrono::nanoseconds(time - seconds).count()};
    ::nanosleep(&wait, nullptr);
}

bool RunningCluster::interrupted()
{
    return was_interrupted != 0;
}

void RunningCluster::end_progress()
{
    if (terminal_ && !shown_.empty()) {
        std::fputs("\n", stdout);
    }
    shown_.clear();
}

void RunningCluster::say(const std::string& line)
{
    end_progress();
    print_line(line);
}

void RunningCluster::show_progress(const std::string& line)
{
    if (terminal_) {
        // Back to the beginning of the line, and away with what it had.
        std::fputs(cat("\r\033[K", printable(line)).c_str(), stdout);
        std::fflush(stdout);
    } else if (
        line.substr(0, line.find(':')) != shown_.substr(0, shown_.find(':')) ||
        next_line_.passed()) {
        print_line(line); // a log gets each phase, and a line a minute
        next_line_ = Deadline::after(std::chrono::minutes(1));
    }
    shown_ = line;
}

bool RunningCluster::ask(const std::string& question)
{
    if (::isatty(STDIN_FILENO) == 0) {
        return false;
    }
    std::fputs(cat(printable_lines(question), " [y/n] ").c_str(), stdout);
    std::fflush(stdout);
    std::array<char, 16> answer{};
    return std::fgets(answer.data(), answer.size(), stdin) != nullptr &&
           parse_boolean(trim(std::string_view(answer.data()))).value_or(false);
}

} // namespace mmm::clone
