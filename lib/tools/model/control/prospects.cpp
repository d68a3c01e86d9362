// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/prospects.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/host/host_state.h"
#include "lib/model/server/error_causes.h"
#include "lib/model/server/version_rule.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view operator_ban = "cli-ban-";

Prospect impossible(std::string cause, NextStep next = {})
{
    return {{std::move(cause), std::move(next)}};
}

class Judge {
public:
    Judge(const ClusterView& view, const MmmView& roles, const Host& host, LocalTime local_time)
        : view_(view)
        , roles_(roles)
        , host_(host)
        , local_time_(local_time)
    {
    }

    [[nodiscard]] Prospect judge() const
    {
        for (const auto& [look, obstacle] :
             {std::pair{&Judge::look_at_membership, Obstacle::absent},
              std::pair{&Judge::look_at_operator, Obstacle::taken_out},
              std::pair{&Judge::look_at_cluster, Obstacle::stopped},
              std::pair{&Judge::look_at_refusal, Obstacle::refused},
              std::pair{&Judge::look_at_failures, Obstacle::stopped},
              std::pair{&Judge::look_at_access, Obstacle::kept_out},
              std::pair{&Judge::look_at_work, Obstacle::busy},
              std::pair{&Judge::look_at_version, Obstacle::version},
              std::pair{&Judge::look_at_server, Obstacle::stopped},
              std::pair{&Judge::look_at_recovery, Obstacle::set_aside},
              std::pair{&Judge::look_at_mode, Obstacle::slave},
              std::pair{&Judge::look_at_score, Obstacle::score}}) {
            if (auto found = (this->*look)()) {
                found->obstacle = obstacle;
                return *std::move(found);
            }
        }
        const auto score = *host_.promotion_score;
        return {
            {formatted("may be promoted (score {}: {})", score, meaning_of_score(score))},
            true,
            score};
    }

private:
    [[nodiscard]] bool is_database(std::string_view resource) const
    {
        return resource == roles_.database || resource == roles_.database_clone;
    }

    [[nodiscard]] bool is_shutting_down() const
    {
        return host_.progress && host_.progress->work == HostProgress::Work::stopping;
    }

    [[nodiscard]] NextStep set_online() const
    {
        return to_run("mmm_control set_online {}", host_.name);
    }

    [[nodiscard]] NextStep accept_loss() const
    {
        return alternative(
            "; or accept the loss of any transactions that the host lacks: ",
            mention("mmm_control promote --accept-loss {}", host_.name));
    }

    [[nodiscard]] std::optional<Prospect> look_at_membership() const
    {
        if (host_.reachable) {
            return std::nullopt;
        }
        const auto* seen = view_.status.find_node(host_.name);
        if (seen != nullptr && seen->unclean) {
            return impossible(
                "node is lost, and has not been fenced yet",
                to_run("pcs stonith history show {}", host_.name));
        }
        if (seen != nullptr && seen->pending) {
            return impossible("node is joining the cluster", "wait a moment");
        }
        return impossible("node is offline", way_to_rejoin(host_.name));
    }

    [[nodiscard]] std::optional<Prospect> look_at_mode() const
    {
        return host_.mode == HostMode::master
                   ? std::nullopt
                   : std::optional(
                         impossible("a slave (not listed in masters), so it is never promoted"));
    }

    [[nodiscard]] std::optional<Prospect> look_at_operator() const
    {
        // set_online refuses while a standby keeps the server stopped.
        if (host_.order.kind == AdminOrder::Kind::offline && !host_.standby) {
            return impossible("set offline by an operator", set_online());
        }
        if (!host_.running &&
            !view_.configuration.permanent(host_.name, attribute_name("mmm-joining")).empty()) {
            return impossible("does not have the cluster's data yet", to_run("mmm_config apply"));
        }
        const auto* seen = view_.status.find_node(host_.name);
        if (seen != nullptr && seen->standby) {
            return impossible(
                cat("node is in standby",
                    is_shutting_down() ? cat(", and ", describe(*host_.progress)) : ""),
                to_run("pcs node unstandby {}", host_.name));
        }
        if (host_.maintenance) {
            return impossible(
                "node is in maintenance, so the cluster does not manage it",
                to_run("pcs node unmaintenance {}", host_.name));
        }
        for (const auto& ban : view_.status.bans) {
            const bool matters = host_.mode == HostMode::master || !ban.promoted_only;
            if (is_database(ban.resource) && ban.node == host_.name && ban.absolute && matters &&
                !comes_of_a_report(ban, view_.configuration)) {
                return banned(ban);
            }
        }
        return std::nullopt;
    }

