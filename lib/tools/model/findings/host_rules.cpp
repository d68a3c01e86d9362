// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What is wrong with a host. A rule that finds an earlier problem of the host stays silent if that
// problem explains its own.
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/following/repair.h"
#include "lib/model/following/stopped_replicas.h"
#include "lib/model/host/host_checks.h"
#include "lib/model/server/error_causes.h"
#include "lib/model/server/server_version.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/control/running_transfers.h"
#include "lib/tools/model/findings/holdbacks.h"
#include "lib/tools/model/findings/rule.h"
#include "lib/tools/model/findings/silent_writer.h"

#include <algorithm>
#include <iterator>

namespace mmm::model {

namespace {

/// A transfer explains everything else that is wrong with its host.
bool is_in_transfer(const Review& at, const Host& host)
{
    return contains(hosts_in_transfer(at.view.status), host.name);
}

bool is_unexplained(const Review& at, const Host& host)
{
    return !is_in_transfer(at, host) && at.cause({host.name}) == nullptr;
}

/// For Remark::because: a full disk explains why the host's server or its replication has stopped.
std::vector<std::string> causes_on_disk(const Review& at, const Host& host)
{
    return std::ranges::contains(at.seen.disks_of(host), DiskRoom::full, &DiskSpace::room)
               ? std::vector{host.name}
               : std::vector<std::string>();
}

std::string state_with_reason(const Host& host)
{
    const auto reason = host.reason.empty() ? "" : formatted(" ({})", host.reason);
    if (host.state == HostState::replication_fail) {
        return formatted("replication has stopped{}", reason);
    }
    return host.state == HostState::replication_delay
               ? formatted("replication is lagging{}", reason)
               : formatted("its state is {}{}", to_text(host.state), reason);
}

/// Empty unless this is the first thing that keeps the host from becoming the writer.
std::optional<Remark> obstacle_of(const Review& at, const Host& host, Obstacle wanted)
{
    const auto prospect = judge_prospect(at.view, at.roles, host, at.local_time);
    if (prospect.obstacle != wanted || host.promoted || is_in_transfer(at, host)) {
        return std::nullopt;
    }
    return Remark{host.name, prospect.cause, prospect.next};
}

/// For an obstacle that is a problem whatever else is wrong.
template<Obstacle Wanted>
void always(Review& at, const Host& host)
{
    if (const auto found = obstacle_of(at, host, Wanted)) {
        at.add(*found).is_ordered = Wanted == Obstacle::taken_out;
    }
}

/// A standby promotes nobody, so it has none of these.
template<Obstacle Wanted>
void otherwise(Review& at, const Host& host)
{
    if (is_unexplained(at, host) && !at.lacks_ticket()) {
        always<Wanted>(at, host);
    }
}

/// Null unless the host's server has answered.
const ServerFacts* facts_from(const Review& at, std::string_view host)
{
    const auto* server = at.seen.server(host);
    return server != nullptr && server->facts ? &*server->facts : nullptr;
}

bool is_stopped_at_definition(const Review& at, std::string_view host)
{
    const auto* facts = facts_from(at, host);
    return facts != nullptr && has_stopped_at_definition(*facts);
}

/// Accounts and tables are often made on all hosts alike, so only rows speak against the writer.
std::vector<std::string> suspecting_replicas(const Review& at)
{
    auto servers = at.seen.servers;
    for (auto& each : servers) { // why such a host differs is known
        const auto* host = at.roles.find_host(each.name);
        each.quarantined =
            each.quarantined || (host != nullptr && host->why() == HostReason::quarantine);
    }
    const auto names = replicas_against_writer(servers, at.roles.writer());
    const auto is_at_definition = [&](const auto& name) {
        return is_stopped_at_definition(at, name);
    };
    return std::ranges::any_of(names, is_at_definition) ? std::vector<std::string>() : names;
}

void check_writers_data(Review& at)
{
    if (const auto replicas = suspecting_replicas(at); !replicas.empty()) {
        auto& found = at.add(
            {"writer",
             cat(describe_suspicion(replicas, at.roles.writer()),
                 " (",
                 replication_trouble(*facts_from(at, replicas.front())),
                 ")"),
             advise(
                 "do not rebuild any host; {} lists the rows that differ",
                 to_run("mmm_control compare {}", join(replicas, " ")))});
        found.host = at.roles.writer();
        found.headline = at.writer_but("its data differs from that of all its replicas");
    }
}

void check_copying(Review& at, const Host& host)
{
    if (is_in_transfer(at, host)) {
        const auto told = explain_transfer(at.view.status, *at.view.status.find_node(host.name));
        if (told.next.empty()) {
            at.inform(told);
        } else {
            auto& found = at.add(told);
            found.shown = cat(host.name, " ", told.cause);
            found.is_ordered =
                is_transfer_running(at.view.status, *at.view.status.find_node(host.name));
        }
    }
}

RebuildReport rebuild_report_of(const Review& at, const Host& host)
{
    return RebuildReport::parse(
        at.view.status.attribute(host.name, attribute_name("rebuild", at.roles.database)));
}

void check_automatic_rebuild(Review& at, const Host& host)
{
    if (const auto report = rebuild_report_of(at, host);
        !report.cause.empty() && report.obstacle.empty() && is_in_transfer(at, host)) {
        at.add(
            {host.name,
             cat("the cluster gives it new data, because ", report.cause),
             "find out why; the rebuild needs no help"});
    }
}

void check_restart(Review& at, const Host& host)
{
    if (const auto mark = restart_mark_of(at.view, at.roles, host.name);
        mark && mark->phase == RestartMark::Phase::failed) {
        at.add(
            {host.name,
             "its restart failed",
             advise("fix the cause, then {}", to_run("mmm_control restart {}", host.name))});
    } else if (is_half_way(mark)) {
        at.add(
            {host.name,
             "its restart has not finished",
             advise(
                 "if the restart command is no longer running, repeat it, or run {}",
                 to_run("mmm_control restart {}", host.name))});
    }
}

void check_membership(Review& at, const Host& host)
{
    if (auto found = obstacle_of(at, host, Obstacle::absent)) {
        if (const auto* node = at.view.status.find_node(host.name);
            !at.view.status.quorate && !node->pending) {
            *found = {
                host.name, "not visible from this host, but may be running", "", {"no_quorum"}};
        } else if (node->unclean) {
            found->because = {"not_fenced"};
        }
        at.add(*found);
    }
}

void check_maintenance(Review& at, const Host& host)
{
    if (host.maintenance && !at.view.status.maintenance_mode) {
        at.add({host.name,
                "node is in maintenance, so the cluster does not manage it",
                to_run("pcs node unmaintenance {}", host.name)})
            .shown = cat("host ", host.name, " is in maintenance");
        at.made.findings.back().is_ordered = true;
    }
}

void check_running(Review& at, const Host& host)
{
    if (auto found = obstacle_of(at, host, Obstacle::stopped)) {
        if (!starts_databases(at.view, at.roles)) {
            found->because = {"no_quorum", "fencing_missing", "database_disabled"};
        }
        found->because.emplace_back("setting_missing");
        std::ranges::copy(causes_on_disk(at, host), std::back_inserter(found->because));
        if (const auto held = find_holdback(at.seen, at.roles.database);
            held && at.why_failed(at.roles.database, host.name).empty() &&
            starts_databases(at.view, at.roles) && !at.lacks_ticket()) {
            *found = {host.name, cat(found->cause, ": ", held->cause), held->next, {"server_down"}};
        }
        at.add(*found);
    }
}

void check_agents_login(Review& at, const Host& host)
{
    if (host.kept_out) {
        const auto* effect = "the agent cannot make the server read-only for a switchover";
        auto& found = at.add(
            {host.name, cat(host.reason, host.promoted ? cat("; ", effect) : ""), way_in(host)});
        found.shown = cat("host ", host.name, " ", host.reason);
        found.error = {
            host.name,
            host.error(),
            {host.name},
            host.promoted ? effect : "the agent cannot look after its server"};
    }
}

void check_quarantine(Review& at, const Host& host)
{
    if (host.why() == HostReason::quarantine && !is_in_transfer(at, host)) {
        at.add(
            {host.name,
             cat("quarantined: ", host.reason),
             way_out_of_quarantine(host),
             {"writer_suspect"}});
    }
}

std::optional<std::string> shared_identity(const Review& at, const Host& host)
{
    for (const auto& other : at.seen.servers) {
        if (facts_from(at, host.name) != nullptr && other.facts && other.name != host.name) {
            if (auto same = same_identity({at.seen.server(host.name), &other})) {
                return same;
            }
        }
    }
    return std::nullopt;
}

std::string way_during_retry(const Host& host)
{
    return formatted(
        "wait for the agent's retry; if the error returns, check SHOW PROCESSLIST on {}",
        host.name);
}

/// New data is advised only where the error, or another replica, shows that this host's data is of
/// no use. Skipping a transaction is never advised.
NextStep way_to_replicate(const Review& at, const Host& host)
{
    const auto version =
        at.view.status.attribute(host.name, attribute_name("version", at.roles.database));
    const auto* word = version_has(version, Capability::replica_statements) ? "REPLICA" : "SLAVE";
    const auto look = cat("SHOW ", word, " STATUS on ", host.name);
    // A start can drop the relay log, which may be the only copy while the writer is down.
    const auto* writer = facts_from(at, at.roles.writer());
    if (writer == nullptr) {
        return cat(look, " names the cause");
    }
    const auto* own = facts_from(at, host.name);
    if (auto same = shared_identity(at, host)) {
        return *std::move(same);
    }
    const auto found = own != nullptr ? diagnose(*own) : Diagnosis();
    if (found.repair == Repair::apply_again || found.repair == Repair::fetch_again) {
        return way_during_retry(host);
    }
    if (own != nullptr && has_logged_next_gtid(*own) && host.crash) {
        return to_run("mmm_clone {}", host.name);
    }
    if (own == nullptr || !found.defect) {
        return found.repair == Repair::call_person || host.why() == HostReason::failed_applier
                   ? formatted(
                         "{} and the error log have the full error; fix its cause, then START {}",
                         look,
                         word)
                   : cat("on ",
                         host.name,
                         ", unless a backup is running: SHOW ",
                         word,
                         " STATUS; START ",
                         word);
    }
    if (!has_stopped_at_difference(*own)) {
        return to_run("mmm_clone {}", host.name); // a purged log, an XA transaction, or damage
    }
    if (has_stopped_at_definition(*own)) {
        return cat(
            // MySQL's status only refers to the worker that has failed.
            own->family == ServerFamily::mysql ? cat("the server's log on ", host.name) : look,
            " shows the statement. If somebody has run it there too, undo that in a session with "
            "sql_log_bin=0, then START ",
            word,
            "; otherwise compare what it names with the writer (docs/troubleshooting.md, "
            "\"Replication "
            "has stopped\")");
    }
    const auto is_past = [&](const HostFacts& other) { return has_got_past(other, *own, *writer); };
    if (std::ranges::none_of(at.seen.servers, is_past)) {
        return advise(
            "{}, since no other replica shows whether this host or the writer is wrong",
            to_run("mmm_control compare {}", host.name));
    }
    return advise(
        "{} lists the rows. Another replica has applied that transaction, so fix this host's rows "
        "and START {}, or {}",
        mention("mmm_control compare {}", host.name),
        word,
        to_run("mmm_clone {}", host.name));
}

void check_refused_rebuild(Review& at, const Host& host)
{
    const auto report = rebuild_report_of(at, host);
    if (report.obstacle.empty() || is_in_transfer(at, host) ||
        contains(suspecting_replicas(at), host.name)) {
        return;
    }
    if (is_stopped_at_definition(at, host.name)) {
        at.add(
            {host.name,
             cat(report.cause, ". The cluster does not rebuild it: ", report.obstacle),
             way_to_replicate(at, host)});
        return;
    }
    at.add(
        {host.name,
         cat("needs new data, because ",
             report.cause,
             ". The cluster does not rebuild it: ",
             report.obstacle),
         NextStep::reported(report.next),
         {"writer_suspect"}});
}

void check_replication(Review& at, const Host& host)
{
    const auto* own = facts_from(at, host.name);
    const auto source = at.roles.standby_of();
    const bool has_error = own != nullptr && has_failed_applier(*own);
    auto because = causes_on_disk(at, host);
    if (!has_error && host.why() != HostReason::failed_applier) {
        because.emplace_back("writer_unreachable");
    }
    // A host that has been restarted stays in AWAITING_RECOVERY until it replicates, and its data
    // is not compared before that.
    const bool is_refused_by_source = own != nullptr && own->link &&
                                      own->link->receiver == Receiver::stopped &&
                                      own->link->receiver_errno != 0 && !at.roles.writer().empty();
    const bool is_in_doubt = host.why() == HostReason::data_in_doubt;
    const bool has_failed = host.state == HostState::replication_fail ||
                            ((has_error || is_refused_by_source) &&
                             (is_in_doubt || host.why() == HostReason::recovery));
    const auto stopped = cat(
        "replication is not running", has_error ? cat(" (", replication_trouble(*own), ")") : "");
    if (const auto too_old = obstacle_of(at, host, Obstacle::version)) {
        at.add(*too_old);
    } else if (contains(suspecting_replicas(at), host.name)) {
        at.add(
            {host.name,
             host.state == HostState::online ? stopped : state_with_reason(host),
             "",
             {"writer_suspect"}});
    } else if (has_failed && !is_in_transfer(at, host)) {
        at.add(
            {host.name,
             is_in_doubt && own != nullptr
                 ? formatted("replication has stopped ({})", replication_trouble(*own))
                 : state_with_reason(host),
             way_to_replicate(at, host),
             because});
    } else if (host.state != HostState::online || host.promoted) {
        return;
    } else if (!source.empty() && host.source_lag) {
        at.inform({host.name, cat("is ", lag_behind_source(host))});
    } else if (!source.empty()) {
        at.add(
            {host.name,
             cat("does not replicate from ",
                 source,
                 ": its replication is stopped, or the source is unreachable"),
             way_to_replicate(at, host)});
    } else if (
        own != nullptr && !at.roles.writer().empty() && !(own->link && own->link->running())) {
        if (!has_error && own->link && own->link->receiver == Receiver::connecting &&
            is_writer_silent(at)) {
            at.inform({host.name, "is waiting for the next writer"});
        } else {
            at.add({host.name, stopped, way_to_replicate(at, host), because});
        }
    }
}

void check_applier(Review& at, const Host& host)
{
    check_replication(at, host);
    // A restarted applier shows no error until it fails again.
    const auto retry = std::ranges::find(host.doubts, Trouble::retry, &Doubt::trouble);
    if (retry != host.doubts.end() && host.running && !host.promoted && is_unexplained(at, host)) {
        at.add({host.name, retry->cause, way_during_retry(host)});
    }
}

void check_lag(Review& at, const Host& host)
{
    const auto* own = facts_from(at, host.name);
    const auto delay = own != nullptr && own->link ? own->link->delay_seconds : 0;
    if (at.seen.keeps_its_delay(host)) {
        at.inform(
            {host.name,
             cat("is delayed on purpose (MASTER_DELAY=",
                 delay,
                 "), so its state is ",
                 to_text(host.state))});
    } else if (host.state == HostState::replication_delay && !is_in_transfer(at, host)) {
        auto& found = at.add(
            {host.name,
             cat(state_with_reason(host), delay > 0 ? cat(", with MASTER_DELAY=", delay) : ""),
             delay > 0 && host.mode == HostMode::master
                 ? "set that delay to 0, since a failover must first apply all that it holds back"
                 : advise(
                       "wait for it to catch up, and watch it with {}",
                       mention("mmm_control checks {}", host.name))});
        const auto lock = std::ranges::find(host.doubts, Trouble::applier_blocked, &Doubt::trouble);
        if (lock != host.doubts.end()) {
            found.cause += cat(", since ", lock->cause);
            found.next = lock->next.empty() ? found.next : lock->next;
        }
    }
}

void check_online(Review& at, const Host& host)
{
    const bool is_in_doubt = host.why() == HostReason::data_in_doubt;
    if (at.seen.keeps_its_delay(host) || (is_in_doubt && host.is_known_to_differ())) {
        return; // a difference has a rule of its own
    }
    otherwise<Obstacle::set_aside>(at, host);
    const bool is_shut_out =
        host.promoted && std::ranges::contains(host.doubts, Trouble::unreachable, &Doubt::trouble);
    if (host.state != HostState::online && host.reachable && !is_shut_out &&
        is_unexplained(at, host)) {
        Remark remark{
            host.name, state_with_reason(host), to_run("mmm_control checks {}", host.name)};
        if (is_in_doubt) {
            remark.next = advise(
                "wait for the automatic comparison, or start it now: {}",
                to_run("mmm_control compare {}", host.name));
        } else if (host.why() == HostReason::flapping) { // a master keeps a score as a last resort
            remark.next = advise(
                "find out why it keeps failing, then {}",
                to_run("mmm_control set_online {}", host.name));
        }
        if (host.running && host.state == HostState::hard_offline) { // behind the same firewall
            remark.because = {"writer_unreachable"};
        }
        at.add(std::move(remark));
    }
}

void check_answer(Review& at, const Host& host)
{
    if (const auto* server = at.seen.server(host.name); server != nullptr && !server->facts) {
        auto& found = at.add(
            {host.name,
             cat("the server could not be queried: ", server->error),
             server->denied ? step_for_error(server->error_number, host.name)
                            : to_run("mmm_control checks {}", host.name),
             host.kept_out || host.state != HostState::online || !causes_on_disk(at, host).empty()
                 ? std::vector{host.name}
                 : std::vector<std::string>{"writer_unreachable"}});
        found.error = {host.name, server->error_number, {}, "the server could not be queried"};
        found.headline = host.promoted ? at.writer_but(
                                             server->denied ? "its server could not be queried"
                                                            : "its server is not responding")
                                       : "";
    }
}

void check_eligible(Review& at, const Host& host)
{
    auto found = obstacle_of(at, host, Obstacle::none);
    if (!found || at.lacks_ticket() || next_writer(at.view, at.roles).empty() ||
        at.cause({"database_disabled"}) != nullptr) {
        return;
    }
    if (const auto writer = at.roles.writer(); !writer.empty()) {
        found->cause +=
            cat(", but ", writer, " is the writer and keeps the role while it is healthy");
        if (is_unexplained(at, host)) {
            found->next = alternative(
                "to make it the writer: ", mention("mmm_control switchover {}", host.name));
        }
    }
    at.add(*found);
}

void check_options(Review& at, const Host& host)
{
    if (const auto waiting = waiting_on(at.view, at.roles, host); !waiting.empty()) {
        at.add(
            {host.name,
             describe(waiting),
             waiting.is_unreadable ? "fix the option files, or the server will not start again"
                                   : to_run("mmm_control restart {}", host.name)});
    }
}

} // namespace

std::vector<Rule> host_rules()
{
    using enum Weight;
    return {
        {"writer_suspect",
         critical,
         check_writers_data,
         "All replicas have [stopped at the same "
         "row](#all-replicas-have-stopped)"},
        {"host_rebuilding",
         warning,
         check_copying,
         "A clone is running, or has left the host down"},
        {"restart_unfinished", warning, check_restart, "`mmm_control restart` has not finished"},
        {"host_offline", warning, check_membership, "The node is not in the cluster"},
        {"host_in_maintenance", warning, check_maintenance, "The cluster leaves the node alone"},
        {"host_taken_out",
         warning,
         otherwise<Obstacle::taken_out>,
         "`set_offline`, standby, MANUAL mode or a constraint keeps the host from its roles"},
        {"server_down", warning, check_running, "The server does not run, or may not start again"},
        {"promotion_refused",
         warning,
         always<Obstacle::refused>,
         "The agent [refuses the promotion](#why-a-promotion-was-refused)"},
        {"agent_locked_out",
         warning,
         check_agents_login,
         "The server refuses the agent: the password is wrong, the account is expired or locked, "
         "or the credentials file is missing. The writer role is not moved from or to this host"},
        {"host_busy", warning, always<Obstacle::busy>, "The server is still starting or applying"},
        {"quarantined",
         warning,
         check_quarantine,
         "The host has transactions that the primary lacks"},
        {"replication_stopped", warning, check_applier, "A replication thread does not run"},
        {"replication_lag",
         warning,
         check_lag,
         "The host is more than `max_backlog` behind. A slave may add its `MASTER_DELAY` to that"},
        {"host_not_online", warning, check_online, "The host is recovering, flapping or waiting"},
        {"not_promotable", warning, otherwise<Obstacle::score>, "A master has no promotion score"},
        {"server_silent", warning, check_answer, "The server does not answer this node in time"},
        {automatic_rebuild,
         warning,
         check_automatic_rebuild,
         "The cluster [rebuilds the host](#a-broken-replica), and says why"},
        {"rebuild_refused",
         warning,
         check_refused_rebuild,
         "With `rebuild=auto`: the host needs new data, and a person has to decide"},
        {"restart_pending", advice, check_options, "A changed option needs a restart"},
        {"eligible", note, check_eligible},
        {"slave", note, otherwise<Obstacle::slave>},
    };
}

} // namespace mmm::model
