// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/host_shell.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/machine_look.h"

#include <algorithm>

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
        "d=$(mktemp -d -p /run) && trap 'rm -r $d' EXIT && (umask 077 && cat >$d/cluster.conf) && ",
        command,
        " --config-dir $d");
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
    const auto by_ssh = [&](const std::string& target) {
        auto argv = split("ssh -oBatchMode=yes -oConnectTimeout=10 -oServerAliveInterval=10 --");
        argv.insert(argv.end(), {target, cat("sh -c ", for_shell(script))});
        auto answer = host_.run(argv, input);
        if (answer) {
            targets_[name] = target;
            return answer;
        }
        const auto& said = answer.error().message; // it begins with the whole command
        const auto cause = said.rfind("\" failed: ");
        return Result<std::string>(Error{
            Errc::unreachable,
            cause == std::string::npos ? said : cat("ssh ", target, said.substr(cause + 1))});
    };
    Result<std::string> answer;
    if (name == own_name(config_, host_)) {
        answer = host_.run({"sh", "-c", script}, input);
    } else if (targets_.contains(name)) {
        answer = by_ssh(targets_.at(name));
    } else { // ssh may know the host's key under either its address or its name
        const auto* host = config_.host(name);
        const auto vote = model::third_vote_of(config_).value_or(model::ThirdVote{});
        const auto other = addresses_.contains(name) ? addresses_.at(name) : vote.address;
        answer = by_ssh(host == nullptr ? other : host->text("ip"));
        const auto by_name = answer ? answer : by_ssh(name);
        answer = by_name ? by_name : answer;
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
