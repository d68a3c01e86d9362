// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/account_change.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/local_changes.h"
#include "lib/model/server/server_version.h"

namespace mmm::config_tool {

namespace {

constexpr std::string_view trial_account = "'mmm_trial'@'nowhere.invalid'";

bool has_alter_user(const model::ServerSeries& series)
{
    return series.has(model::Capability::alter_user);
}

/// One statement for all accounts; empty for none. Accounts keep what else they may do.
std::string
set_passwords(const model::ServerSeries& series, const std::vector<std::string>& accounts)
{
    return accounts.empty() ? std::string()
                            : cat(has_alter_user(series) ? "ALTER USER " : "GRANT USAGE ON *.* TO ",
                                  join(accounts, ", "),
                                  ";\n");
}

std::string try_password(const model::ServerSeries& series, const std::string& password)
{
    const auto account = cat(trial_account, " IDENTIFIED BY ", model::sql_string(password));
    return cat(
        has_alter_user(series) ? "CREATE USER IF NOT EXISTS " : "GRANT USAGE ON *.* TO ",
        account,
        ";\nDROP USER ",
        trial_account,
        ";\n");
}

std::string unlogged(const model::ServerSeries& series, const std::string& statements)
{
    return statements.empty()
               ? ""
               : model::on_this_server_only(
                     series, cat(model::query_logs_off, ";\nSET sql_mode = '';\n", statements));
}

} // namespace

AccountChange plan_account_change(
    const model::ServerSeries& series,
    const std::vector<WantedAccount>& accounts,
    const std::string& grants)
{
    std::string trial;
    std::string created;
    std::vector<std::string> changed;
    std::vector<std::string> as_before;
    const auto with = [&](const WantedAccount& account, const std::string& password) {
        return cat(account.name, model::identified_by(series), model::sql_string(password));
    };
    for (const auto& account : accounts) {
        if (account.exists && account.is_right) {
            continue;
        }
        trial += try_password(series, account.password);
        if (!account.exists) {
            created +=
                cat("CREATE USER ",
                    with(account, account.password),
                    model::never_expires(series),
                    ";\n");
            continue;
        }
        changed.push_back(with(account, account.password));
        if (account.old_password && *account.old_password != account.password) {
            as_before.push_back(with(account, *account.old_password));
        }
    }
    // The passwords last, so that no failure can follow their change.
    return {
        .trial = unlogged(series, trial),
        .statements = unlogged(series, cat(created, grants, set_passwords(series, changed))),
        .undo = unlogged(series, set_passwords(series, as_before)),
        .is_atomic = series.has(model::Capability::data_dictionary)};
}

} // namespace mmm::config_tool
