// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The logins are tested as root, so they do not show whether the server's account can read the TLS
// files.
#include "ocf-agent/mond/checks/failover_logins.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/subprocess.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/account_expiry.h"
#include "lib/db/grants.h"
#include "lib/db/log_events.h"
#include "lib/db/system_certificates.h"
#include "lib/model/host/failed_logins.h"
#include "lib/model/host/host_report.h"
#include "lib/model/server/privileges.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/host/shown_certificate.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/link_tls.h"

#include <algorithm>
#include <utility>

namespace mmm::mond {

namespace {

Result<mysql::Values> read_of_all(const ocf::Call& call, model::Stored what)
{
    return cluster::PacemakerTools().read_attribute_of_all(
        model::attribute_name(what, call.environment.resource),
        call.deadline.within(mysql::tool_budget));
}

/// MariaDB lets an account with an expired password in, and refuses its statements.
Result<db::Connection> open_session(const mysql::Settings& settings, const mysql::Login& login)
{
    auto connection = mysql::try_login(settings, login, Deadline::after(settings.login_timeout()));
    RETURN_IF_ERROR(connection);
    RETURN_IF_ERROR(connection->execute("SELECT 1"));
    return connection;
}

Result<> try_replication(const mysql::Settings& settings, const mysql::Login& login)
{
    constexpr unsigned privilege_missing = 1227;
    auto connection = open_session(settings, login);
    RETURN_IF_ERROR(connection);
    const auto granted = db::read_privileges(*connection);
    const auto series = model::series_of_version(connection->server_version());
    if (granted && series &&
        !model::not_granted({model::replication_privileges(*series).front()}, *granted).empty()) {
        return Error{
            Errc::access_denied,
            "the account lacks the privilege REPLICATION SLAVE",
            privilege_missing};
    }
    return {};
}

std::optional<model::Doubt>
try_source(const mysql::Settings& settings, const std::string& host, db::Connection& source)
{
    const auto local = mysql::connect_local(settings, Deadline::after(settings.login_timeout()));
    const auto own = local ? (*local)->read_facts() : local.error();
    // Each of these has a finding of its own.
    if (!own || (own->read_only && !(own->link && own->link->running()))) {
        return std::nullopt;
    }
    const auto tried = db::try_as_source(source, own->held().merged_with(own->committing));
    if (tried) {
        return std::nullopt;
    }
    return tried.error().code == Errc::refused
               ? model::doubt_of_source(host, tried.error())
               : model::unchecked(
                     cat("whether this host could replicate from ", host),
                     tried.error(),
                     cat("on ", host, ": SHOW BINARY LOGS"));
}

void try_host(
    const mysql::Settings& settings,
    const mysql::Accounts& accounts,
    const std::string& host,
    std::vector<model::Doubt>& doubts)
{
    const auto endpoint = mysql::endpoint_of(settings, host);
    auto agent =
        endpoint ? open_session(settings, {host, *endpoint, accounts.agent}) : endpoint.error();
    if (!agent) {
        doubts.push_back(
            model::doubt_of_login(host, accounts.agent.user, agent.error(), settings.credentials));
        if (!endpoint || !mysql::is_refusal_of_a_living_server(agent.error().code)) {
            return;
        }
    } else if (
        settings.is_master(host) &&
        host != mysql::read_agent_state(settings.resource).role.writer) {
        // The writer's replicas show that its log works, and commits may hold that log.
        if (const auto doubt = try_source(settings, host, *agent)) {
            doubts.push_back(*doubt);
        }
    }
    agent = Error(); // the server may have just this one place
    const auto as_link = mysql::with_link_tls(
        mysql::encrypted_if_offered(*endpoint), mysql::link_tls_files(settings));
    if (const auto tried = try_replication(settings, {host, as_link, accounts.replication});
        !tried) {
        doubts.push_back(
            model::doubt_of_login(
                host, accounts.replication.user, tried.error(), settings.credentials));
    }
}

/// By OpenSSL's program: its library would slow the start of every monitor.
std::optional<std::int64_t> end_of_certificate(const std::string& path, Deadline deadline)
{
    const auto said =
        run_program({"/usr/bin/openssl", "x509", "-noout", "-enddate", "-in", path}, deadline);
    const auto text = said ? said->standard_output : "";
    return model::parse_certificate_time(text.substr(text.find('=') + 1));
}

} // namespace

Result<model::Checked> check_logins(const mysql::Settings& settings, const ocf::Call& call)
{
    db::skip_system_certificates();
    const auto& node = call.environment.node;
    const auto accounts = mysql::read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    const auto states = read_of_all(call, "state");
    RETURN_IF_ERROR(states);
    mysql::hear_of_certificates(settings, call.deadline.within(mysql::tool_budget));
    std::vector<model::Doubt> doubts;
    for (const auto& [host, state] : *states) {
        const bool is_needed =
            host != node && (settings.is_master(host) || settings.is_master(node));
        if (is_needed && model::is_judged(model::parse_host_state(state))) {
            try_host(settings, *accounts, host, doubts);
        }
    }
    return model::Checked{doubts, !doubts.empty()};
}

/// True if another host reports that it cannot log in here.
bool OwnAccounts::hear_of_complaints(const ocf::Call& call) const
{
    if (const auto all = read_of_all(call, "doubts")) {
        const bool refuses = std::ranges::any_of(*all, [&](const auto& report) {
            return model::find_failed_login(
                       model::parse_doubts(report.second), call.environment.node) != nullptr;
        });
        mysql::update_agent_state(
            settings_.resource, [&](mysql::AgentState& state) { state.refuses_logins = refuses; });
    }
    return mysql::read_agent_state(settings_.resource).refuses_logins;
}

Result<model::Checked> OwnAccounts::run(const ocf::Call& call)
{
    const auto& resource = settings_.resource;
    const bool was_refusing = mysql::read_agent_state(resource).refuses_logins;
    const bool is_refusing = hear_of_complaints(call);
    mysql::tell_of_certificate(settings_, call.deadline.within(mysql::tool_budget));
    auto local = mysql::log_in(settings_, "", call.deadline.within(settings_.login_timeout()));
    RETURN_IF_ERROR(local);
    auto read = db::read_expiries(
        *local,
        {settings_.agent_user, settings_.replication_user, "mmm_monitor", "mmm_monitoring"});
    RETURN_IF_ERROR(read);
    // An account may have been changed and changed back since the last run. That cannot explain an
    // older complaint, and each further wrong login may lock the account.
    const bool may_have_changed =
        std::exchange(statements_, read->statements) != read->statements && !was_refusing;
    // Only the time of a change leaves this host: the digest is made of password hashes.
    if (read->digest != digest_ || may_have_changed) {
        RETURN_IF_ERROR(
            cluster::PacemakerTools().set_private_attribute(
                model::attribute_name("accounts", resource),
                cat(wall_clock_ms()),
                call.deadline,
                call.environment.node));
        digest_ = read->digest;
    }
    std::vector<model::Doubt> doubts;
    if (!read->unread.empty()) {
        doubts.push_back(
            model::unchecked(
                "when the passwords of the cluster's accounts expire",
                {Errc::access_denied, read->unread},
                "\"mmm_config host\" grants the privilege"));
    }
    const auto tls = mysql::link_tls_files(settings_);
    for (const auto& path : {tls.ca, tls.certificate}) {
        if (const auto end =
                path.empty() ? std::nullopt : end_of_certificate(path, call.deadline)) {
            read->expiries.push_back({false, path, *end});
        } else if (!path.empty()) {
            doubts.emplace_back(
                model::Trouble::unchecked,
                cat("not checked: when the TLS certificate ", path, " expires"),
                cat("try: openssl x509 -noout -enddate -in ", path));
        }
    }
    std::ranges::move(
        model::doubts_of_expiries(read->expiries, wall_clock()), std::back_inserter(doubts));
    mysql::update_agent_state(resource, [&](mysql::AgentState& state) {
        mysql::want_if_any(
            model::attribute_name("expires", resource),
            model::encode_expiries(read->expiries),
            state);
    });
    return model::Checked{doubts, is_refusing};
}

} // namespace mmm::mond
