// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_config: what an installation needs, and what becomes of MySQL-MMM's files.
#include "lib/base/cat.h"
#include "lib/base/file_lock.h"
#include "lib/base/foreign_text.h"
#include "lib/base/replace_file.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/command/command_frame.h"
#include "lib/model/stored/stored_state.h"
#include "lib/net/name_service.h"
#include "lib/tools/adapters/cib_tools.h"
#include "mmm-compat/mmm_config/agent_preflight.h"
#include "mmm-compat/mmm_config/run_command.h"

#include <unistd.h>

#include <array>
#include <cstdio>

namespace {

using namespace mmm;
using namespace mmm::config_tool;

constexpr std::chrono::seconds tool_limit{30};

class RunningCluster final : public ConfigCluster {
public:
    Result<std::string> read_cib() override { return tools_.read(Deadline::after(tool_limit)); }

    Result<model::ClusterStatus> read_status() override
    {
        return cluster::read_cluster_status(cluster::PacemakerTools(), Deadline::after(tool_limit));
    }

    Result<> change_cib(std::string_view original, std::string_view changed) override
    {
        return tools_.change(original, changed, Deadline::after(tool_limit));
    }

    Result<> wait_until_settled() override
    {
        constexpr std::chrono::minutes patience{3};
        RETURN_IF_ERROR(run_program(
            {"/usr/sbin/crm_resource", "--wait", "--timeout=120"}, Deadline::after(patience)));
        return {};
    }

private:
    cluster::CibTools tools_;
};

std::optional<std::string> resolve(const std::string& name)
{
    auto address = net::resolve_host(name);
    return address ? std::optional(std::move(*address)) : std::nullopt;
}

std::string pcs_version()
{
    const auto told = run_program({"/usr/sbin/pcs", "--version"}, Deadline::after(tool_limit));
    return told && told->exit_status == 0 ? told->standard_output : "";
}

/// Only a terminal can say yes.
bool ask(const std::string& changes)
{
    std::fputs(mmm::printable_lines(changes).c_str(), stdout);
    if (::isatty(STDIN_FILENO) == 0) {
        std::fputs("add --yes to apply this\n", stderr);
        return false;
    }
    std::fputs("apply this? [y/n] ", stdout);
    std::fflush(stdout);
    std::array<char, 16> answer{};
    return std::fgets(answer.data(), answer.size(), stdin) != nullptr &&
           parse_boolean(trim(std::string_view(answer.data()))).value_or(false);
}

} // namespace

int main(int argc, char** argv)
{
    constexpr std::string_view name = "mmm_config";
    const auto parsed = parse_command_line(command::arguments_of(argc, argv), MMM_VERSION);
    if (!parsed) {
        return finish(
            name,
            {.messages = {parsed.error().message}, .exit_status = command::exit_usage},
            command::Messages::last);
    }
    // Between hosts, ssh does the same (apply_lock.h).
    std::optional<Result<FileLock>> lock;
    if (const auto* apply = std::get_if<Apply>(&*parsed); apply != nullptr && !apply->dry_run) {
        const auto path = cat(model::runtime_directory, "/apply.local-lock");
        make_directory_of(path);
        lock = FileLock::take(path, Deadline::after({}));
        if (!*lock && lock->error().code == Errc::timeout) {
            const Error busy{
                Errc::conflict,
                "another \"mmm_config apply\" is running on this host; wait until it has ended"};
            return finish(
                name, with_json_failure(failed(busy), apply->json), command::Messages::last);
        }
    }
    RunningCluster cluster;
    RealHost host;
    AgentPreflight preflight;
    return finish(
        name,
        run_command(*parsed, {cluster, host, preflight, resolve, pcs_version}, ask),
        command::Messages::last);
}
