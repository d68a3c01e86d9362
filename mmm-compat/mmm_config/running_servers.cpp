// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/running_servers.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/db/site_statements.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/node/site_store.h"
#include "lib/tools/compare/schema_comparison.h"
#include "lib/tools/setup/host_plan.h"

#include <algorithm>
#include <csignal>

namespace mmm::config_tool {

namespace {

constexpr std::chrono::seconds statement_limit{60};
constexpr std::chrono::seconds catch_up_limit{120};
constexpr std::chrono::milliseconds link_pause{50};

/// Ctrl-C and a closed terminal take effect only when this has gone.
class SignalsPutOff {
public:
    SignalsPutOff()
    {
        sigset_t signals{};
        ::sigemptyset(&signals);
        for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGQUIT}) {
            ::sigaddset(&signals, signal);
        }
        ::pthread_sigmask(SIG_BLOCK, &signals, &before_);
    }

    SignalsPutOff(const SignalsPutOff&) = delete;
    SignalsPutOff(SignalsPutOff&&) = delete;
    SignalsPutOff& operator=(const SignalsPutOff&) = delete;
    SignalsPutOff& operator=(SignalsPutOff&&) = delete;

    ~SignalsPutOff() { ::pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

private:
    sigset_t before_{};
};

/// Replaces the link of one server.
class LinkChange {
public:
    LinkChange(const mysql::Settings& settings, db::Server& server, db::Connection& connection)
        : settings_(settings)
        , server_(server)
        , connection_(connection)
    {
    }

    /// A new source drops the relay log, and the source may have purged what that has.
    Result<> catch_up(const std::string& source)
    {
        const auto theirs = survey_host(settings_, source);
        RETURN_IF_ERROR(theirs);
        const auto& goal = theirs->facts;
        const auto is_there = [&](const Result<model::ServerFacts>& now) {
            return now && now->link &&
                   (now->link->uses_gtid ? now->executed.covers(goal.executed.of_writers())
                                         : now->link->executed_place >= goal.binlog_place);
        };
        const auto now = ask_until(
            Deadline::after(catch_up_limit),
            link_pause,
            [&] { return server_.read_facts(); },
            [&](const auto& facts) { return !facts || is_there(facts); });
        RETURN_IF_ERROR(now);
        if (!is_there(now)) {
            return Error{
                Errc::timeout,
                cat("it has not caught up with ", source, " in ", catch_up_limit.count(), " s")};
        }
        if (goal.family == model::ServerFamily::mysql && !now->executed.covers(goal.executed)) {
            return Error{
                Errc::refused,
                cat("it has replicated by file and position, and lacks the GTIDs ",
                    goal.executed.ahead_of(now->executed).to_text(),
                    "; if it has these transactions, add them to its gtid_purged")};
        }
        return {};
    }

    /// Of a stopped link. `source` is the host that it has followed.
    Result<> point_at(const std::string& target, const std::string& source)
    {
        const auto facts = server_.read_facts();
        const auto accounts = facts ? mysql::read_accounts(settings_) : facts.error();
        const auto address = accounts ? mysql::host_address(settings_, target) : accounts.error();
        RETURN_IF_ERROR(address);
        const auto link = facts->link.value_or(model::ReplicationLink());
        if (facts->family == model::ServerFamily::mariadb && !link.uses_gtid) {
            RETURN_IF_ERROR(translate_place(source, link.executed_place));
        }
        return server_.set_source(
            {.address = *address,
             .port = settings_.port,
             .account = accounts->replication,
             .place = facts->uses_gtid ? std::nullopt : std::optional(link.executed_place),
             .tls = link.tls});
    }

    Result<> wait_until_it_runs()
    {
        const auto runs = [](const auto& facts) { return facts->link && facts->link->running(); };
        const auto now = ask_until(
            Deadline::after(statement_limit / 2),
            link_pause,
            [&] { return server_.read_facts(); },
            [&](const auto& facts) { return !facts || runs(facts); });
        RETURN_IF_ERROR(now);
        return runs(now)
                   ? Result<>()
                   : Error{Errc::refused, "its replication does not run; see SHOW SLAVE STATUS"};
    }

private:
    /// A replica that was set up from a dump has no GTID position until it has applied something.
    Result<> translate_place(const std::string& source, const model::LogPlace& place)
    {
        auto theirs = mysql::log_in(settings_, source, Deadline::after(statement_limit));
        RETURN_IF_ERROR(theirs);
        const auto rows = theirs->query(
            cat("SELECT BINLOG_GTID_POS(",
                theirs->quoted(place.file),
                ", ",
                place.position,
                ") AS at"));
        RETURN_IF_ERROR(rows);
        const auto position = rows->value(0, "at");
        if (!position) {
            return Error{Errc::refused, cat(source, " has no GTID for ", place.to_text())};
        }
        return connection_.execute(
            cat("SET GLOBAL gtid_slave_pos = ", connection_.quoted(*position)));
    }

