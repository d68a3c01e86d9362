// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether clients can write, and whether they could after the loss of the writer.
#include "lib/base/foreign_text.h"
#include "lib/base/format.h"
#include "lib/model/server/outside_source.h"
#include "lib/tools/model/control/cut_over.h"
#include "lib/tools/model/control/left_behind.h"
#include "lib/tools/model/findings/holdbacks.h"
#include "lib/tools/model/findings/rule.h"
#include "lib/tools/model/findings/silent_writer.h"
#include "lib/tools/model/findings/tried_addresses.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// The step that fixes the first of these causes.
NextStep step_for(const Review& at, const std::vector<std::string>& causes)
{
    const auto* found = at.cause(causes);
    return found == nullptr || found->next.empty() ? to_run("crm_mon -1rf") : found->next;
}

std::vector<std::string> causes_of_no_promotion(const Review& at)
{
    std::vector<std::string> names{
        "no_quorum", "not_fenced", "passive", "database_disabled", "setting_missing", "one_copy"};
    if (std::ranges::none_of(at.roles.hosts, &Host::running)) {
        names.emplace_back("fencing_missing");
    }
    for (const auto& host : at.roles.hosts) {
        if (host.mode == HostMode::master && !host.promoted) {
            names.push_back(host.name);
        }
    }
    return names;
}

NextStep way_to_a_replica(const Review& at)
{
    const auto& findings = at.made.findings;
    const auto full = std::ranges::find_if(findings, [&](const Finding& each) {
        return each.code == "disk_space" && each.weight == Weight::warning &&
               each.host != at.roles.writer();
    });
    const auto* found = full != findings.end() ? &*full
                                               : at.cause(
                                                     {"host_offline",
                                                      "host_taken_out",
                                                      "server_down",
                                                      "quarantined",
                                                      "replication_stopped"});
    return found == nullptr || found->next.empty()
               ? advise("bring a replica back ({})", mention("mmm_control checks"))
               : advise("bring {} back ({})", found->host, found->next);
}

void check_one_copy(Review& at, const Host& host)
{
    if (const auto& seen = at.roles.without_replica; seen.alone == host.name) {
        const auto fact = describe_only_copy(host.name);
        at.add({"writer",
                cat(fact, " (since ", at.local_time(seen.alone_since), ")"),
                host.promoted ? advise(
                                    "{}; this warning ends when the replica has caught up",
                                    way_to_a_replica(at))
                              : cat("bring ", host.name, " back")})
            .shown = fact;
    }
}

std::optional<Remark> unfinished_hand_back(const Review& at)
{
    if (host_handing_back(at.view.configuration, at.roles.database).empty()) {
        return std::nullopt;
    }
    return Remark{
        "writer",
        "a hand-back has not finished (the return of the writes from this cluster to its source), "
        "so both may be read-only",
        to_run("mmm_site hand-back")};
}

void check_standby(Review& at)
{
    const auto source = at.roles.standby_of();
    if (source.empty()) {
        return;
    }
    at.inform({"writer", cat("none, as it should be: the cluster is a standby of ", source)})
        .headline = cat("This cluster is a read-only standby of ", source, ".");
    if (const auto found = unfinished_hand_back(at)) {
        at.add(*found);
    } else if (std::ranges::none_of(at.roles.hosts, [](const Host& host) {
                   return host.running && host.why() != HostReason::quarantine;
               })) {
        at.add(
            {"cluster", "no host has usable data to copy to the others", to_run("mmm_site fill")});
    }
}

std::string hosts_being_promoted(const Review& at)
{
    const auto& instances = at.view.status.instances;
    const auto found = std::ranges::find_if(instances, [&](const ResourceInstance& each) {
        return each.id == at.roles.database && each.role == InstanceRole::promoting;
    });
    const bool is_refused = at.cause({"promotion_refused"}) != nullptr;
    return found == instances.end() || is_refused ? "" : join(found->nodes, ", ");
}

