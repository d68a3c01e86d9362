// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/login_keeper.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/field_table.h"
#include "lib/base/state_file.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/host/failed_logins.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/stored/stored_state.h"

#include <unistd.h>

#include <algorithm>

namespace mmm::mysql {

namespace {

void list_refusal_fields(auto& table, auto& refused)
{
    table.field("code", refused.error.code);
    table.field("message", refused.error.message);
    table.field("number", refused.error.number);
    table.field("changes", refused.changes);
    table.field("at_ms", refused.at_ms);
    table.field("count", refused.count);
}

/// RefusedLogin::changes. Errors: the cluster does not answer.
Result<std::string> last_changes(const Settings& settings, const Login& login)
{
    constexpr std::chrono::seconds budget{2};
    const auto accounts = cluster::PacemakerTools().read_attribute_of_all(
        model::attribute_name("accounts", settings.resource), Deadline::after(budget));
    RETURN_IF_ERROR(accounts);
    std::string changes = "at ";
    for (const auto& [host, changed] : *accounts) {
        changes += login.host.empty() || host == login.host ? changed : "";
    }
    const auto& endpoint = login.endpoint;
    for (const auto& path :
         {login.file.empty() ? settings.credentials : login.file,
          endpoint.tls_ca.empty() ? std::string(db::trusted_authorities) : endpoint.tls_ca,
          model::stored_path("verified-R", endpoint.address),
          endpoint.tls_certificate,
          endpoint.tls_key}) {
        changes += cat(" ", version_of(path).value_or(FileVersion()).written_ns);
    }
    return changes;
}

} // namespace

Result<db::Connection> try_login(const Settings& settings, const Login& login, Deadline deadline)
{
    auto name = cat(settings.resource, "-", login.account.user, "@", login.endpoint.address);
    std::ranges::replace(name, '/', '_');
    const auto path = model::stored_path("login-R", name);
    const auto noted = read_state_file(path);
    model::RefusedLogin last;
    FieldReader reader(noted);
    list_refusal_fields(reader, last);
    if (settings.is_routine && last.count > 0) {
        const auto changes = last_changes(settings, login);
        const bool sees_changes = changes && login.file.empty() && !model::is_outside(login.host);
        if (!model::may_try_again(
                last, changes.value_or(last.changes), sees_changes, uptime_ms())) {
            return last.error;
        }
    }
    auto connection = db::Connection::open(login.endpoint, login.account, deadline);
    if (!connection && model::is_refusal_of_login(connection.error())) {
        const model::RefusedLogin refused{
            connection.error(),
            last_changes(settings, login).value_or(""),
            uptime_ms(),
            last.count + 1};
        FieldWriter writer;
        list_refusal_fields(writer, refused);
        static_cast<void>(write_state_file(path, writer.values())); // only root can
    } else if (connection && last.count > 0) {
        ::unlink(path.c_str());
    }
    return connection;
}

Result<db::Connection> log_in(const Settings& settings, const std::string& host, Deadline deadline)
{
    const auto accounts = read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    if (host.empty()) {
        return db::Connection::open({settings.socket, {}}, accounts->agent, deadline);
    }
    const auto endpoint = endpoint_of(settings, host);
    RETURN_IF_ERROR(endpoint);
    return try_login(settings, {host, encrypted_if_offered(*endpoint), accounts->agent}, deadline);
}

Result<db::Endpoint> endpoint_of(const Settings& settings, const std::string& host)
{
    const auto address = host_address(settings, host);
    RETURN_IF_ERROR(address);
    auto endpoint = endpoint_at(settings, *address);
    endpoint.port = port_of(settings, host);
    return endpoint;
}

} // namespace mmm::mysql
