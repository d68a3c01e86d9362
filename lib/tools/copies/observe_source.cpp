// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/grants.h"
#include "lib/db/server.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/server_version.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/data_mounts.h"
#include "lib/tools/copies/mysql_clone.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/table_inventory.h"

#include <filesystem>

namespace mmm::copies {

namespace {

/// InnoDB of MySQL 8 notes the place of a table nowhere in the data directory.
Result<> add_tablespaces_elsewhere(
    const LocalServer& server, model::CopySource& source, const AskSource& ask)
{
    if (!model::version_has(source.version, model::Capability::data_dictionary)) {
        return {};
    }
    const auto rows =
        ask("SELECT NAME, PATH FROM information_schema.INNODB_TABLESPACES_BRIEF"
            " WHERE PATH LIKE '/%' AND PATH LIKE '%.ibd'");
    RETURN_IF_ERROR(rows);
    for (std::size_t row = 0; row < rows->size(); ++row) {
        if (within_datadir(rows->text(row, "PATH"), server.datadir).starts_with('/')) {
            source.elsewhere.insert(cat(rows->text(row, "NAME"), ".ibd"));
        }
    }
    return {};
}

/// Listing all tables can take long, so that is done only if an uncommon engine is loaded.
Result<> add_other_engines(model::CopySource& source, const AskSource& ask, bool sees_all_tables)
{
    const auto engines =
        ask("SELECT ENGINE AS name FROM information_schema.ENGINES "
            "WHERE SUPPORT IN ('YES', 'DEFAULT')");
    RETURN_IF_ERROR(engines);
    for (std::size_t row = 0; row < engines->size(); ++row) {
        const auto& engine = engines->text(row, "name");
        if (model::is_common_engine(engine)) {
            continue;
        }
        const auto tables = ask(
            cat("SELECT CONCAT(TABLE_SCHEMA, '.', TABLE_NAME) AS name FROM "
                "information_schema.TABLES WHERE ENGINE = ",
                model::sql_string(engine),
                " LIMIT 1"));
        RETURN_IF_ERROR(tables);
        if (!tables->empty()) {
            source.other_engines[engine] = tables->text(0, "name");
        } else if (!sees_all_tables) {
            source.other_engines[engine] =
                "or may have: the agent's account sees all tables only after mmm_config host";
        }
    }
    return {};
}

/// Those in the data directory count with that.
std::uint64_t bytes_in_homes(const LocalServer& server)
{
    std::uint64_t bytes = 0;
    for (const auto& home : read_server_files(server).value_or({}).homes) {
        if (!home.directory.starts_with('/')) {
            continue;
        }
        for (const auto& name : files_of_home(home, home.directory)) {
            std::error_code no_file;
            const auto size = std::filesystem::file_size(cat(home.directory, "/", name), no_file);
            bytes += no_file ? 0 : size;
        }
    }
    return bytes;
}

} // namespace

std::uint64_t data_bytes(const std::string& directory, bool (*counts)(std::string_view))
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
        if (!gone && !model::is_numbered_log(name) && !name.ends_with(".index") &&
            (counts == nullptr || counts(name))) {
            bytes += size;
        }
    }
    return bytes;
}

Result<model::ServerFacts> read_local_facts(const LocalServer& server, Deadline deadline)
{
    db::Endpoint endpoint;
    endpoint.socket = server.socket;
    const auto connected = db::connect_server(endpoint, server.account, deadline);
    RETURN_IF_ERROR(connected);
    return (*connected)->read_facts();
}

Result<model::CopySource>
observe_source(const LocalServer& server, const std::string& host, Deadline deadline)
{
    const auto facts = read_local_facts(server, deadline);
    auto connection = facts ? server.connect(deadline) : facts.error();
    const auto granted = connection ? db::read_privileges(*connection) : connection.error();
    RETURN_IF_ERROR(granted);
    return observe_source(
        server,
        host,
        *facts,
        [&](const std::string& statement) { return connection->query(statement); },
        contains(*granted, "SELECT") || contains(*granted, "ALL PRIVILEGES"));
}

Result<model::CopySource> observe_source(
    const LocalServer& server,
    const std::string& host,
    const model::ServerFacts& facts,
    const AskSource& ask,
    bool sees_all_tables)
{
    const auto inventory = read_inventory(server.datadir);
    RETURN_IF_ERROR(inventory);
    model::CopySource source{
        .host = host,
        .version = facts.version,
        .uses_gtid = facts.uses_gtid,
        .bytes = data_bytes(server.datadir) + bytes_in_homes(server),
        .mariadb_backup = version_of_tool(server, model::CopyWay::mariadb_backup),
        .xtrabackup = version_of_tool(server, model::CopyWay::xtrabackup),
        .not_innodb = inventory->not_innodb()};
    for (const auto& [file, place] : inventory->elsewhere) {
        std::error_code gone;
        const auto bytes = std::filesystem::file_size(place, gone);
        source.bytes += gone || !file.ends_with(".ibd") ? 0 : bytes;
        source.elsewhere.insert(file);
    }
    RETURN_IF_ERROR(add_tablespaces_elsewhere(server, source, ask));
    RETURN_IF_ERROR(add_other_engines(source, ask, sees_all_tables));
    return source;
}

Result<model::CopyChoice>
choose_way(const LocalServer& server, const model::CopySource& source, Deadline deadline)
{
    auto choice = model::choose_copy_way(source);
    if (!choice || has_tool(choice->way) || choice->way == model::CopyWay::files) {
        return choice;
    }
    auto able = check_clone_donor(server, deadline);
    RETURN_IF_ERROR(able);
    return choice;
}

} // namespace mmm::copies