Remark why_no_writer(const Review& at)
{
    if (at.lacks_ticket()) {
        return unfinished_hand_back(at).value_or(
            Remark{
                "writer",
                cat("no host is promoted, since the cluster does not have the ticket ",
                    site_ticket(at.roles.database),
                    " (a restart of all nodes loses it), and does not replicate from another site"),
                advise(
                    "wait until the other site is reachable; if that site has not been promoted: "
                    "{}",
                    mention("mmm_site reopen"))});
    }
    for (const auto& each : at.view.status.instances) {
        const bool rises = each.role == InstanceRole::promoting;
        if (each.id == at.roles.database && at.cause({"promotion_refused"}) == nullptr &&
            !each.nodes.empty() && (rises || each.role == InstanceRole::demoting)) {
            const auto* action = rises ? " is being promoted now" : " is being demoted now";
            return {
                "writer",
                cat("no host is promoted; ", join(each.nodes, ", "), action),
                "wait a moment"};
        }
    }
    const auto step = step_for(at, causes_of_no_promotion(at));
    const auto next = next_writer(at.view, at.roles);
    if (next.empty() || at.cause({"database_disabled"}) != nullptr) {
        return {"writer", "no host is promoted, and no host can be promoted", step};
    }
    if (const auto held = find_holdback(at.seen, at.roles.database)) {
        return {"writer", cat("no host is promoted: ", held->cause), held->next};
    }
    return {
        "writer",
        cat("no host is promoted yet; ", next, " can be promoted"),
        at.cause({"not_fenced"}) != nullptr ? step : step_for_unplaced(at.seen, at.roles.database)};
}

void check_has_writer(Review& at)
{
    if (at.may_miss_writer()) {
        at.inform(
            {"writer",
             "unknown: none is in this part of the cluster, but the missing nodes may have one"});
    } else if (at.roles.writer().empty() && at.roles.standby_of().empty()) {
        const auto rising = hosts_being_promoted(at);
        at.add(why_no_writer(at)).headline =
            rising.empty()
                ? "No host is the writer, so clients cannot write."
                : formatted("{} is being promoted. Clients cannot write until then.", rising);
        at.made.failover = Outcome::stops;
    } else if (
        const auto* host = at.roles.find_host(at.roles.writer());
        host != nullptr && has_died_unrecorded(at, *host)) {
        at.add({"writer",
                cat("the server of ",
                    host->name,
                    " is down or cut off, and the cluster has not yet acted"),
                at.cause({"not_fenced"}) != nullptr
                    ? step_for(at, {"not_fenced"})
                    : "wait a few seconds; if nothing happens, check crm_mon -1rf"})
            .headline = formatted("{} is not responding.", host->name);
    }
}

void check_second_writer(Review& at, const Host& host)
{
    const auto* server = at.seen.server(host.name);
    if (const auto first = at.roles.writer(); host.promoted && host.name != first) {
        at.add({"writer",
                cat(first,
                    " and ",
                    host.name,
                    " are both promoted, but only one host may be the writer"),
                "check pcs status at once; if both servers have read_only=OFF, stop the "
                "applications until only one has"})
            .headline = "More than one host is promoted.";
    } else if (!host.promoted && server != nullptr && server->facts && !server->facts->read_only) {
        at.add({host.name,
                "the server is writable, but the host is not the writer",
                cat("wait if a switchover is running; otherwise on ",
                    host.name,
                    ": SET GLOBAL read_only=ON")})
            .headline = at.writer_but(cat(host.name, " is writable too"));
    }
}

void check_writer_present(Review& at, const Host& host)
{
    if (host.promoted && !host.reachable && !at.may_miss_writer()) {
        at.add({"writer",
                formatted("the writer {} is lost, and its server may still be writable", host.name),
                step_for(at, {"not_fenced"})})
            .headline = formatted("{} has dropped out of the cluster.", host.name);
    }
}

