// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/account_renewal.h"

#include "lib/base/cat.h"
#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/base/text.h"
#include "lib/db/connection.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/privileges.h"
#include "lib/model/server/server_version.h"
#include "lib/tools/adapters/dump_questions.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/scratch_server.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/model/copies/restored_accounts.h"
#include "lib/tools/replace/current_accounts.h"
#include "lib/tools/setup/account_change.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::replace {

namespace {

using model::AccountId;
using model::Capability;

constexpr std::chrono::minutes renewal_limit{10};

/// The passwords are in use already, so an older password policy in the data must not refuse them.
std::vector<std::string> options_without_password_policy(const std::string& version)
{
    if (model::is_mariadb(version)) {
        return {
            "--loose-simple-password-check=OFF",
            "--loose-cracklib-password-check=OFF",
            "--loose-password-reuse-check=OFF"};
    }
    if (!model::version_has(version, Capability::data_dictionary)) {
        return {"--loose-validate-password=OFF"};
    }
    // Since MySQL 8.0 the policy may be a component, which has no switch.
    return {
        "--loose-validate-password=OFF",
        "--loose-validate-password.policy=LOW",
        "--loose-validate-password.check-user-name=OFF",
        "--loose-validate-password.mixed-case-count=0",
        "--loose-validate-password.number-count=0",
        "--loose-validate-password.special-char-count=0",
        "--loose-validate-password.length=0"};
}

/// The connection takes one statement at a time. A password may contain a semicolon.
std::vector<std::string> statements_of_script(std::string_view script)
{
    std::vector<std::string> statements(1);
    bool is_quoted = false;
    for (const char character : script) {
        is_quoted = is_quoted != (character == '\'');
        if (character == ';' && !is_quoted) {
            statements.emplace_back();
        } else {
            statements.back() += character;
        }
    }
    std::erase_if(statements, [](const std::string& each) { return trim(each).empty(); });
    return statements;
}

std::vector<AccountId> ids_of(const std::vector<db::CopiedAccount>& accounts)
{
    std::vector<AccountId> ids;
    ids.reserve(accounts.size());
    for (const auto& account : accounts) {
        ids.push_back({account.user, account.host});
    }
    return ids;
}

class AccountRenewal {
public:
    AccountRenewal(
        const copies::ScratchServer& scratch,
        db::Connection connection,
        const CurrentAccounts& accounts,
        const copies::Tell& tell)
        : scratch_(scratch)
        , connection_(std::move(connection))
        , series_(
              model::series_of_version(connection_.server_version())
                  .value_or(model::ServerSeries{}))
        , accounts_(accounts)
        , tell_(tell)
    {
    }

    Result<> run(bool catches_up)
    {
        RETURN_IF_ERROR(run_script("SET sql_log_bin = 0; SET sql_mode = ''"));
        const auto restored = list_accounts(accounts_.users.all());
        RETURN_IF_ERROR(restored);
        const auto& running = accounts_.running;
        const auto plan = model::plan_restored_accounts(
            accounts_.users, *restored, running ? std::optional(ids_of(*running)) : std::nullopt);
        RETURN_IF_ERROR(remove_obsolete(plan.obsolete, catches_up));
        for (const auto& account : running.value_or({})) {
            RETURN_IF_ERROR(copy_definition(account, *restored));
        }
        RETURN_IF_ERROR(set_up(plan.wanted));
        RETURN_IF_ERROR(grant_site_table());
        for (const auto& login : accounts_.administrators) {
            RETURN_IF_ERROR(admit_administrator(login));
        }
        return test(plan.wanted);
    }

private:
    Result<> run_script(std::string_view script)
    {
        return copies::run_statements(connection_, statements_of_script(script));
    }

    Result<std::vector<AccountId>> list_accounts(const std::vector<std::string>& users)
    {
        const auto accounts = db::read_accounts_of_users(connection_, users);
        RETURN_IF_ERROR(accounts);
        return ids_of(*accounts);
    }

    Result<bool> is_definer(const AccountId& account)
    {
        std::vector<std::string> queries;
        for (const auto* table : {"VIEWS", "ROUTINES", "TRIGGERS", "EVENTS"}) {
            queries.push_back(
                cat("SELECT 1 FROM information_schema.",
                    table,
                    " WHERE DEFINER = ",
                    model::sql_string(cat(account.user, "@", account.host))));
        }
        const auto rows = connection_.query(join(queries, " UNION "));
        RETURN_IF_ERROR(rows);
        return !rows->empty();
    }

    /// Two kinds of accounts are only locked. Views and stored programs need their definer. And a
    /// former user is dropped by hand, so that DROP USER may still arrive by replication.
    Result<> remove_obsolete(const std::vector<AccountId>& obsolete, bool catches_up)
    {
        return copies::for_each_step(obsolete, [&](const AccountId& account) -> Result<> {
            const bool is_former_user = !accounts_.passwords.contains(account.user);
            const auto stays =
                is_former_user && catches_up ? Result<bool>(true) : is_definer(account);
            RETURN_IF_ERROR(stays);
            const auto name = account.to_sql();
            if (*stays && !series_.has(Capability::password_expiry)) {
                tell_(cat("warning: this server cannot lock the old account ", name));
                return {};
            }
            tell_(
                cat(*stays ? "locking " : "dropping ", name, ", which the cluster no longer uses"));
            return connection_.execute(
                *stays ? cat("ALTER USER ", name, " ACCOUNT LOCK") : cat("DROP USER ", name));
        });
    }

