// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Runs commands on the hosts of the description: here directly, and elsewhere by the operator's
// ssh.
#pragma once

#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/setup/this_host.h"

#include <map>
#include <string>
#include <string_view>

namespace mmm::config_tool {

/// This host's name in the description; if it has none there, what it calls itself.
std::string own_name(const model::MmmConfig& config, ThisHost& host);

/// One word for a shell.
std::string for_shell(std::string_view word);

/// Makes a command of mmm_config read cluster.conf from standard input, and keep no copy of it.
std::string with_description_from_input(std::string_view command);

/// A POSIX command that replaces the file with its standard input in one step.
std::string command_to_write(std::string_view path, std::string_view mode);

/// True if ssh's error means that the machine is down, and not that it has refused the login.
bool is_machine_down(const Error& error);

/// What to do about ssh's error.
std::string advice_for_ssh(const Error& error);

struct ShellAnswer {
    bool is_ok = false;
    std::string text; ///< standard output and standard error
};

class HostShell {
public:
    HostShell(const model::MmmConfig& config, ThisHost& host)
        : config_(config)
        , host_(host)
    {
    }

    [[nodiscard]] ThisHost& this_host() const { return host_; }

    /// For a host that is no longer in the description.
    void add_host(const std::string& name, const std::string& address)
    {
        addresses_[name] = address;
    }

    /// `name` is a host's or the third vote's. A user other than root runs the command by sudo.
    /// Once a host has been reached, several threads may use it. Errors: unreachable, with ssh's
    /// message.
    Result<ShellAnswer>
    run(const std::string& name, const std::string& command, std::string_view input = {});

    /// The same for a command that has to succeed. Errors: also tool_failed with what it printed.
    Result<>
    demand(const std::string& name, const std::string& command, std::string_view input = {});

private:
    struct SshWay {
        std::string user; ///< the local one whose ssh is used; empty for root
        std::string target;
    };

    Result<std::string>
    run_by_ssh(const SshWay& way, const std::string& script, std::string_view input);
    Result<std::string>
    find_way(const std::string& name, const std::string& script, std::string_view input);

    const model::MmmConfig& config_;
    ThisHost& host_;
    std::map<std::string, SshWay> ways_;           ///< by which ssh has reached each host
    std::map<std::string, std::string> addresses_; ///< of add_host()
};

} // namespace mmm::config_tool