/// Follows way_to_a_replica().
NextStep way_without_a_replica(const Review& at, const Host& writer)
{
    auto ask_log =
        cat("; the log of ",
            writer.name,
            " says why the writer does not yet continue without a replica");
    if (at.roles.without_replica.continues()) {
        return ask_log;
    }
    // In maintenance Pacemaker does not tell the agent of a new parameter.
    std::vector<std::string> commands;
    if (at.roles.without_replica.waits()) {
        commands.push_back(cat("pcs resource update ", at.roles.database, " durability=available"));
    }
    if (at.view.status.maintenance_mode) {
        commands.emplace_back("pcs property set maintenance-mode=false");
    } else if (writer.maintenance) {
        commands.push_back(cat("pcs node unmaintenance ", writer.name));
    }
    return commands.empty() ? ask_log
                            : cat(", or allow commits without a replica: ", join(commands, " && "));
}

NextStep way_to_commit(const Review& at, const Host& host, CommitWait::Cause cause)
{
    if (cause == CommitWait::Cause::lock) {
        return cat(
            "end the backup or the session that holds the lock on ",
            host.name,
            " (SHOW PROCESSLIST, KILL)");
    }
    if (host.commit_wait && !host.commit_wait->suspect.empty()) {
        return cat("look at that session on ", host.name, ", and end it (SHOW PROCESSLIST, KILL)");
    }
    if (cause == CommitWait::Cause::unknown) {
        return cat("check the disks and SHOW PROCESSLIST on ", host.name);
    }
    if (cause == CommitWait::Cause::large_commit) {
        return advise(
            "wait for that transaction, and split such work in future; if it does not end: {}",
            mention("mmm_control checks"));
    }
    const bool has_receiver = std::ranges::any_of(at.seen.servers, [&](const HostFacts& each) {
        return each.name != host.name && each.facts && each.facts->link &&
               each.facts->link->receiver == Receiver::running;
    });
    if (cause == CommitWait::Cause::silent_replica && has_receiver) {
        return advise(
            "wait if a large transaction is being sent; otherwise check the replicas' disks and "
            "the network to them ({})",
            mention("mmm_control checks"));
    }
    return advise("{}{}", way_to_a_replica(at), way_without_a_replica(at, host));
}

/// The agent takes some seconds to see commits wait. A replica that is about to connect is no
/// reason for an alarm.
bool has_nobody_to_acknowledge(const Review& at, const Host& writer)
{
    const auto* server = at.seen.server(writer.name);
    if (!writer.promoted || !at.roles.without_replica.waits() || server == nullptr ||
        !server->facts || server->facts->read_only) {
        return false;
    }
    const auto may_connect = [](const Host& each) {
        return !each.promoted && each.running && each.reachable && each.bystander.empty() &&
               each.state != HostState::admin_offline && each.state != HostState::hard_offline &&
               each.state != HostState::replication_fail && each.why() != HostReason::quarantine;
    };
    const auto& semi_sync = server->facts->semi_sync;
    return semi_sync.source_active && semi_sync.replicas == 0 &&
           std::ranges::none_of(at.roles.hosts, may_connect);
}

void check_commits(Review& at, const Host& host)
{
    const auto& wait = host.commit_wait;
    if (!wait) {
        if (has_nobody_to_acknowledge(at, host)) {
            at.add({"writer",
                    formatted(
                        "{} cannot commit, because no semi-sync replica is left to acknowledge",
                        host.name),
                    way_to_commit(at, host, CommitWait::Cause::no_replica),
                    {"no_quorum"}})
                .headline = at.writer_but("its commits are blocked");
        }
        return;
    }
    const auto reason = make_reason(HostReason::stuck_commits, describe(*wait)).text;
    auto& found = at.add(
        {"writer",
         cat(host.name, ": ", reason, "; they have waited since ", at.local_time(wait->since)),
         way_to_commit(at, host, wait->cause)});
    found.headline = at.writer_but("its commits are blocked");
    found.shown = cat("host ", host.name, ": ", reason);
}

void check_writable(Review& at, const Host& host)
{
    const auto* server = at.seen.server(host.name);
    if (host.promoted && server != nullptr && server->facts && server->facts->read_only) {
        at.add(unfinished_hand_back(at).value_or(
                   Remark{
                       host.name,
                       "the host is the writer, but its server is read-only",
                       "wait if a switchover is running; otherwise: crm_mon -1rf",
                       {"no_quorum"}}))
            .headline = at.writer_but("its server is read-only");
    } else if (host.promoted && server != nullptr && server->facts && server->facts->offline_mode) {
        at.add({host.name,
                "offline_mode is ON, so the server admits only administrators",
                formatted("on {}: SET GLOBAL offline_mode=OFF", host.name),
                {"writer_unreachable", "writes_failing"}})
            .headline = at.writer_but("its server refuses the applications");
    }
}

