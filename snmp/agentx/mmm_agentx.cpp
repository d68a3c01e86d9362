// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_agentx: MMM-HA-MIB for the snmpd of this node.
#include "lib/base/errno_text.h"
#include "lib/base/log.h"
#include "lib/command/command_frame.h"
#include "lib/db/system_certificates.h"
#include "lib/tools/observe/snapshot_reader.h"
#include "snmp/agentx/agentx_agent.h"
#include "snmp/agentx/agentx_command_line.h"
#include "snmp/agentx/mib_document.h"
#include "snmp/listener/listener_process.h"

#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <thread>
#include <utility>

namespace {

using mmm::monitoring::AgentxCommand;
using mmm::monitoring::Document;
using mmm::monitoring::Documents;

/// snmpd waits five seconds for us (agentx_agent.cpp); a sick cluster must not make it give up.
constexpr std::chrono::milliseconds pacemaker_timeout{1500};

int answer_snmpd(const AgentxCommand& command, const Documents& ask)
{
    mmm::model::MibValues values;
    const auto served =
        mmm::monitoring::serve_mib(command.agentx, [&]() -> const mmm::model::MibValues& {
            if (const auto changed = ask(Document::mib); !changed.empty()) {
                values = mmm::monitoring::decode_mib(changed);
            }
            return values;
        });
    if (!served) {
        mmm::log::error(served.error().message);
    }
    return served ? mmm::command::exit_done : mmm::command::exit_failed;
}

mmm::command::Outcome run(const AgentxCommand& command, char** argv)
{
    mmm::log::open_for_agent("mmm_agentx");
    mmm::db::skip_system_certificates();
    for (const int number : {SIGTERM, SIGINT}) {
        std::signal(number, [](int) { ::_exit(mmm::command::exit_done); });
    }
    std::error_code unknown;
    const auto program = std::filesystem::read_symlink("/proc/self/exe", unknown);
    mmm::monitoring::SnapshotReader cache(command.resource, command.max_age, {}, pacemaker_timeout);
    unsigned sent = 0;
    const auto values_if_changed = [&](Document) {
        const auto& snapshot = cache.get();
        const bool is_known = std::exchange(sent, cache.generation()) == cache.generation();
        return is_known
                   ? std::string()
                   : mmm::monitoring::encode_mib(mmm::model::mib_values(snapshot, command.max_age));
    };
    const auto status = mmm::monitoring::run_listener(
        [&](const Documents& ask) { return answer_snmpd(command, ask); }, values_if_changed);
    if (!status) {
        return mmm::command::failed(status.error());
    }
    if (*status != mmm::command::exit_done) {
        return {.exit_status = *status};
    }
    // snmpd has gone. The next listener must not inherit the password that is in this memory by
    // now.
    std::this_thread::sleep_for(command.agentx.ping_interval);
    ::execv(program.c_str(), argv);
    return mmm::command::failed(mmm::system_error("start again after the loss of snmpd"));
}

} // namespace

int main(int argc, char** argv)
{
    using namespace mmm::command;
    return run_main(
        "mmm_agentx",
        mmm::monitoring::parse_agentx_command(arguments_of(argc, argv), MMM_VERSION),
        [argv](const AgentxCommand& command) { return run(command, argv); });
}
