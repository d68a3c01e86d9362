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

Prospect impossible(std::string cause, std::string next = {})
{
    return {.possible = false, .score = 0, .cause = std::move(cause), .next = std::move(next)};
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
        return {
            .possible = true,
            .score = *host_.promotion_score,
            .cause =
                cat("may be promoted (score ",
                    *host_.promotion_score,
                    ": ",
                    meaning_of_score(*host_.promotion_score),
                    ")"),
            .next = {}};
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

    [[nodiscard]] std::string cleanup() const
    {
        return cat("pcs resource cleanup ", roles_.database, " node=", host_.name);
    }

    [[nodiscard]] std::optional<Prospect> look_at_membership() const
    {
        if (host_.reachable) {
            return std::nullopt;
        }
        const auto* seen = view_.status.find_node(host_.name);
        if (seen != nullptr && seen->unclean) {
            return impossible(
                "is lost, and not fenced yet", cat("pcs stonith history show ", host_.name));
        }
        if (seen != nullptr && seen->pending) {
            return impossible("is joining the cluster", "wait a moment");
        }
        return impossible(
            "is not in the cluster (offline)",
            cat("boot ",
                host_.name,
                ", or start its cluster daemons: pcs cluster start ",
                host_.name));
    }

    [[nodiscard]] std::optional<Prospect> look_at_mode() const
    {
        return host_.mode == HostMode::master
                   ? std::nullopt
                   : std::optional(impossible(
                         "never becomes the writer: a slave, not named in the parameter masters"));
    }

    [[nodiscard]] std::optional<Prospect> look_at_operator() const
    {
        if (host_.order.kind == AdminOrder::Kind::offline) {
            return impossible(
                "was set offline by an operator", cat("mmm_control set_online ", host_.name));
        }
        if (!host_.running &&
            !view_.configuration.permanent(host_.name, attribute_name("mmm-joining")).empty()) {
            return impossible("has not got the cluster's data yet", "mmm_config apply");
        }
        const auto* seen = view_.status.find_node(host_.name);
        if (seen != nullptr && seen->standby) {
            return impossible(
                cat("is in standby",
                    is_shutting_down() ? cat(", and ", describe(*host_.progress)) : ""),
                cat("pcs node unstandby ", host_.name));
        }
        if (host_.maintenance) {
            return impossible(
                "is in maintenance, so the cluster changes nothing on this host",
                cat("pcs node unmaintenance ", host_.name));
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
                   : std::optional(impossible("its server does not run", "crm_mon -1rf"));
    }

    [[nodiscard]] Prospect banned(const Ban& ban) const
    {
        if (ban.constraint.starts_with(pin_id(roles_.database))) {
            const auto role = std::ranges::find_if(roles_.roles, &ClusterRole::follows_promoted);
            return impossible(
                cat("the cluster is in MANUAL mode, in which ",
                    join(roles_.pinned, " or "),
                    " stays the writer"),
                cat("mmm_control set_active",
                    role == roles_.roles.end()
                        ? ""
                        : cat(", or mmm_control move_role ", role->name, " ", host_.name)));
        }
        if (ban.constraint.starts_with(take_over_pin)) {
            return impossible(
                "the take-over of the running database has not finished", "mmm_config apply");
        }
        const auto what =
            cat("the constraint ",
                ban.constraint,
                ban.promoted_only ? " forbids its promotion"
                                  : " keeps the database from running on this host");
        return ban.constraint.starts_with(operator_ban)
                   ? impossible(
                         cat(what, ", left over from a ban or a move"),
                         cat("pcs resource clear ", ban.resource, " ", host_.name))
                   : impossible(
                         what,
                         cat("if you do not want this constraint: pcs constraint delete ",
                             ban.constraint));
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
        return impossible(
            std::move(cause),
            cat("fix the cause, then ",
                cleanup(),
                failure == nullptr ? "" : override_of(*failure)));
    }

    /// Only where nothing else is left: while there is a writer nothing has to be given up.
    [[nodiscard]] std::string override_of(const FailedAction& failure) const
    {
        const bool has_writer = std::ranges::any_of(roles_.hosts, &Host::promoted);
        return has_writer || failure.task != "promote"
                   ? std::string{}
                   : cat("; or accept the loss of any transactions that the host lacks: "
                         "mmm_control promote --accept-loss ",
                         host_.name);
    }

    [[nodiscard]] std::optional<Prospect> look_at_refusal() const
    {
        const auto& refusal = host_.standing_refusal(roles_.writer());
        return refusal.empty()
                   ? std::nullopt
                   : std::optional(impossible(
                         cat("its promotion is refused: ", refusal),
                         cat("fix the cause, and the host is promoted automatically; or accept the "
                             "loss of any transactions that the host lacks: mmm_control promote "
                             "--accept-loss ",
                             host_.name)));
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
                ? cat("upgrade ", host_.name, "; replication then resumes where it stopped")
                : cat("install ",
                      display_name(*writer->series),
                      " on ",
                      host_.name,
                      ", then: mmm_clone ",
                      host_.name));
    }

    [[nodiscard]] std::optional<Prospect> look_at_server() const
    {
        if (is_shutting_down()) {
            return impossible(describe(*host_.progress), "wait");
        }
        if (!host_.running) {
            return impossible(
                cat("its server does not run",
                    host_.reason == "the server does not run" ? "" : reason()),
                cat("find the cause with crm_mon -1 and in the log of ", host_.name));
        }
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Prospect> look_at_recovery() const
    {
        if (host_.state == HostState::admin_offline) {
            return impossible(
                "was set offline by an operator", cat("mmm_control set_online ", host_.name));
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
                "start the other master, or continue without it: mmm_control set_active");
        case HostReason::kept_out:
        case HostReason::recovery:
            return impossible(host_.reason, cat("mmm_control set_online ", host_.name));
        case HostReason::flapping:
            return impossible(
                host_.reason, cat("find out why, then mmm_control set_online ", host_.name));
        case HostReason::data_in_doubt:
            return impossible(
                host_.reason,
                roles_.writer().empty() ? cat("mmm_control set_online ", host_.name)
                                        : cat("mmm_control compare ", host_.name));
        case HostReason::frozen:
            return impossible(host_.reason, "check the network and the parameter ping_ips");
        case HostReason::quarantine:
        case HostReason::stuck_commits:
        case HostReason::failed_applier:
        case HostReason::other:
            break;
        }
        return impossible(cat("is quarantined: ", host_.reason), way_out_of_quarantine(host_));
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
                cat("mmm_control checks ", host_.name));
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

std::string way_out_of_quarantine(const Host& host)
{
    return cat(
        "on that host, list any extra transactions with mmm_control quarantine ",
        host.name,
        ", apply those you need on the writer, then mmm_clone ",
        host.name);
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
        return "somebody set it read-only while it was the writer";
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