/// Why a resource of the writer's role is not on the writer, from its colon on, and what to do.
Advice why_misplaced(const Review& at, const std::string& resource, const Host& writer)
{
    if (auto failed = at.why_failed(resource); !failed.empty()) {
        return {
            std::move(failed),
            advise("fix the cause, then {}", to_run("pcs resource cleanup {}", resource))};
    }
    if (const auto held = find_holdback(at.seen, resource, writer.name)) {
        return {cat(": ", held->cause), held->next};
    }
    return {
        "",
        at.cause({"passive"}) != nullptr ? step_for(at, {"passive"})
                                         : step_for_unplaced(at.seen, resource)};
}

void check_writers_addresses(Review& at, const Host& host)
{
    for (const auto& role : at.roles.roles) {
        for (const auto& each : role.addresses) {
            if (!host.promoted || at.may_miss_writer() || !role.follows_promoted ||
                each.hosts == std::vector{host.name}) {
                continue;
            }
            const auto& resource = each.is_resource ? each.address : role.name;
            const auto what = each.is_resource
                                  ? cat("its resource ", resource, " runs on ")
                                  : cat("the address of the role ", resource, " is on ");
            const auto where = each.hosts.empty() ? "no host" : join(each.hosts, ", ");
            const auto [why, step] = why_misplaced(at, resource, host);
            at.add({"writer",
                    cat(host.name, " is promoted, and ", what, where, why),
                    step,
                    {"writer_lost"}})
                .headline = at.writer_but(
                contains(each.hosts, host.name) ? cat("shares ", each.address)
                                                : cat("does not have ", each.address));
            if (!each.is_resource) {
                break; // one resource has all addresses of the role
            }
        }
    }
    if (host.promoted && at.cause({"writer_address"}) == nullptr) {
        add_troubles_of_writers_address(at, host);
    }
}

void check_writers_report(Review& at, const Host& host)
{
    if (!host.promoted || at.may_miss_writer() ||
        at.cause({"writer_lost", "writer_address"}) != nullptr) {
        return;
    }
    const auto role = std::ranges::find_if(at.roles.roles, &ClusterRole::follows_promoted);
    at.inform({"writer",
               role == at.roles.roles.end()
                   ? cat(host.name, " is promoted; no writer role is tied to the promoted database")
                   : formatted("{} is the writer", host.name)})
        .headline = cat(host.name, " is the writer.");
    if (!host.reason.empty() && host.state == HostState::online && !host.kept_out &&
        at.cause({"commits_wait"}) == nullptr) {
        at.add(
            {"writer",
             cat(host.name, ": ", host.reason),
             to_run("mmm_control checks {}", host.name)});
    }
}

std::string
failover_headline(const Review& at, const std::string& to, const std::optional<TimeAway>& away)
{
    if (is_writer_silent(at)) {
        return away ? formatted("Automatic failover to {} takes {}.", to, away->in_brief())
                    : formatted("Automatic failover to {} is under way.", to);
    }
    const auto* writer = at.seen.server(at.roles.writer());
    if (away && writer != nullptr && !writer->facts && !writer->denied) {
        return formatted(
            "If it has failed, automatic failover to {} takes {}.", to, away->in_brief());
    }
    return away ? formatted(
                      "A failover to {} would work now. It would take {}.", to, away->in_brief())
                : formatted("A failover to {} would work now.", to);
}

