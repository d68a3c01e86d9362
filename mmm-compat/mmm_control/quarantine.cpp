// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/quarantine.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/json.h"
#include "lib/base/surroundings.h"
#include "lib/config/history_file.h"
#include "lib/model/following/lost_by_writer.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/model/control/quarantine_end.h"
#include "mmm-compat/mmm_control/login_file.h"
#include "mmm-compat/mmm_control/stranded_log.h"
#include "mmm-compat/mmm_control/table_queries.h"
#include "mmm-compat/mmm_control/watch.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <utility>

namespace mmm::control {

namespace {

constexpr std::chrono::seconds row_answer_limit{60};

/// As the server's own client logs in.
Result<db::Account> usual_account()
{
    const auto path = cat(environment_value("HOME", "/root"), "/.my.cnf");
    std::error_code ignored;
    return std::filesystem::exists(path, ignored) ? account_in(path) : db::Account{"root", ""};
}

Result<db::Connection>
row_connection(const db::Endpoint& endpoint, const Result<db::Account>& account)
{
    auto connection =
        account ? db::Connection::open(endpoint, *account, Deadline::after(row_answer_limit))
                : account.error();
    const auto prepared = connection ? prepare_row_session(*connection) : Result<>();
    RETURN_IF_ERROR(prepared);
    return connection;
}

Result<> read_own_tables(const mysql::Settings& settings, model::StrandedReview& review)
{
    db::Endpoint endpoint;
    endpoint.socket = settings.socket;
    auto connection = row_connection(endpoint, usual_account());
    if (!connection) {
        return std::move(connection)
            .error()
            .during(
                "could not connect to the server as root (if root has a password, put it into "
                "/root/.my.cnf)");
    }
    for (const auto& transaction : review.transactions) {
        for (const auto& change : transaction.changes.rows) {
            if (review.tables.contains(change.table)) {
                continue;
            }
            const auto table = describe_table(*connection, change.table);
            if (!table && table.error().code != Errc::access_denied) {
                return table.error();
            }
            review.tables[change.table] = table.value_or({}); // one that is gone fits no row
        }
    }
    return {};
}

void compare_with_writer(
    const db::Endpoint& writer, const Command& command, model::StrandedReview& review)
{
    const auto& login = command.login;
    auto connection = row_connection(writer, login.empty() ? usual_account() : account_in(login));
    if (!connection) {
        review.gaps.push_back(
            cat("could not read the writer's rows (use --login FILE with an account that has "
                "SELECT on the writer): ",
                connection.error().message));
    }
    const model::WritersRows rows{
        .describe = [&](const model::TableName& table) -> Result<model::TableDefinition> {
            if (!connection) {
                return Error{connection.error().code, "the writer's rows were not read"};
            }
            auto described = describe_table(*connection, table);
            return described ? std::move(described)
                             : std::move(described).error().during("on the writer");
        },
        .has =
            [&](const model::TableName& table, const std::string& condition) {
                return has_row(*connection, table, condition);
            }};
    review.verdicts = model::judge_stranded(
        review.transactions,
        review.tables,
        rows,
        command.with_kept ? model::KeptTransactions::judged : model::KeptTransactions::listed);
}

Result<model::StrandedReview>
review_host(const copies::ThisHost& host, const Command& command, const Limits& limits)
{
    const auto promoted = std::ranges::find_if(host.roles.hosts, &model::Host::promoted);
    const auto writer =
        promoted == host.roles.hosts.end() ? host.roles.standby_of() : promoted->name;
    if (writer.empty()) {
        return Error{Errc::refused, "there is no writer to compare with. Next: mmm_control why"};
    }
    const auto settings = mysql::configured_settings(host.roles.definition);
    const auto seen =
        mysql::observe_hosts(settings, {host.name, writer}, Deadline::after(limits.servers));
    for (const auto& each : seen) {
        if (!each.facts) {
            return Error{Errc::unreachable, cat(each.name, " does not answer: ", each.error)};
        }
    }
    const auto& own = *seen.front().facts;
    const auto term = model::WriterRecord::parse(host.view.configuration.permanent(
        writer, model::attribute_name("writer", host.roles.database)));
    const auto of_writer =
        model::before_lost_numbers(own, term ? std::optional(*term) : std::nullopt)
            .value_or(seen.back().facts->executed);
    if (!own.uses_gtid) {
        return Error{
            Errc::unsupported, "its transactions have no GTIDs. Next: mysqlbinlog --verbose"};
    }
    model::StrandedReview review{host.name, writer};
    review.shows_passwords = command.shows_passwords;
    auto log = copies::read_own_binary_log(host.server);
    RETURN_IF_ERROR(log);
    if (host.roles.find_host(host.name)->state == model::HostState::online) {
        log->files.clear(); // it has nothing but what the writer has, or is just getting
    }
    auto read = read_stranded(*log, of_writer, review);
    RETURN_IF_ERROR(read);
    read = read_own_tables(settings, review);
    RETURN_IF_ERROR(read);
    if (const auto received = own.unapplied().beyond(of_writer);
        !received.empty() && !log->files.empty()) {
        review.gaps.push_back(
            cat("the relay log of ",
                host.name,
                " has the unapplied transactions ",
                received,
                ", which are not listed. mysqlbinlog --verbose shows them; mmm_clone would delete "
                "them"));
    }
    if (const auto lost = own.link ? model::lost_by_source(*own.link) : "";
        !lost.empty() && own.executed.of_writers().within(of_writer)) {
        review.gaps.push_back(
            cat("the writer has lost ",
                lost,
                " and perhaps earlier transactions, which are not listed. mysqlbinlog --verbose "
                "shows them; mmm_clone would delete them"));
    }
    if (const auto& crash = host.roles.find_host(host.name)->crash) {
        review.gaps.push_back(
            cat(model::describe_crash(*crash),
                "; such differences are not in the binary log. \"mmm_control compare ",
                host.name,
                "\" finds them"));
    }
    auto endpoint = mysql::endpoint_at(settings, seen.back().address);
    endpoint.port = mysql::port_of(settings, writer);
    compare_with_writer(endpoint, command, review);
    return review;
}

Reply list_quarantine(const copies::ThisHost& host, const Command& command, const Limits& limits)
{
    const auto review = review_host(host, command, limits);
    if (!review) {
        return Refused{
            cat("ERROR: Can't list the transactions of '",
                host.name,
                "': ",
                review.error().message,
                ".")};
    }
    const auto as_text = command.sql ? model::stranded_sql : model::stranded_listing;
    return Reply{
        .output =
            command.json ? model::stranded_json(*review) : as_text(*review, local_time_and_zone),
        .is_bad_news = !review->gaps.empty()};
}

bool has_rolled_back(const std::string& database, const std::string& host)
{
    return std::ranges::any_of(
        config::HistoryFile(database).read().value_or({}), [&](const model::HistoryEntry& entry) {
            const auto* loss = std::get_if<model::LossEntry>(&entry);
            return loss != nullptr && loss->host == host && !loss->archive.empty();
        });
}

/// Under the agent's lock, so that no comparison with a new writer comes in between.
Result<> lift(
    const CommandLine& line,
    const copies::ThisHost& host,
    ControlCluster& cluster,
    const Limits& limits)
{
    const auto& database = host.roles.database;
    const auto lock = mysql::lock_replication(database, Deadline::after(limits.read));
    RETURN_IF_ERROR(lock);
    const auto look = look_at_cluster(cluster, line.cluster, limits);
    RETURN_IF_ERROR(look);
    if (auto obstacle = model::obstacle_to_ending_quarantine(
            look->cluster.status, look->roles, *host.roles.find_host(host.name))) {
        return Error{Errc::refused, std::move(*obstacle)};
    }
    cluster.log(cat("quarantine of ", host.name, " ended by ", to_text(cluster.requester())));
    return mysql::set_quarantine(database, std::nullopt);
}

Reply end_quarantine(
    const CommandLine& line,
    const copies::ThisHost& host,
    ControlCluster& cluster,
    const Limits& limits)
{
    if (const auto lifted = lift(line, host, cluster, limits); !lifted) {
        return Refused{cat(
            "ERROR: Can't end the quarantine of '", host.name, "': ", lifted.error().message, ".")};
    }
    const auto missing = watch(cluster, limits, [&]() -> std::string {
        const auto look = look_at_cluster(cluster, line.cluster, limits);
        const auto* now = look ? look->roles.find_host(host.name) : nullptr;
        if (now == nullptr) {
            return "the host's state is unknown";
        }
        return now->running && now->why() == model::HostReason::quarantine ? now->reason : "";
    });
    if (!missing.empty()) {
        return Refused{
            cat("ERROR: The quarantine of '",
                host.name,
                "' was ended, but the cluster still says: ",
                missing,
                ". Next: mmm_control why."),
            exit_status(cluster)};
    }
    return Reply{
        line.command->json
            ? Json::object({{"host", host.name}, {"quarantined", false}}).compact()
            : cat("OK: The quarantine of '",
                  host.name,
                  "' has ended. mmm_control why shows whether the host becomes the writer.")};
}

} // namespace

Reply quarantine(const CommandLine& line, ControlCluster& cluster, const Limits& limits)
{
    const auto& name = line.command->arguments.front();
    const auto look = look_at_cluster(cluster, line.cluster, limits);
    if (!look) {
        return blind_reply(look.error());
    }
    if (look->roles.find_host(name) == nullptr) {
        return Refused{cat("ERROR: Unknown host name '", name, "'!")};
    }
    const auto host = copies::read_this_host(look->roles.database, Deadline::after(limits.read));
    if (const auto* named = look->roles.find_host(name);
        host && host->name != name && named->state == model::HostState::online &&
        !has_rolled_back(look->roles.database, name)) {
        return Refused{cat("ERROR: Host '", name, "' is not quarantined.")};
    }
    if (!host || host->name != name) {
        return Refused{
            cat("ERROR: Run this as root on '",
                name,
                "': ",
                host ? "the command reads that host's binary log and the agent's state files"
                     : host.error().message,
                ".")};
    }
    const auto& database = host->roles.database;
    const auto notes = mysql::read_host_notes(database);
    if (!notes) {
        return Refused{cat("ERROR: ", notes.error().message)};
    }
    const bool ends = line.command->verb == Verb::end_quarantine;
    if (!notes->quarantine && !mysql::read_agent_state(database).role.quarantine &&
        (ends || !has_rolled_back(database, name))) {
        if (!ends) {
            return Refused{cat("ERROR: Host '", name, "' is not quarantined.")};
        }
        return Reply{
            line.command->json ? Json::object({{"host", name}, {"quarantined", false}}).compact()
                               : cat("OK: Host '", name, "' is not quarantined.")};
    }
    return ends ? end_quarantine(line, *host, cluster, limits)
                : list_quarantine(*host, *line.command, limits);
}

} // namespace mmm::control
