// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/dump_transfer.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/log.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/model/following/follow_source.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/local_changes.h"
#include "lib/node/agent_state.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/site_store.h"
#include "lib/tools/copies/piped_program.h"
#include "lib/tools/copies/program_signals.h"
#include "lib/tools/copies/secret_options.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "lib/tools/replace/data_replacement.h"
#include "mmm-compat/mmm_site/dump_filter.h"
#include "mmm-compat/mmm_site/fill_statements.h"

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
        cat("as root on the server of ",
            site.host.name,
            ": ",
            copies::last_lines(done->standard_error))};
}

Result<> change_locally(const ThisSite& site, const DumpOrder& order, const std::string& statements)
{
    RETURN_IF_ERROR(as_root(site, model::on_this_server_only(order.series, statements)));
    return {};
}

std::vector<std::string> dump_command(const ThisSite& site, const DumpOrder& order)
{
    const auto& settings = site.settings;
    const auto source = model::parse_outside_source(settings.source).value_or({});
    auto argv = program("mariadb-dump", "mysqldump");
    argv.insert(
        argv.end(),
        {cat("--defaults-file=", copies::child_options),
         "--protocol=tcp",
         cat("--host=", source.host),
         cat("--port=", source.port)});
    if (!settings.tls.ca.empty()) {
        argv.push_back(cat("--ssl-ca=", settings.tls.ca));
        argv.emplace_back(
            order.series.family == model::ServerFamily::mariadb ? "--ssl-verify-server-cert"
                                                                : "--ssl-mode=VERIFY_IDENTITY");
    }
    if (!settings.tls.certificate.empty()) {
        argv.insert(
            argv.end(),
            {cat("--ssl-cert=", settings.tls.certificate), cat("--ssl-key=", settings.tls.key)});
    }
    for (const auto& words :
         {dump_options(order.series, order.locks_tables), {"--databases", "--"}, order.schemas}) {
        argv.insert(argv.end(), words.begin(), words.end());
    }
    return argv;
}

Result<> send(int file, std::string_view bytes)
{
    while (!bytes.empty() && !copies::was_told_to_end()) {
        const auto written = ::write(file, bytes.data(), bytes.size());
        if (written < 0 && errno != EINTR) {
            return Error{Errc::tool_failed, cat("could not hand the dump on: ", errno_text(errno))};
        }
        bytes.remove_prefix(written < 0 ? 0 : static_cast<std::size_t>(written));
    }
    return bytes.empty() ? Result<>() : copies::was_stopped();
}

Result<> pipe_dump(const ThisSite& site, const DumpOrder& order, DumpFilter& filter)
{
    const auto login =
        copies::secret_file(copies::secret_options({}, "client", site.accounts.agent));
    RETURN_IF_ERROR(login);
    std::uint64_t copied = 0;
    auto next_line = Deadline::after(progress_interval);
    const auto load = [&](int client) {
        const auto hand_on = [&](std::string_view piece) {
            copied += piece.size();
            if (next_line.passed()) {
                say(cat("# ", model::size_text(copied), " so far"));
                next_line = Deadline::after(progress_interval);
            }
            return send(client, filter.pass(piece));
        };
        return copies::run_steps(
            {[&] {
                 return send(
                     client, "SET sql_log_bin = 0;\n/*!50708 SET GLOBAL super_read_only = 0 */;\n");
             },
             [&] {
                 return copies::read_through(
                     {.argv = dump_command(site, order), .options = login->get()},
                     copies::was_told_to_end,
                     [&](int dump) {
                         return copies::read_to_end(dump, copies::was_told_to_end, hand_on);
                     });
             },
             [&] { return send(client, filter.finish()); }});
    };
    auto done = copies::write_through({.argv = roots_client(site)}, copies::was_told_to_end, load);
    const auto closed = as_root(site, "/*!50708 SET GLOBAL super_read_only = 1 */;\n");
    return done && !closed ? closed.error() : std::move(done);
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
        return facts->read_only ? Result<>() : refusal("the server is open for writes");
    };
    const auto stop_replication = [&]() -> Result<> {
        RETURN_IF_ERROR(mysql::set_quarantine(
            settings.resource, model::unfilled_reason(site.host.name, settings.source)));
        RETURN_IF_ERROR((*server)->stop_replication());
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

Result<std::string>
gtids_of_dump(const ThisSite& site, const DumpOrder& order, const DumpFilter& filter)
{
    if (order.series.family == model::ServerFamily::mysql) {
        return filter.gtids() ? Result(*filter.gtids()) : refusal("the dump names no GTIDs");
    }
    auto source = mysql::log_in(site.settings, site.settings.source, Deadline::after(lock_limit));
    RETURN_IF_ERROR(source);
    return db::read_gtids_at(*source, filter.place());
}

/// By GTID the agent sets replication up. By file and position the link itself is the position.
Result<> tell_position(const ThisSite& site, const DumpOrder& order, const DumpFilter& filter)
{
    const auto& settings = site.settings;
    if (!filter.place().known()) {
        return refusal("the dump names no place in the source's binary log");
    }
    Result<> told;
    if (order.uses_gtid) {
        const auto gtids = gtids_of_dump(site, order, filter);
        told = gtids ? change_locally(site, order, position_statements(order.series, *gtids))
                     : gtids.error();
    } else {
        const auto source = model::parse_outside_source(settings.source).value_or({});
        auto server = mysql::connect_local(settings, soon());
        told = server ? (*server)->set_source(
                            {.address = source.host,
                             .port = source.port,
                             .account = site.accounts.replication,
                             .place = filter.place(),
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

Result<> load_dump(const ThisSite& site, const DumpOrder& order)
{
    const auto& settings = site.settings;
    const auto source = observe(site, settings.source).facts;
    auto replacement = empty_this_host(site, order);
    RETURN_IF_ERROR(replacement);
    std::optional<FileLock> lock; // held until the quarantine has ended
    return replacement->install([&]() -> Result<> {
        DumpFilter filter;
        RETURN_IF_ERROR(pipe_dump(site, order, filter));
        const auto now = observe(site, settings.source).facts;
        if (!source || !now || source->identity != now->identity) {
            return refusal("another server, or none, answers as the source since the dump began");
        }
        RETURN_IF_ERROR(copy_accounts(site, order));
        auto locked = mysql::lock_replication(settings.resource, Deadline::after(lock_limit));
        RETURN_IF_ERROR(locked);
        lock.emplace(*std::move(locked));
        return tell_position(site, order, filter);
    });
}

} // namespace mmm::site
