// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/dump_transfer.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/log.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/db/login_paths.h"
#include "lib/model/following/follow_source.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/local_changes.h"
#include "lib/node/agent_state.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/node/site_store.h"
#include "lib/tools/adapters/catalog_queries.h"
#include "lib/tools/copies/piped_program.h"
#include "lib/tools/copies/program_signals.h"
#include "lib/tools/copies/secret_options.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/model/compare/exact_rows.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "lib/tools/replace/data_replacement.h"
#include "mmm-compat/mmm_site/fill_statements.h"
#include "mmm-compat/mmm_site/row_copy.h"

#include <unistd.h>

#include <cerrno>

namespace mmm::site {

namespace {

constexpr std::chrono::hours statements_limit{1};
constexpr std::chrono::seconds progress_interval{10};
constexpr std::chrono::minutes lock_limit{1};

/// MariaDB 11 has its programs under their new names only.
std::vector<std::string> program(std::string_view of_mariadb, std::string_view of_mysql)
{
    const auto path = program_path(of_mariadb);
    return {::access(path.c_str(), X_OK) == 0 ? path : program_path(of_mysql)};
}

/// As root logs in from a shell.
std::vector<std::string> roots_client(const ThisSite& site)
{
    auto argv = program("mariadb", "mysql");
    argv.insert(
        argv.end(),
        {cat("--socket=", site.settings.socket),
         "--batch",
         "--raw",
         "--skip-column-names",
         "--binary-mode",
         "--comments", // those in routines and triggers

         "--init-command=SET autocommit=1, sql_select_limit=18446744073709551615, "
         "sql_safe_updates=0 /*M! , max_statement_time=0 */",
         "--default-character-set=utf8mb4",
         "--max-allowed-packet=1G"});
    return argv;
}

Result<std::string> as_root(const ThisSite& site, const std::string& statements)
{
    const auto done =
        run_program(roots_client(site), Deadline::after(statements_limit), statements);
    if (!done || done->exit_status == 0) {
        RETURN_IF_ERROR(done);
        return done->standard_output;
    }
    return Error{
        Errc::tool_failed,
        cat("could not run SQL statements as root on the server of ",
            site.host.name,
            ": ",
            copies::last_lines(done->standard_error))};
}

Result<> change_locally(const ThisSite& site, const DumpOrder& order, const std::string& statements)
{
    RETURN_IF_ERROR(as_root(site, model::on_this_server_only(order.series, statements)));
    return {};
}

std::vector<std::string>
dump_command(const ThisSite& site, const DumpOrder& order, DumpedDefinitions part)
{
    const auto& settings = site.settings;
    const auto source = model::parse_outside_source(settings.source).value_or({});
    auto argv = program("mariadb-dump", "mysqldump");
    argv.insert(argv.begin(), {"/usr/bin/env", std::string(db::without_login_paths)});
    argv.insert(
        argv.end(),
        {cat("--defaults-file=", copies::child_options),
         "--protocol=tcp",
         cat("--host=", source.host),
         cat("--port=", source.port)});
    if (const auto endpoint = mysql::endpoint_at(settings, source.host);
        endpoint.tls == db::Tls::required && !endpoint.tls_ca.empty()) {
        argv.push_back(cat("--ssl-ca=", endpoint.tls_ca));
        argv.emplace_back(
            order.series.family == model::ServerFamily::mariadb ? "--ssl-verify-server-cert"
                                                                : "--ssl-mode=VERIFY_IDENTITY");
    } else if (order.series.family == model::ServerFamily::mariadb) {
        argv.emplace_back(
            "--skip-ssl-verify-server-cert"); // from 11.4 on the program would demand TLS
    }
    if (!settings.tls.certificate.empty()) {
        argv.insert(
            argv.end(),
            {cat("--ssl-cert=", settings.tls.certificate), cat("--ssl-key=", settings.tls.key)});
    }
    for (const auto& words :
         {dump_options(order.series, part), {"--databases", "--"}, order.schemas}) {
        argv.append_range(words);
    }
    return argv;
}

Result<> send(int file, std::string_view bytes)
{
    while (!bytes.empty() && !copies::was_told_to_end()) {
        const auto written = ::write(file, bytes.data(), bytes.size());
        if (written < 0 && errno != EINTR) {
            return Error{
                Errc::tool_failed,
                cat("could not pass the dump to the client program: ", errno_text(errno))};
        }
        bytes.remove_prefix(written < 0 ? 0 : static_cast<std::size_t>(written));
    }
    return bytes.empty() ? Result<>() : copies::was_stopped();
}

/// A definition that has changed would not fit the position, or the rows.
Result<> check_definitions(db::Connection& source, const DumpOrder& order)
{
    const auto schemas = db::read_schemas(source);
    RETURN_IF_ERROR(schemas);
    if (*schemas != order.schemas) {
        return refusal(
            "no schema may be created or dropped on the source while the copy starts, but one was");
    }
    for (std::size_t i = 0; i < schemas->size(); ++i) {
        const auto now = db::read_catalog(source, order.schemas[i]);
        RETURN_IF_ERROR(now);
        if (const auto changed = model::compare_definitions(order.catalogs.at(i), *now, true);
            !changed.empty()) {
            return refusal(
                cat("no definition may change on the source while the copy starts, but that of ",
                    changed.begin()->first.to_text(),
                    " has changed"));
        }
    }
    return {};
}

Result<db::SnapshotPosition> pipe_rows(const ThisSite& site, const DumpOrder& order)
{
    auto source = open_source_rows(site);
    RETURN_IF_ERROR(source);
    auto position = db::begin_snapshot(*source, order.locks_tables);
    RETURN_IF_ERROR(position);
    RETURN_IF_ERROR(check_definitions(*source, order));
    std::uint64_t copied = 0;
    auto next_line = Deadline::after(progress_interval);
    const auto load = [&](int client) -> Result<> {
        RETURN_IF_ERROR(send(client, "SET sql_log_bin = 0;\n"));
        return copy_rows(*source, order.tables, [&](std::string_view statement) {
            copied += statement.size();
            if (next_line.passed()) {
                say(cat("# ", model::size_text(copied), " so far"));
                next_line = Deadline::after(progress_interval);
            }
            return send(client, statement);
        });
    };
    RETURN_IF_ERROR(
        copies::write_through({.argv = roots_client(site)}, copies::was_told_to_end, load));
    return position;
}

/// The definitions come first, so that one which this server refuses fails within seconds.
Result<db::SnapshotPosition> load_schemas(const ThisSite& site, const DumpOrder& order)
{
    // The source has accepted its functions and its largest rows, whatever this server's settings.
    const auto former = as_root(
        site,
        "SELECT CONCAT('SET GLOBAL log_bin_trust_function_creators = ', "
        "@@GLOBAL.log_bin_trust_function_creators + 0,"
        " ', GLOBAL max_allowed_packet = ', @@GLOBAL.max_allowed_packet, ';');\n"
        "SET GLOBAL log_bin_trust_function_creators = 1, GLOBAL max_allowed_packet = "
        "1073741824;\n");
    RETURN_IF_ERROR(former);
    const auto load = [&]() -> Result<db::SnapshotPosition> {
        RETURN_IF_ERROR(change_locally(
            site, order, definer_statements(order.accounts, order.function_schemas)));
        RETURN_IF_ERROR(change_locally(site, order, order.definitions));
        RETURN_IF_ERROR(as_root(site, "/*!50708 SET GLOBAL super_read_only = 0 */;\n"));
        auto position = pipe_rows(site, order);
        RETURN_IF_ERROR(position);
        RETURN_IF_ERROR(change_locally(site, order, order.triggers));
        return position;
    };
    auto position = load();
    const auto restored =
        as_root(site, cat(*former, "/*!50708 SET GLOBAL super_read_only = 1 */;\n"));
    return position && !restored ? restored.error() : std::move(position);
}

/// The server keeps running. It is quarantined instead, until it has all of the dump.
Result<replace::DataReplacement> empty_this_host(const ThisSite& site, const DumpOrder& order)
{
    const auto& settings = site.settings;
    const auto lock = mysql::lock_replication(settings.resource, Deadline::after(lock_limit));
    RETURN_IF_ERROR(lock);
    const auto server = mysql::connect_local(settings, Deadline::after(lock_limit));
    RETURN_IF_ERROR(server);
    const auto facts = (*server)->read_facts();
    RETURN_IF_ERROR(facts);
    const auto schemas = local_schemas(site, false);
    RETURN_IF_ERROR(schemas);
    // Only discard_old_data() below calls these two.
    const auto check = [&] {
        return facts->read_only ? Result<>() : refusal("this host's server is writable");
    };
    const auto stop_replication = [&]() -> Result<> {
        RETURN_IF_ERROR(
            mysql::set_quarantine(
                settings.resource, model::unfilled_reason(site.host.name, settings.source)));
        RETURN_IF_ERROR(mysql::stop_replica(**server, mysql::Threads::both));
        return facts->link ? (*server)->forget_source() : Result<>();
    };
    replace::DataReplacement replacement(
        {.database = settings.resource,
         .host = site.host.name,
         .server = site.host.server,
         .check = check,
         .stop = stop_replication,
         .has_data = !model::is_unfilled(*facts)});
    RETURN_IF_ERROR(replacement.discard_old_data(
        [&] { return change_locally(site, order, emptying_statements(order.series, *schemas)); }));
    return replacement;
}

/// With the account by which the source follows this cluster after a cut-over.
Result<> copy_accounts(const ThisSite& site, const DumpOrder& order)
{
    const auto& [agent, replication] = site.accounts;
    auto source = mysql::log_in(site.settings, site.settings.source, soon());
    const auto now = source ? db::read_accounts_to_copy(*source, {agent.user, replication.user})
                            : source.error();
    if (!now || *now != order.accounts) {
        RETURN_IF_ERROR(now);
        return refusal("the source's accounts were changed during the dump");
    }
    const auto address = model::parse_outside_source(site.settings.source).value_or({}).host;
    return change_locally(
        site,
        order,
        cat(copying_statements(order.accounts),
            model::put_account_statements(
                order.series, {replication.user, replication.password}, address),
            "GRANT REPLICATION SLAVE ON *.* TO ",
            model::sql_string(replication.user),
            "@",
            model::sql_string(address),
            ";\n",
            model::site_table_statements(agent.user)));
}

/// By GTID the agent sets replication up. By file and position the link itself is the position.
Result<>
tell_position(const ThisSite& site, const DumpOrder& order, const db::SnapshotPosition& position)
{
    const auto& settings = site.settings;
    Result<> told;
    if (order.uses_gtid) {
        told = change_locally(site, order, position_statements(order.series, position.gtids));
    } else {
        const auto source = model::parse_outside_source(settings.source).value_or({});
        auto server = mysql::connect_local(settings, soon());
        told = server ? (*server)->set_source(
                            {.address = source.host,
                             .port = source.port,
                             .account = site.accounts.replication,
                             .place = position.place,
                             .tls = settings.tls})
                      : server.error();
    }
    mysql::forget_followed(settings.resource);
    return told;
}

} // namespace

Result<std::vector<std::string>> local_schemas(const ThisSite& site, bool filled_only)
{
    const auto lines = as_root(
        site,
        cat("SELECT DISTINCT ",
            filled_only ? "TABLE_SCHEMA AS name FROM information_schema.TABLES"
                        : "SCHEMA_NAME AS name FROM information_schema.SCHEMATA",
            " HAVING name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') AND "
            "name NOT LIKE '#mysql50#%'"));
    RETURN_IF_ERROR(lines);
    return split(*lines, "\n");
}

Result<db::Connection> open_source_rows(const ThisSite& site)
{
    auto source =
        mysql::log_in(site.settings, site.settings.source, Deadline::after(statements_limit));
    RETURN_IF_ERROR(source);
    // The source waits while this host loads a statement.
    RETURN_IF_ERROR(source->execute(cat(model::exact_session, ", net_write_timeout = 3600")));
    return source;
}

Result<> dump_definitions(const ThisSite& site, const model::ServerSeries& source, DumpOrder& order)
{
    for (const auto part : {DumpedDefinitions::before_rows, DumpedDefinitions::triggers}) {
        auto& text = part == DumpedDefinitions::triggers ? order.triggers : order.definitions;
        text = definition_session(source, order.series);
        if (order.schemas.empty()) {
            continue;
        }
        const auto login = copies::secret_file(
            copies::secret_options("client", site.accounts.agent), site.settings.socket);
        RETURN_IF_ERROR(login);
        const auto gather = [&](int dump) {
            return copies::read_to_end(dump, copies::was_told_to_end, [&](std::string_view piece) {
                text += piece;
                return Result<>();
            });
        };
        RETURN_IF_ERROR(
            copies::read_through(
                {.argv = dump_command(site, order, part), .options = login->get()},
                copies::was_told_to_end,
                gather));
        text = without_final_semicolons(std::move(text));
    }
    return {};
}

Result<> load_dump(const ThisSite& site, const DumpOrder& order)
{
    const auto& settings = site.settings;
    const auto source = observe(site, settings.source).facts;
    auto replacement = empty_this_host(site, order);
    RETURN_IF_ERROR(replacement);
    std::optional<FileLock> lock; // held until the quarantine has ended
    return replacement->install([&]() -> Result<> {
        const auto position = load_schemas(site, order);
        RETURN_IF_ERROR(position);
        const auto now = observe(site, settings.source).facts;
        if (!source || !now || source->identity != now->identity) {
            return refusal(
                "the source does not answer, or is not the same server as when the dump began");
        }
        RETURN_IF_ERROR(copy_accounts(site, order));
        auto locked = mysql::lock_replication(settings.resource, Deadline::after(lock_limit));
        RETURN_IF_ERROR(locked);
        lock.emplace(*std::move(locked));
        return tell_position(site, order, *position);
    });
}

} // namespace mmm::site
