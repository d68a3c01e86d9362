// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/copies/client_programs.h"

#include "lib/base/cat.h"

#include <unistd.h>

#include <filesystem>

namespace mmm::copies {

std::string find_program(const LocalServer& server, const std::vector<std::string>& names)
{
    const auto beside = std::filesystem::path(server.binary).parent_path();
    for (const auto& directory :
         {beside.parent_path() / "bin", beside, std::filesystem::path("/usr/bin")}) {
        for (const auto& name : names) {
            auto path = (directory / name).string();
            if (::access(path.c_str(), X_OK) == 0) {
                return path;
            }
        }
    }
    return {};
}

Result<ClientPrograms> find_client_programs(const LocalServer& server)
{
    ClientPrograms programs{
        find_program(server, {"mariadb", "mysql"}),
        find_program(server, {"mariadb-binlog", "mysqlbinlog"})};
    if (programs.client.empty() || programs.log_reader.empty()) {
        return Error{
            Errc::missing_software,
            "replaying binary logs needs the server's client programs; install mariadb-client or "
            "mysql-client"};
    }
    return programs;
}

} // namespace mmm::copies
