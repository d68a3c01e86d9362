// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/system_certificates.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/monitor_helper.h"
#include "ocf-agent/runtime/agent.h"

int main(int argc, char** argv)
{
    mmm::db::skip_system_certificates();
    if (const auto code = mmm::mysql::ask_monitor_helper(argc, argv)) {
        return *code;
    }
    return mmm::ocf::run_agent(mmm::mysql::agent(), argc, argv);
}
