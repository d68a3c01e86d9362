// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/host_shell.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/file_commands.h"
#include "lib/tools/setup/machine_look.h"

#include <algorithm>
#include <array>

namespace mmm::config_tool {

namespace {

/// Follows the output of a command that has failed. So ssh itself fails only at the connection.
constexpr std::string_view mark_of_failure = "#failed\n";

} // namespace

std::string own_name(const model::MmmConfig& config, ThisHost& host)
{
    auto own = config.top.given("this") ? config.top.text("this") : host.name();
    const auto found = std::ranges::find_if(
        config.hosts, [&](const model::MmmValues& each) { return is_called(own, each.name()); });
    if (found != config.hosts.end()) {
        return found->name();
    }
    const auto vote = model::third_vote_of(config);
    return vote && is_called(own, vote->name) ? vote->name : own;
}

std::string for_shell(std::string_view word)
{
    std::string text = "'";
    for (const char sign : word) {
        text += sign == '\'' ? "'\\''" : cat(sign);
    }
    return text + "'";
}

std::string with_description_from_input(std::string_view command)
{
    return cat(
        "d=/run/mmm_config.$$ && mkdir -m 700 $d && trap 'rm -r $d' EXIT && (umask 077 && cat "
        ">$d/cluster.conf) && ",
        command,
        " --config-dir $d");
}

std::string command_to_write(std::string_view path, std::string_view mode)
{
    auto words = replacing_file(std::string(path), std::string(mode));
    std::ranges::transform(words, words.begin(), for_shell);
    return join(words, " ");
}

bool is_machine_down(const Error& error)
{
    // OpenSSH has one exit status for all of its own failures.
    return std::ranges::any_of(
        std::array{"connect to host", "Could not resolve", "timed out", "not responding"},
        [&](const char* words) { return error.message.contains(words); });
}

std::string advice_for_ssh(const Error& error)
{
    if (is_machine_down(error)) {
        return "check that the machine and its sshd are running";
    }
    if (error.message.contains("Host key verification failed")) {
        return "log in there once with ssh, and accept the host key; for a replaced machine, first "
               "remove the old key with ssh-keygen -R";
    }
    return "ssh must log in there without a password: as root, or as a user who may run sudo "
           "without a password";
}

Result<std::string>
HostShell::run_by_ssh(const SshWay& way, const std::string& script, std::string_view input)
{
    constexpr std::string_view as_root =
        R"sh([ "$(id -u)" = 0 ] && exec sh -c "$0"; exec sudo -n sh -c "$0")sh";
    auto argv =
        way.user.empty() ? split("") : std::vector<std::string>{"runuser", "-u", way.user, "--"};
    argv.append_range(split("ssh -oBatchMode=yes -oConnectTimeout=10 -oServerAliveInterval=10 --"));
    argv.insert(
        argv.end(), {way.target, formatted("sh -c {} {}", for_shell(as_root), for_shell(script))});
    auto answer = host_.run_labelled(
        way.user.empty() ? formatted("ssh {}", way.target)
                         : formatted("ssh {} (as {})", way.target, way.user),
        argv,
        input);
    return answer ? std::move(answer) : Error{Errc::unreachable, answer.error().message};
}

/// Under sudo the operator's own ssh comes first, because sites that forbid root's login may block
/// an address that tries it. ssh may know the host's key under either its address or its name.
Result<std::string>
HostShell::find_way(const std::string& name, const std::string& script, std::string_view input)
{
    const auto* host = config_.host(name);
    const auto vote = model::third_vote_of(config_).value_or(model::ThirdVote{});
    const auto other = addresses_.contains(name) ? addresses_.at(name) : vote.address;
    std::vector<std::string> users{environment_value("SUDO_USER"), ""};
    if (users.front().empty() || users.front() == "root") {
        users.erase(users.begin());
    }
    std::optional<Error> failure;
    for (const auto& user : users) {
        for (const auto& target : {host == nullptr ? other : host->text("ip"), name}) {
            auto answer = run_by_ssh({user, target}, script, input);
            if (answer) {
                ways_[name] = {user, target};
                return answer;
            }
            if (!failure || (is_machine_down(*failure) && !is_machine_down(answer.error()))) {
                failure = answer.error();
            }
        }
        if (is_machine_down(*failure)) {
            break;
        }
    }
    return *failure;
}

Result<ShellAnswer>
HostShell::run(const std::string& name, const std::string& command, std::string_view input)
{
    // root's login shell may be of any kind, and may lack the sbin directories.
    const auto script =
        cat("PATH=$PATH:/usr/sbin:/sbin; { ",
            command,
            "; } 2>&1 || echo '",
            trim(mark_of_failure),
            "'");
    Result<std::string> answer;
    if (name == own_name(config_, host_)) {
        answer = host_.run({"sh", "-c", script}, input);
    } else {
        answer = ways_.contains(name) ? run_by_ssh(ways_.at(name), script, input)
                                      : find_way(name, script, input);
    }
    RETURN_IF_ERROR(answer);
    const bool has_failed = answer->ends_with(mark_of_failure);
    answer->resize(answer->size() - (has_failed ? mark_of_failure.size() : 0));
    return ShellAnswer{!has_failed, *std::move(answer)};
}

Result<>
HostShell::demand(const std::string& name, const std::string& command, std::string_view input)
{
    const auto answer = run(name, command, input);
    RETURN_IF_ERROR(answer);
    return answer->is_ok ? Result<>() : Error{Errc::tool_failed, std::string(trim(answer->text))};
}

} // namespace mmm::config_tool