    const mysql::Settings& settings_;
    db::Server& server_;
    db::Connection& connection_;
};

} // namespace

Result<ServerSurvey> survey_host(const mysql::Settings& settings, const std::string& host)
{
    auto connection = mysql::log_in(settings, host, Deadline::after(statement_limit));
    RETURN_IF_ERROR(connection);
    const auto version = model::ServerVersion::parse(connection->server_version());
    if (!version) {
        return Error{Errc::unsupported, cat("unknown version ", connection->server_version())};
    }
    SurveyAnswers answers;
    for (const auto& [name, statement] : survey_questions(*version)) {
        auto rows = connection->query(statement);
        RETURN_IF_ERROR(rows);
        answers[name] = *std::move(rows);
    }
    return survey_of(answers);
}

Result<> compare_rivals(const mysql::Settings& settings, const TakeOverPlan& plan)
{
    const auto accounts = mysql::read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    auto reference = control::open_compared_server(settings, plan.primary, accounts->agent);
    RETURN_IF_ERROR(reference);
    std::vector<control::ComparedHost> hosts;
    for (const auto& name : plan.rivals) {
        auto server = control::open_compared_server(settings, name, accounts->agent);
        RETURN_IF_ERROR(server);
        server->is_apart = true;
        hosts.push_back({*std::move(server), {name, true}});
    }
    RETURN_IF_ERROR(
        control::compare_schemas(
            *reference,
            hosts,
            {},
            {.are_all = true},
            {[](const std::string&) {}, [] { return false; }}));
    std::vector<std::string> faults;
    for (const auto& host : hosts) {
        const auto& found = host.found;
        if (!found.differences.empty()) {
            faults.push_back(
                cat(found.host,
                    " differs from ",
                    plan.primary,
                    " in ",
                    found.differences.front().object.to_text()));
        } else if (!found.omissions.empty()) {
            faults.push_back(
                cat(found.host, " could not be compared: ", found.omissions.front().reason));
        }
    }
    if (faults.empty()) {
        return {};
    }
    return Error{
        Errc::refused,
        cat(join(faults, "; "),
            ". Decide which host has the right data, and drop the databases on the others, which "
            "then get a copy; or leave only that host writable (SET GLOBAL read_only), and replace "
            "the others' data later with mmm_clone")};
}

Result<> adapt_server(
    const model::MmmConfig& config,
    const mysql::Settings& settings,
    const std::vector<SurveyedHost>& hosts,
    const SurveyedHost& host,
    const std::string& primary)
{
    auto server = mysql::connect_host(settings, host.name, Deadline::after(statement_limit));
    RETURN_IF_ERROR(server);
    auto connection = mysql::log_in(settings, host.name, Deadline::after(statement_limit));
    RETURN_IF_ERROR(connection);
    const auto set_variables = [&]() -> Result<> {
        for (const auto& statement : statements_for_cluster(
                 *host.server, foreseen_settings(config, host.name, *host.server))) {
            RETURN_IF_ERROR(connection->execute(statement));
        }
        return {};
    };
    const bool is_primary = host.name == primary;
    if (!is_primary) {
        // Pacemaker takes each writable server for the writer.
        RETURN_IF_ERROR((*server)->close_for_writes(settings.kill_grace));
        RETURN_IF_ERROR(db::stop_foreign_events(*connection));
    }
    const auto& facts = host.server->facts;
    const auto* source = source_of(config, hosts, host);
    if (source == nullptr || facts.link->delay_seconds > 0) {
        return set_variables();
    }
    LinkChange link(settings, **server, *connection);
    RETURN_IF_ERROR(link.catch_up(source->name));
    const SignalsPutOff until_replication_runs;
    RETURN_IF_ERROR(
        mysql::stop_replica(**server, mysql::Threads::both, mysql::ServerAt::other_host));
    if (is_primary && facts.uses_gtid) { // its agent makes the ring anew
        RETURN_IF_ERROR((*server)->forget_source());
        return set_variables();
    }
    auto changed = link.point_at(is_primary ? source->name : primary, source->name);
    changed = changed ? set_variables() : std::move(changed);
    // Whatever has failed, replication goes on. Commits will not have to wait for a first replica.
    const bool acknowledges = !is_primary && model::why_no_source(facts).empty();
    RETURN_IF_ERROR((*server)->start_replication(
        acknowledges ? db::Receipt::acknowledged : db::Receipt::silent));
    RETURN_IF_ERROR(changed);
    return link.wait_until_it_runs();
}

} // namespace mmm::config_tool
