// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/error_causes.h"

#include "lib/base/cat.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::model {

ErrorCause cause_of_error(unsigned number)
{
    using enum ErrorCause;
    // From both families' manuals; the symbolic names differ between the client libraries.
    constexpr auto causes = std::to_array<std::pair<unsigned, ErrorCause>>(
        {{2002, no_connection}, {2003, no_connection},    {2005, no_connection},
         {2006, no_answer},     {2013, no_answer},        {2026, tls},
         {3159, tls},           {1045, password},         {1698, password},
         {1820, account_state}, {1862, account_state},    {3118, account_state},
         {3955, account_state}, {4150, account_state},    {4151, account_state},
         {1203, account_limit}, {1226, account_limit},    {1044, privilege},
         {1130, privilege},     {1227, privilege},        {2012, login_method},
         {2049, login_method},  {2059, login_method},     {2061, login_method},
         {1129, blocked_host},  {1040, connection_limit}, {1135, threads},
         {1037, memory},        {1041, memory},           {1184, init_connect},
         {3032, offline_mode},  {1290, read_only},        {1792, read_only},
         {1836, read_only}});
    const auto* found = std::ranges::find(causes, number, &decltype(causes)::value_type::first);
    return found == causes.end() ? unknown : found->second;
}

bool is_of_account(ErrorCause cause)
{
    return cause >= ErrorCause::password && cause <= ErrorCause::blocked_host;
}

bool is_of_server(ErrorCause cause)
{
    return cause >= ErrorCause::connection_limit;
}

std::string step_for_error(unsigned number, std::string_view host, std::string_view file)
{
    switch (cause_of_error(number)) {
    case ErrorCause::unknown:
        break;
    case ErrorCause::no_connection:
        return cat("check the firewalls, and bind_address and skip_networking on ", host);
    case ErrorCause::no_answer:
        return cat("check the load and init_connect on ", host, ", and the network to it");
    case ErrorCause::tls:
        return cat("compare the certificate of ", host, " with the other hosts' TLS files");
    case ErrorCause::password:
        return cat(
            "give the account on ",
            host,
            " the password that is in ",
            file,
            ", or correct that file");
    case ErrorCause::account_state:
        return cat("unlock the account on ", host, ", or renew its password (ALTER USER)");
    case ErrorCause::account_limit:
        return cat("raise the account's limits on ", host, " (ALTER USER, max_user_connections)");
    case ErrorCause::privilege:
        return cat("create the account on ", host, ", or grant what it lacks");
    case ErrorCause::login_method:
        return cat("give the account on ", host, " the server's default authentication plugin");
    case ErrorCause::blocked_host:
        return cat("empty the host cache of ", host, " (mysqladmin flush-hosts)");
    case ErrorCause::connection_limit:
        return cat("close idle connections to ", host, ", or raise max_connections there");
    case ErrorCause::threads:
        return cat("let the server on ", host, " have more threads (TasksMax, ulimit -u)");
    case ErrorCause::memory:
        return cat("free some memory on ", host);
    case ErrorCause::init_connect:
        return cat("correct init_connect on ", host);
    case ErrorCause::offline_mode:
        return cat("on ", host, ": SET GLOBAL offline_mode=OFF");
    case ErrorCause::read_only:
        return cat("see who has made the server or its transactions read-only on ", host);
    }
    return cat("remove the cause of that error on ", host);
}

} // namespace mmm::model
