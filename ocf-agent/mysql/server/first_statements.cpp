// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/first_statements.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/guarded_path.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/node/read_options.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

namespace mmm::mysql {

namespace {

constexpr std::string_view first_statements_file = "mmm-ha.init.sql";

/// One statement a line. MariaDB alone executes what is behind /*M!: its domain while it is closed,
/// as lib/model/gtid/closed_domain.h has it; and autocommit for its applier, which would otherwise
/// keep mysql.gtid_slave_pos locked on the writer, so that read_only waits for ever. One statement
/// opens all MEMORY tables, by definitions only where there are none. The last statement is for
/// servers that resolve names: these count the connections that a host breaks off, as port probes
/// do, and then turn that host's agent and replication away.
constexpr std::string_view first_statements =
    "SET SESSION sql_log_bin=0, SESSION group_concat_max_len=1000000000"
    " /*M! , GLOBAL gtid_domain_id=IF(@@global.gtid_domain_id < 65536"
    " AND @@global.server_id < 4294901759,"
    " @@global.gtid_domain_id ^ (4294967295 - @@global.server_id), @@global.gtid_domain_id),"
    " GLOBAL init_slave=CONCAT_WS(';', 'SET autocommit=1', @@global.init_slave) */;\n"
    "SET @mmm_open=(SELECT GROUP_CONCAT(CONCAT('SELECT 1 FROM `', REPLACE(TABLE_SCHEMA, '`', '``'),"
    " '`.`', REPLACE(TABLE_NAME, '`', '``'), '` WHERE 0') SEPARATOR ' UNION ALL ')"
    " FROM information_schema.TABLES WHERE ENGINE='MEMORY'"
    " AND TABLE_SCHEMA NOT IN ('information_schema', 'performance_schema'));\n"
    "SET @mmm_open=IFNULL(@mmm_open, 'DO 0');\n"
    "PREPARE mmm_open FROM @mmm_open;\n"
    "EXECUTE mmm_open;\n"
    "DEALLOCATE PREPARE mmm_open;\n"
    "SET GLOBAL max_connect_errors=CAST("
    "IF(@@global.skip_name_resolve, @@global.max_connect_errors, 4294967295) AS UNSIGNED);\n";

/// MySQL sets what SET PERSIST has stored after its command line, and before these statements.
/// offline_mode keeps applications out until the start has ended, whoever changes read_only.
/// MariaDB does not execute what is in these comments.
constexpr std::string_view closing_statement =
    "SET GLOBAL read_only=ON /*!50705 , GLOBAL offline_mode=ON */"
    " /*!80000 , GLOBAL event_scheduler=OFF */;\n";

/// A server without an init file of the agent's must not take what was persisted.
constexpr std::string_view without_persisted = "--loose-persisted-globals-load=OFF";

std::string own_init_file(const Settings& settings)
{
    const auto& further = settings.additional_parameters;
    const auto options = read_server_options(settings.binary, settings.config, further)
                             .value_or(model::list_options({}, further));
    const auto found = model::last_value(options, "init_file").value_or("");
    return found.empty() || found.front() == '/' ? found : cat(settings.datadir, "/", found);
}

/// Nobody but the server reads it: an operator's statements may hold a password.
Result<> write_for_server(const std::string& path, std::string_view text, const std::string& user)
{
    const auto* server = ::getpwnam(user.c_str());
    ::unlink(path.c_str());
    const Fd file(
        ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, S_IRUSR));
    const bool written =
        file.valid() && server != nullptr &&
        ::fchown(file.get(), server->pw_uid, server->pw_gid) == 0 &&
        ::write(file.get(), text.data(), text.size()) == static_cast<ssize_t>(text.size());
    return written ? Result<>() : system_error(cat("write \"", path, "\""));
}

} // namespace

bool has_own_init_file(const Settings& settings)
{
    return !own_init_file(settings).empty();
}

std::vector<std::string> first_statements_arguments(const Settings& settings)
{
    auto text = cat(closing_statement, first_statements);
    if (const auto own = own_init_file(settings); !own.empty()) {
        // Root reads here, and the server's account can read the result.
        if (!open_guarded(own, O_RDONLY).valid()) {
            return {
                std::string(without_persisted)}; // the server itself tells that it cannot read it
        }
        text += read_guarded(own);
        if (trim(text).ends_with(';')) { // the site's statements may open the server, too
            text += cat("\n", closing_statement);
        }
    }
    const auto path = cat(settings.datadir, "/", first_statements_file);
    if (auto written = write_for_server(path, text, settings.user); !written) {
        log::warning(written.error().message);
        return {std::string(without_persisted)};
    }
    return {cat("--init-file=", path)};
}

} // namespace mmm::mysql
