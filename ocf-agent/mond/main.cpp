// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/system_certificates.h"
#include "ocf-agent/mond/daemon.h"
#include "ocf-agent/mysql/mond_process.h"

#include <cstdio>
#include <string_view>

int main(int argc, char** argv)
{
    // The first argument is the resource's name, for people who look at process lists.
    if (argc > 1 && std::string_view(argv[1]).starts_with('-')) {
        std::fputs(
            "usage: mmm_mond [RESOURCE], started by ocf:mmm:mysql; see mmm_mond(8)\n", stderr);
        return 2;
    }
    mmm::db::skip_system_certificates();
    return mmm::mond::run_daemon(
        argc > 2 && std::string_view(argv[2]) == mmm::mysql::start_lease_name);
}