/// The scheduler takes it for granted that a promotion succeeds, and does not know what the hosts
/// report. So a failover is promised only if the forecast and the reports agree.
void check_failover(Review& at)
{
    const auto writer = at.roles.writer();
    if (writer.empty() || at.may_miss_writer()) {
        return;
    }
    const auto& forecast = at.seen.writer_loss;
    const auto next = next_writer(at.view, at.roles);
    auto& made = at.made;
    made.failover = forecast ? forecast->outcome : Outcome::unknown;
    made.failover_to = forecast && forecast->is_scheduled ? forecast->writer : next;
    const auto* host = at.roles.find_host(made.failover_to);
    if (host == nullptr) {
        made.failover = Outcome::stops;
    } else if (next.empty() || !judge_prospect(at.view, at.roles, *host, at.local_time).possible) {
        made.failover = std::max(made.failover, Outcome::unknown);
    } else if (made.failover != Outcome::stops) {
        const auto score =
            cat("score ", *host->promotion_score, ", ", meaning_of_score(*host->promotion_score));
        auto& found = at.add(
            {"writer", cat(host->name, " would be promoted if ", writer, " were lost: ", score)});
        const auto away = forecast ? forecast->away : std::nullopt;
        if (away) {
            made.failover_time = away->about;
        }
        if (made.failover == Outcome::survives) {
            found.headline = failover_headline(at, host->name, away);
        }
    }
}

/// Only what lasts counts: the cluster's own delays, and a backlog that keeps growing.
void check_failover_time(Review& at)
{
    constexpr std::int64_t usual_limit = 30; // of the parameter
    const auto& forecast = at.seen.writer_loss;
    const auto given =
        parse_number<std::int64_t>(value_of(at.roles.definition.parameters, "max_failover_time"));
    const std::chrono::seconds limit(given.value_or(usual_limit));
    if (!forecast || !forecast->away || limit.count() <= 0) {
        return;
    }
    const auto& away = *forecast->away;
    const auto told = at.seen.times.backlogs.find(forecast->writer);
    const auto report = told == at.seen.times.backlogs.end() ? BacklogReport() : told->second;
    const auto delays = away.about - away.backlog;
    const auto fact = cat(
        "would take ", away.in_brief(), ", more than max_failover_time (", limit.count(), " s): ");
    if (report.lasting_seconds > 0 &&
        delays + std::chrono::seconds(report.lasting_seconds) > limit) {
        at.add({"failover",
                cat(fact,
                    forecast->writer,
                    " applies transactions more slowly than ",
                    forecast->writer_before,
                    " commits them",
                    report.cause.empty() ? "" : "; ",
                    report.cause),
                NextStep::reported(report.next)})
            .host = forecast->writer;
    } else if (given && delays > limit) {
        at.add(
            {"failover",
             cat(fact, join(away.parts, ", ")),
             "shorten the longest of these delays, or raise max_failover_time"});
    }
}

void add_objections(Review& at, Outcome outcome, const std::string& headline)
{
    const auto writer = at.roles.writer();
    if (writer.empty() || at.may_miss_writer() || at.made.failover != outcome) {
        return;
    }
    const auto forecast = at.seen.writer_loss.value_or(LossForecast());
    auto causes = causes_of_no_promotion(at);
    for (const auto& each : forecast.objections) {
        // That Pacemaker would promote nobody is said once, below.
        if (at.made.failover_to.empty() && contains(causes, each.subject) &&
            at.cause(causes) != nullptr) {
            continue;
        }
        const auto risks = outcome == Outcome::loses && forecast.at_risk
                               ? cat(": ", join(*forecast.at_risk, "; "))
                               : "";
        const auto subject = each.subject == "cluster" ? "" : cat(each.subject, ": ");
        auto because = each.because;
        because.insert(because.end(), {"writer_unreachable", "writer_address"});
        auto& found = at.add({"failover", cat(subject, each.cause, risks), each.next, because});
        found.headline = headline;
        if (forecast.proof == ProofForecast::refused && each.subject == forecast.writer &&
            !found.is_consequence) {
            found.cause += printable(cat(": ", join(forecast.proof_reasons, "; ")));
        }
    }
    if (at.cause({std::string(at.rule->code)}, Weight::unknown) == nullptr) {
        causes.emplace_back("servers_not_queried");
        const auto* start =
            outcome == Outcome::stops ? "no other host" : "it is not known whether another host";
        at.add({"writer",
                cat(start, " could take over if ", writer, " were lost"),
                to_run("mmm_control plan lose {}", writer),
                causes})
            .headline = headline;
    }
}

