// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/backup_tool.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/model/server/server_version.h"

#include <unistd.h>

#include <filesystem>

namespace mmm::copies {

namespace {

constexpr std::chrono::milliseconds version_limit{10000};

/// The first of these programs that is installed, beside the server's own program first: several
/// series may be on one host. Empty when none is.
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

} // namespace

Result<BackupTool> find_backup_tool(const LocalServer& server, model::CopyWay way)
{
    const bool mariadb = way == model::CopyWay::mariadb_backup;
    BackupTool tool;
    tool.backup = find_program(
        server,
        mariadb ? std::vector<std::string>{"mariadb-backup", "mariabackup"}
                : std::vector<std::string>{"xtrabackup"});
    tool.format = mariadb ? "mbstream" : "xbstream";
    tool.stream = find_program(server, {tool.format});
    if (tool.backup.empty() || tool.stream.empty()) {
        return Error{
            Errc::missing_software,
            mariadb ? "mariadb-backup is not installed on this host; install it (apt-get install "
                      "mariadb-backup)"
                    : "xtrabackup is not installed on this host; install Percona XtraBackup"};
    }
    return tool;
}

std::optional<std::string> version_of_tool(const LocalServer& server, model::CopyWay way)
{
    const auto tool = find_backup_tool(server, way);
    if (!tool) {
        return std::nullopt;
    }
    const auto said = run_program({tool->backup, "--version"}, Deadline::after(version_limit));
    return said ? version_in(cat(said->standard_output, "\n", said->standard_error)) : std::nullopt;
}

Result<std::string> installed_version(const std::string& binary)
{
    const auto said = run_program({binary, "--version"}, Deadline::after(version_limit));
    RETURN_IF_ERROR(said);
    // "mariadbd  Ver 10.11.6-MariaDB for debian-linux-gnu ..."
    const auto version = version_in(said->standard_output);
    return version ? Result<std::string>(*version)
                   : Error{Errc::tool_failed, cat("\"", binary, " --version\" printed no version")};
}

bool has_tool(model::CopyWay way)
{
    return way == model::CopyWay::mariadb_backup || way == model::CopyWay::xtrabackup;
}

bool needs_log_for_gtids(const LocalServer& server)
{
    const auto version = installed_version(server.binary);
    return version && !model::version_has(*version, model::Capability::gtids_without_binary_log);
}

std::optional<std::string> version_in(std::string_view text)
{
    // "mariadb-backup based on MariaDB server 10.11.6-MariaDB ...", "xtrabackup version 2.4.28 ..."
    for (const auto& word : split(text)) {
        const bool numbered = word.front() >= '0' && word.front() <= '9' && word.contains('.');
        if (numbered) {
            return word;
        }
    }
    return std::nullopt;
}

} // namespace mmm::copies