    /// Brings what this host's files do not have: a second site's accounts, TLS requirements and
    /// additional grants. A grant on a table that is newer than the data fails, and is left out.
    Result<>
    copy_definition(const db::CopiedAccount& account, const std::vector<AccountId>& restored)
    {
        const AccountId id{account.user, account.host};
        if (std::ranges::contains(restored, id)) {
            RETURN_IF_ERROR(connection_.execute(cat("DROP USER ", id.to_sql())));
        }
        auto statements = account.grants;
        statements.insert(statements.begin(), account.creation);
        for (const auto& statement : statements) {
            // The server's message may quote the hash of a password.
            if (!connection_.execute(statement)) {
                tell_(
                    cat("warning: could not copy all settings and grants of ",
                        id.to_sql(),
                        " (error ",
                        connection_.last_error_number(),
                        ")"));
            }
        }
        return {};
    }

    [[nodiscard]] std::vector<model::Privilege> privileges_of(const std::string& user) const
    {
        if (user == accounts_.users.agent) {
            return model::agent_privileges(series_);
        }
        return user == accounts_.users.replication ? model::replication_privileges(series_)
                                                   : model::monitor_privileges(series_);
    }

    /// MySQL would refuse to set a password that the account has had before.
    Result<> forget_passwords(const std::string& user)
    {
        return series_.has(Capability::data_dictionary)
                   ? connection_.execute(
                         cat("DELETE FROM mysql.password_history WHERE User = ",
                             model::sql_string(user)))
                   : Result<>();
    }

    Result<> set_up(const std::vector<AccountId>& wanted)
    {
        const auto present = list_accounts(accounts_.users.all());
        RETURN_IF_ERROR(present);
        return copies::for_each_step(wanted, [&](const AccountId& account) -> Result<> {
            const auto name = account.to_sql();
            const auto change = config_tool::plan_account_change(
                series_,
                {{name,
                  accounts_.passwords.at(account.user),
                  std::ranges::contains(*present, account)}},
                model::grant_statements(privileges_of(account.user), {name}));
            const auto unlock = series_.has(Capability::password_expiry)
                                    ? cat("ALTER USER ", name, " ACCOUNT UNLOCK;\n")
                                    : "";
            RETURN_IF_ERROR(forget_passwords(account.user));
            auto done = run_script(change.statements + unlock);
            return done ? done : std::move(done).error().during(cat("setting up ", name));
        });
    }

    Result<> grant_site_table()
    {
        const auto has_table = has_site_table(connection_);
        RETURN_IF_ERROR(has_table);
        return *has_table || accounts_.has_site_table
                   ? run_script(model::site_table_statements(accounts_.users.agent))
                   : Result<>();
    }

    /// An account that already admits the login stays as it is, because it may use the socket's
    /// peer credentials instead of a password.
    Result<> admit_administrator(const db::Account& login)
    {
        const auto present = list_accounts({login.user});
        RETURN_IF_ERROR(present);
        if (!std::ranges::contains(*present, AccountId{login.user, "localhost"}) ||
            scratch_.connect_as(login, Deadline::after(renewal_limit))) {
            return {};
        }
        RETURN_IF_ERROR(forget_passwords(login.user));
        return run_script(
            model::put_account_statements(series_, {login.user, login.password}, "localhost"));
    }

    /// The temporary server has no network, so only the agent's local account can really log in.
    Result<> test(const std::vector<AccountId>& wanted)
    {
        const auto& agent = accounts_.users.agent;
        auto session = scratch_.connect_as(
            {agent, accounts_.passwords.at(agent)}, Deadline::after(renewal_limit));
        RETURN_IF_ERROR(session);
        const auto seen = db::read_accounts_of_users(*session, accounts_.users.all());
        RETURN_IF_ERROR(seen);
        return copies::for_each_step(wanted, [&](const AccountId& id) -> Result<> {
            std::vector<std::string> granted;
            for (const auto& account : *seen) {
                for (const auto& line : account.grants) {
                    if (AccountId{account.user, account.host} == id) {
                        granted.append_range(model::privileges_in_grant(line));
                    }
                }
            }
            const auto missing = model::not_granted(privileges_of(id.user), granted);
            return missing.empty()
                       ? Result<>()
                       : Error{
                             Errc::refused,
                             cat(id.to_sql(), " lacks the privilege ", missing.front().to_text())};
        });
    }

    const copies::ScratchServer& scratch_;
    db::Connection connection_;
    model::ServerSeries series_;
    const CurrentAccounts& accounts_;
    const copies::Tell& tell_;
};

} // namespace

Result<> renew_accounts(
    const copies::LocalServer& server,
    const RestoredDirectory& directory,
    const CurrentAccounts& accounts,
    const copies::Stopped& stopped,
    const copies::Tell& tell)
{
    tell("updating and testing the cluster's accounts");
    const auto version = copies::installed_version(server.binary);
    RETURN_IF_ERROR(version);
    auto scratch = copies::ScratchServer::start(
        server,
        directory.path,
        stopped,
        {.with_accounts = true, .arguments = options_without_password_policy(*version)});
    RETURN_IF_ERROR(scratch);
    auto connection = scratch->connect(Deadline::after(renewal_limit));
    RETURN_IF_ERROR(connection);
    if (const auto renewed = AccountRenewal(*scratch, std::move(*connection), accounts, tell)
                                 .run(directory.catches_up);
        !renewed) {
        return Error{
            Errc::refused,
            cat("the cluster's accounts do not work on the restored data: ",
                renewed.error().message)};
    }
    return scratch->end();
}

} // namespace mmm::replace
