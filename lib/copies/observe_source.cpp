// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/copies/backup_tool.h"
#include "lib/copies/copy.h"
#include "lib/copies/mysql_clone.h"
#include "lib/db/server.h"

#include <algorithm>
#include <array>
#include <filesystem>

namespace mmm::copies {

namespace {

/// Logs, which no copy has: "binlog.000001", "mysql-bin.index", "relay.000002".
bool is_log(const std::string& name)
{
    const auto dot = name.rfind('.');
    const auto ending = dot == std::string::npos ? std::string() : name.substr(dot + 1);
    return ending == "index" ||
           (ending.size() >= 6 &&
            std::ranges::all_of(ending, [](char c) { return c >= '0' && c <= '9'; }) &&
            !name.starts_with("aria_log"));
}

} // namespace

std::uint64_t data_bytes(const std::string& directory)
{
    std::uint64_t bytes = 0;
    std::error_code failed;
    std::filesystem::recursive_directory_iterator entry(
        directory, std::filesystem::directory_options::skip_permission_denied, failed);
    for (; !failed && entry != std::filesystem::recursive_directory_iterator();
         entry.increment(failed)) {
        const auto name = entry->path().filename().string();
        if (name.starts_with(".mmm-")) { // of an exchange of data
            entry.disable_recursion_pending();
            continue;
        }
        std::error_code gone; // a table may be dropped meanwhile
        const auto size = entry->is_regular_file(gone) ? entry->file_size(gone) : 0;
        if (!gone && !is_log(name)) {
            bytes += size;
        }
    }
    return bytes;
}

Result<model::CopySource>
observe_source(const LocalServer& server, const std::string& host, Deadline deadline)
{
    db::Endpoint endpoint;
    endpoint.socket = server.socket;
    const auto connected = db::connect_server(endpoint, server.account, deadline);
    if (!connected) {
        return connected.error();
    }
    const auto facts = (*connected)->read_facts();
    if (!facts) {
        return facts.error();
    }
    return model::CopySource{
        .host = host,
        .version = facts->version,
        .uses_gtid = facts->uses_gtid,
        .bytes = data_bytes(server.datadir),
        .mariadb_backup = version_of_tool(server, model::CopyWay::mariadb_backup),
        .xtrabackup = version_of_tool(server, model::CopyWay::xtrabackup)};
}

Result<model::CopyChoice>
choose_way(const LocalServer& server, const model::CopySource& source, Deadline deadline)
{
    auto choice = model::choose_copy_way(source);
    if (!choice || choice->way != model::CopyWay::mysql_clone) {
        return choice;
    }
    auto able = check_clone_donor(server, deadline);
    return able ? choice : Result<model::CopyChoice>(std::move(able).error());
}

} // namespace mmm::copies