    /// What keeps all servers down is no fault of this one, and older failures do not matter then.
    [[nodiscard]] std::optional<Prospect> look_at_cluster() const
    {
        return host_.running || starts_databases(view_, roles_)
                   ? std::nullopt
                   : std::optional(impossible("the server is not running", to_run("crm_mon -1rf")));
    }

    [[nodiscard]] Prospect banned(const Ban& ban) const
    {
        if (ban.constraint.starts_with(pin_id(roles_.database))) {
            const auto role = std::ranges::find_if(roles_.roles, &ClusterRole::follows_promoted);
            return impossible(
                cat("the cluster is in MANUAL mode, in which ",
                    join(roles_.pinned, " or "),
                    " stays the writer"),
                advise(
                    "{}{}",
                    to_run("mmm_control set_active"),
                    role == roles_.roles.end()
                        ? NextStep()
                        : alternative(
                              ", or ",
                              mention("mmm_control move_role {} {}", role->name, host_.name))));
        }
        if (ban.constraint.starts_with(take_over_pin)) {
            return impossible(
                "the take-over of the running database has not finished",
                to_run("mmm_config apply"));
        }
        const auto what =
            cat("the constraint ",
                ban.constraint,
                ban.promoted_only ? " forbids its promotion"
                                  : " keeps the database from running on this host");
        return ban.constraint.starts_with(operator_ban)
                   ? impossible(
                         cat(what, ", left over from a ban or a move"),
                         to_run("pcs resource clear {} {}", ban.resource, host_.name))
                   : impossible(
                         what,
                         advise(
                             "if you do not want this constraint: {}",
                             to_run("pcs constraint delete {}", ban.constraint)));
    }

    /// The newest failure of the database here; a promotion's first, since that says most.
    [[nodiscard]] const FailedAction* last_failure() const
    {
        if (const auto* refused = find_refused_promotion(view_.status, roles_, host_.name)) {
            return refused;
        }
        const FailedAction* last = nullptr;
        for (const auto& failure : view_.status.failures) {
            const bool here = failure.resource == roles_.database && failure.node == host_.name;
            if (here && (last == nullptr || last->when < failure.when)) {
                last = &failure;
            }
        }
        return last;
    }

    [[nodiscard]] const FailureCount* count() const
    {
        for (const auto& failed : view_.status.failure_counts) {
            if (failed.resource == roles_.database && failed.node == host_.name) {
                return &failed;
            }
        }
        return nullptr;
    }

    /// Until when Pacemaker keeps the database off this host; empty when it does not.
    [[nodiscard]] std::string barred() const
    {
        const auto* failed = count();
        if (failed == nullptr || failed->threshold == 0 || failed->count < failed->threshold) {
            return {};
        }
        const auto timeout = value_of(roles_.definition.meta, "failure-timeout");
        const auto seconds = parse_interval(timeout).value_or(0);
        if (seconds > 0 && failed->last) {
            const bool pauses =
                host_.progress && host_.progress->work == HostProgress::Work::pausing;
            return cat(
                "Pacemaker does not start the database on this host until ",
                local_time_(*failed->last + seconds),
                " (migration-threshold=",
                failed->threshold,
                ", failure-timeout=",
                timeout,
                pauses ? ", and a pause that grows with each failed start" : "",
                ")");
        }
        return cat(
            "Pacemaker does not start the database on this host until the failure is cleaned up "
            "(migration-threshold=",
            failed->threshold,
            ")");
    }

    [[nodiscard]] std::optional<Prospect> look_at_failures() const
    {
        const auto until = barred();
        const auto* failure = last_failure();
        if (is_shutting_down() || (until.empty() && (failure == nullptr || host_.running))) {
            return std::nullopt;
        }
        auto cause = until;
        if (failure != nullptr) {
            cause =
                cat(failure->task,
                    " failed",
                    failure->when ? cat(" at ", local_time_(*failure->when)) : "",
                    ": ",
                    told_reason(*failure),
                    until.empty() ? "" : cat("; ", until));
        }
        const bool is_last_resort =
            failure != nullptr && failure->task == "promote" && roles_.writer().empty();
        return impossible(
            std::move(cause),
            advise(
                "fix the cause, then {}{}",
                to_run("pcs resource cleanup {} node={}", roles_.database, host_.name),
                is_last_resort ? accept_loss() : NextStep()));
    }

    [[nodiscard]] std::optional<Prospect> look_at_refusal() const
    {
        const auto& refusal = host_.standing_refusal(roles_.writer());
        return refusal.empty() ? std::nullopt
                               : std::optional(impossible(
                                     cat("its promotion is refused: ", refusal),
                                     advise(
                                         "fix the cause, and the host is promoted automatically{}",
                                         accept_loss())));
    }

