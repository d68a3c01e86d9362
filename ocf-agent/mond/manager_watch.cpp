// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/manager_watch.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/process_facts.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "ocf-agent/mysql/memory/lease_notes.h"

#include <algorithm>
#include <string>
#include <string_view>

namespace mmm::mond {

namespace {

constexpr std::chrono::milliseconds answer_budget{3000};

/// The promoted server is looked at each two seconds, but not while other actions are under way.
constexpr std::chrono::milliseconds ask_after{5000};

/// For several questions, on a host that is overloaded. To the rest of the cluster a host lives
/// whose processes do, so nobody takes over meanwhile.
constexpr std::chrono::milliseconds longest_silence{20000};

// As the kernel has them: 15 characters.
constexpr std::string_view executor_name = "pacemaker-execd";
constexpr std::string_view controller_name = "pacemaker-contr";

std::string status_path(pid_t pid)
{
    return cat("/proc/", pid, "/stat");
}

/// The process of this status has the name, and is neither stopped nor dead.
bool lives(std::string_view status, std::string_view name)
{
    const auto process = parse_process_stat(status);
    return process.name == name && !std::string_view("TtZX").contains(process.state);
}

std::optional<pid_t> find(std::string_view name)
{
    for (const auto pid : list_processes()) {
        if (lives(RereadFile(status_path(pid)).text(), name)) {
            return pid;
        }
    }
    return std::nullopt;
}

/// What was one process's status never becomes another one's.
bool keeps_living(std::optional<RereadFile>& status, std::string_view name)
{
    if (status && lives(status->text(), name)) {
        return true;
    }
    const auto pid = find(name);
    status = pid ? std::optional<RereadFile>(status_path(*pid)) : std::nullopt;
    return pid.has_value();
}

} // namespace

ManagerWatch::ManagerWatch(EventLoop& loop, const ocf::Call& call)
    : call_(call)
    , question_(loop)
{
}

bool ManagerWatch::lives()
{
    if (!processes_live()) {
        return false;
    }
    const auto now = uptime_ms();
    const auto silent_since = [&] {
        return std::chrono::milliseconds(now - std::max(acted_at_ms_, answered_at_ms_));
    };
    if (silent_since() > ask_after) {
        acted_at_ms_ = mysql::last_action_ms(call_.environment.resource);
    }
    const auto silent = silent_since();
    if (silent > ask_after && !question_.running()) {
        ask();
    }
    return silent < longest_silence;
}

std::optional<pid_t> ManagerWatch::find_executor()
{
    return find(executor_name);
}

bool ManagerWatch::processes_live()
{
    return keeps_living(executor_, executor_name) && keeps_living(controller_, controller_name);
}

void ManagerWatch::ask()
{
    const auto at = uptime_ms();
    const auto work = [this](int socket) {
        const auto answer = cluster::PacemakerTools().is_idle(
            call_.environment.node, Deadline::after(answer_budget));
        if (answer) {
            send_message(socket, "answered");
        }
    };
    auto begun = question_.begin("mmm-manager", work, [this, at](const Message& message) {
        if (!message.text.empty()) {
            answered_at_ms_ = at;
        }
    });
    if (!begun) {
        log::warning(begun.error().message);
    }
}

} // namespace mmm::mond