void check_failover_stops(Review& at)
{
    add_objections(
        at, Outcome::stops, cat("If ", at.roles.writer(), " failed now, writes would stop."));
}

void check_failover_loses(Review& at)
{
    add_objections(
        at,
        Outcome::loses,
        cat("A failover to ", at.made.failover_to, " could lose committed transactions."));
}

void check_failover_known(Review& at)
{
    add_objections(at, Outcome::unknown, "Whether a failover would work is unknown.");
}

void check_followers(Review& at, const Host& host)
{
    const auto* writer = at.roles.find_host(at.roles.writer());
    const auto followers = sort_followers(series_of_hosts(at.roles), host.name);
    const bool is_next =
        writer != nullptr && host.name == at.made.failover_to && host.series != writer->series;
    if ((host.promoted || is_next) && !followers.left_behind.empty()) {
        at.add(
            {"writer",
             cat(list_with_versions({followers.writer}),
                 is_next ? ", the failover candidate," : "",
                 " is not a supported replication source for ",
                 list_with_versions(followers.left_behind),
                 followers.mixes_products() ? ": replication between MySQL and MariaDB"
                                            : ": replication to an older version",
                 " may stop at any transaction"),
             advise(
                 "to install the same version, {}",
                 to_run("mmm_control restart --pause {}", followers.left_behind.front().name))});
    }
}

/// What the configuration says of a role's place is not mentioned.
void check_preferences(Review& at)
{
    for (const auto& each : at.view.configuration.locations) {
        if (!at.roles.definition.is_named(each.resource) || !each.preferred ||
            each.id.starts_with(preference_id(""))) {
            continue;
        }
        const auto fact =
            cat("the constraint ",
                each.id,
                " prefers ",
                each.node.empty() ? "some hosts" : each.node,
                each.limited ? " for a limited time" : "");
        if (each.id.starts_with("cli-prefer-") && each.limited) {
            at.inform({"writer", cat(fact, "; it comes from a move, and expires automatically")});
        } else if (each.id.starts_with("cli-prefer-")) {
            at.add(
                {"writer",
                 cat(fact, "; it comes from a move that was not cleaned up"),
                 to_run("pcs resource clear {}", each.resource)});
        } else if (!each.any_role) {
            at.inform(
                {"writer",
                 fact,
                 cat("if you do not want this preference: pcs constraint delete ", each.id)});
        }
    }
}

} // namespace

std::vector<Rule> writer_rules()
{
    using enum Weight;
    return {
        {"one_copy", warning, check_one_copy, "The last primary has commits that no replica has"},
        {"standby_unusable",
         warning,
         check_standby,
         "A standby has no data, or a hand-back stalls"},
        {"no_writer", critical, check_has_writer, "No host is promoted, or its server is down"},
        {"second_writer", critical, check_second_writer, "A second server is promoted or writable"},
        {"writer_lost",
         critical,
         check_writer_present,
         "The primary has dropped out of the cluster"},
        {"commits_wait",
         critical,
         check_commits,
         "Commits wait for a replica, a lock, a large transaction or the disk, or hang in the "
         "server"},
        {"writer_read_only", critical, check_writable, "The primary's server refuses writes"},
        {"writer_address",
         critical,
         check_writers_addresses,
         "The writer VIP is misplaced, is on two machines, or serves no new client"},
        {"writer_trouble", warning, check_writers_report, "The primary reports another problem"},
        {"failover", note, check_failover},
        {"failover_stops",
         warning,
         check_failover_stops,
         "Writes would not go on without the primary"},
        {"failover_loses", warning, check_failover_loses, "A failover could lose committed writes"},
        {"failover_slow",
         warning,
         check_failover_time,
         "A failover would take longer than `max_failover_time`"},
        {"failover_unknown",
         unknown,
         check_failover_known,
         "A failover's result cannot be foreseen"},
        {"replica_too_old",
         advice,
         check_followers,
         "A host cannot follow this or the next primary"},
        {"move_not_cleared", advice, check_preferences, "A move has left its constraint behind"},
    };
}

} // namespace mmm::model