    /// Nobody could open its server.
    [[nodiscard]] std::optional<Prospect> look_at_access() const
    {
        return host_.kept_out ? std::optional(impossible(host_.reason, way_in(host_)))
                              : std::nullopt;
    }

    /// What takes longer than an action of the cluster may.
    [[nodiscard]] std::optional<Prospect> look_at_work() const
    {
        return host_.progress && host_.running ? std::optional(impossible(
                                                     cat("cannot be promoted yet; since ",
                                                         local_time_(host_.progress->since),
                                                         " it ",
                                                         describe(*host_.progress)),
                                                     "wait"))
                                               : std::nullopt;
    }

    /// The error of such a replica names a character set or an event, and not the cause.
    [[nodiscard]] std::optional<Prospect> look_at_version() const
    {
        const auto writer = std::ranges::find_if(roles_.hosts, &Host::promoted);
        const auto threads = host_.reported.find("rep_threads");
        const bool has_stopped =
            threads != host_.reported.end() && !threads->second.ok &&
            (host_.state == HostState::replication_fail || host_.why() == HostReason::recovery);
        if (!has_stopped || host_.promotion_score.value_or(0) > 0 || writer == roles_.hosts.end() ||
            !host_.series || !writer->series ||
            can_follow(host_.series, writer->series) != CanFollow::no) {
            return std::nullopt;
        }
        return impossible(
            cat("does not replicate, and its ",
                display_name(*host_.series),
                " cannot replicate from the ",
                display_name(*writer->series),
                " of the writer ",
                writer->name,
                reason()),
            host_.series->family == writer->series->family
                ? advise("upgrade {}; replication then resumes where it stopped", host_.name)
                : advise(
                      "install {} on {}, then: {}",
                      display_name(*writer->series),
                      host_.name,
                      mention("mmm_clone {}", host_.name)));
    }

    [[nodiscard]] std::optional<Prospect> look_at_server() const
    {
        if (is_shutting_down()) {
            return impossible(describe(*host_.progress), "wait");
        }
        if (!host_.running) {
            return impossible(
                cat("the server is not running",
                    host_.reason == "the server does not run" ? "" : reason()),
                advise(
                    "look for the cause in {} and in the error log on {}",
                    mention("crm_mon -1"),
                    host_.name));
        }
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Prospect> look_at_recovery() const
    {
        if (host_.state == HostState::admin_offline) {
            return impossible("set offline by an operator", set_online());
        }
        // What waits for its own recovery may be promoted when nobody else is there.
        if (host_.state == HostState::awaiting_recovery && host_.promotion_score.value_or(0) <= 0) {
            return set_aside();
        }
        return std::nullopt;
    }

    [[nodiscard]] Prospect set_aside() const
    {
        switch (host_.why()) {
        case HostReason::none:
            return impossible(
                "its server has just started, and the agent has not reported its state yet",
                "wait a moment");
        case HostReason::other_master:
            return impossible(
                host_.reason,
                advise(
                    "start the other master{}",
                    alternative(", or continue without it: ", mention("mmm_control set_active"))));
        case HostReason::kept_out:
        case HostReason::recovery:
            return impossible(host_.reason, set_online());
        case HostReason::flapping:
            return impossible(
                host_.reason, advise("find out why it keeps failing, then {}", set_online()));
        case HostReason::data_in_doubt:
            return impossible(
                host_.reason,
                advise(
                    "wait for the automatic comparison, or start it now: {}{}",
                    to_run("mmm_control compare {}", host_.name),
                    roles_.writer().empty() ? alternative(
                                                  "; or accept its data unchecked: ",
                                                  mention("mmm_control set_online {}", host_.name))
                                            : NextStep()));
        case HostReason::frozen:
            return impossible(host_.reason, "check the network and the parameter ping_ips");
        case HostReason::quarantine:
        case HostReason::stuck_commits:
        case HostReason::failed_applier:
        case HostReason::other:
            break;
        }
        return impossible(cat("quarantined: ", host_.reason), way_out_of_quarantine(host_));
    }

    [[nodiscard]] std::string reason() const
    {
        return host_.reason.empty() ? std::string{} : cat(" (", host_.reason, ")");
    }

    [[nodiscard]] std::optional<Prospect> look_at_score() const
    {
        if (!host_.promotion_score) {
            return impossible(
                cat("has no promotion score", reason()),
                cat("wait for Pacemaker's next monitor operation, or check the log of ",
                    host_.name));
        }
        if (*host_.promotion_score <= 0) {
            return impossible(
                cat("must not be promoted (score ",
                    *host_.promotion_score,
                    ": ",
                    meaning_of_score(*host_.promotion_score),
                    ")",
                    reason()),
                to_run("mmm_control checks {}", host_.name));
        }
        return std::nullopt;
    }

    const ClusterView& view_;
    const MmmView& roles_;
    const Host& host_;
    LocalTime local_time_;
};

} // namespace

bool comes_of_a_report(const Ban& ban, const ClusterConfiguration& configuration)
{
    return std::ranges::any_of(configuration.locations, [&](const Location& location) {
        const bool is_meant =
            ban.constraint == location.id || ban.constraint == cat(location.id, "-rule");
        return is_meant && std::ranges::any_of(location.attributes, [](const std::string& name) {
                   return name.starts_with("mmm-");
               });
    });
}

Prospect judge_prospect(
    const ClusterView& view, const MmmView& roles, const Host& host, LocalTime local_time)
{
    return Judge(view, roles, host, local_time).judge();
}

bool cluster_acts(const ClusterView& view, const MmmView& roles)
{
    const auto policy = value_of(view.configuration.properties, "no-quorum-policy");
    return (view.status.quorate || policy == "ignore") && roles.mode != MonitorMode::passive;
}

std::string next_writer(const ClusterView& view, const MmmView& roles)
{
    std::string best;
    int highest = 0;
    for (const auto& host : roles.hosts) {
        const auto prospect =
            judge_prospect(view, roles, host, [](std::int64_t time) { return cat(time); });
        if (!host.promoted && prospect.score > highest) {
            best = host.name;
            highest = prospect.score;
        }
    }
    const auto& alone = roles.without_replica.alone;
    const bool may_take_over = roles.standby_of().empty() && (alone.empty() || alone == best);
    return may_take_over && cluster_acts(view, roles) ? best : std::string();
}

NextStep way_to_rejoin(const std::string& node)
{
    return advise(
        "if {} is running, check its network, then {}; otherwise boot it",
        node,
        mention("pcs cluster start {}", node));
}

NextStep way_after_failed_fencing(const ClusterFencing& fencing, const std::string& node)
{
    const auto cleanup = to_run("pcs stonith history cleanup {}", node);
    return contains(fencing.only_by_lease, node)
               ? advise(
                     "see why its lease was not enough (grep fence_mmm_lease "
                     "/var/log/pacemaker/pacemaker.log), then {}",
                     cleanup)
               : advise("fix the fencing device, then {}", cleanup);
}

NextStep way_out_of_quarantine(const Host& host)
{
    return advise(
        "on {}, list its extra transactions with {}; apply any that you need on the writer, then "
        "{}",
        host.name,
        to_run("mmm_control quarantine {}", host.name).on(host.name),
        to_run("mmm_clone {}", host.name));
}

std::string way_in(const Host& host)
{
    if (host.error() != 0) {
        return step_for_error(host.error(), host.name);
    }
    return cat(
        "fix the agent's database account, or its password in the credentials file, on ",
        host.name);
}

std::string_view meaning_of_score(int score)
{
    // The place in masters is subtracted, so each meaning reaches down to the next one.
    if (score > score::following) {
        return "it was the writer when it last reported";
    }
    if (score > score::unattached) {
        return "it replicates and is not behind";
    }
    if (score > score::refusing) {
        return "it has no replication source";
    }
    if (score > score::closed_writer) {
        return "another host or the application could not get to its server";
    }
    if (score > score::detached) {
        return "it became read-only while it was the writer";
    }
    if (score > score::behind) {
        return "it does not reach its source and may lack transactions";
    }
    if (score > score::recovering) {
        return "it is more than max_backlog behind";
    }
    if (score > score::flapping) {
        return "it is in AWAITING_RECOVERY";
    }
    if (score == score::differing) {
        return "its data differs from the writer's, or may differ after a crash";
    }
    if (score > score::cut_off_writer) {
        return "it is flapping: it recently left ONLINE too often";
    }
    return score > 0 ? "it reaches none of ping_ips"
                     : "for example, it is quarantined or its replication SQL thread failed";
}

const FailedAction*
find_refused_promotion(const ClusterStatus& status, const MmmView& roles, std::string_view host)
{
    const FailedAction* last = nullptr;
    for (const auto& failure : status.failures) {
        const bool refused =
            failure.resource == roles.database && failure.node == host && failure.task == "promote";
        if (refused && (last == nullptr || last->when < failure.when)) {
            last = &failure;
        }
    }
    return last;
}

std::string told_reason(const FailedAction& failure)
{
    constexpr std::size_t kept = 128; // EXIT_REASON_MAX_LEN of Pacemaker
    return failure.reason.size() < kept
               ? failure.reason
               : cat(failure.reason, "... (the whole line is in the log of ", failure.node, ")");
}

} // namespace mmm::model
