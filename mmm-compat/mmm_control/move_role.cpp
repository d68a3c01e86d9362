// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/move_role.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/following/worker_watch.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/move_preview.h"
#include "mmm-compat/mmm_control/warm_up.h"
#include "mmm-compat/mmm_control/watch.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

namespace mmm::control {

namespace {

using model::MovePlan;
using model::MoveProgress;
using State = model::MoveProgress::State;

/// While the cluster is at work it is seldom looked at: that costs the hosts that move.
constexpr int rounds_to_look = 5;

constexpr std::chrono::seconds between_progress_lines{3};

/// How long the constraint would outlive us if we were killed.
constexpr std::chrono::seconds safety_margin{60};

enum class MoveManner {
    dry_run, ///< nothing is changed, so the cluster may be busy
    asking,  ///< the servers may object
    now,     ///< they are not asked
    killing, ///< the same, even if the old server cannot be made read-only
    forced   ///< MMM's --force: as `now`, to a host that is behind or broken
};

class Move {
public:
    Move(const CommandContext& context, const Limits& limits, std::string name, MoveManner manner)
        : context_(context)
        , cluster_(context.cluster)
        , servers_(context.servers)
        , limits_(limits)
        , name_(std::move(name))
        , manner_(manner)
    {
    }

    Reply run(const std::string& role, const std::string& host)
    {
        auto decision = decide(role, host);
        if (auto* reply = std::get_if<Reply>(&decision)) {
            return std::move(*reply);
        }
        plan_ = std::get<MovePlan>(std::move(decision));
        if (plan_.kind == MovePlan::Kind::writer) {
            followers_ = model::sort_followers(model::series_of_hosts(look_.roles), plan_.host);
        }
        std::string warning;
        if (auto refusal = ask_servers(warning)) {
            return Refused{std::move(*refusal), exit_status(cluster_)};
        }
        if (may_warm_ && warm_next_writer(context_, limits_, look_.roles, plan_.host)) {
            if (cluster_.interrupted() != 0) {
                return interrupted_reply(cluster_);
            }
            // Minutes may have passed, so all is checked again.
            auto warmed = limits_;
            warmed.warm = {};
            return Move(context_, warmed, name_, manner_).run(role, host);
        }
        if (has_waited_) { // the cluster may have changed meanwhile
            decision = decide(role, host);
            if (auto* changed = std::get_if<Reply>(&decision)) {
                return std::move(*changed);
            }
            plan_ = std::get<MovePlan>(std::move(decision));
        }
        auto reply = execute();
        // On stderr: scripts match MMM's sentence.
        auto notes =
            has_moved_ ? model::describe_followers(followers_) : std::vector<std::string>();
        notes.insert(notes.begin(), warning);
        notes.push_back(reply.error);
        std::erase(notes, "");
        reply.error = join(notes, "; ");
        return reply;
    }

    DecidedMove only_decide(const std::string& role, const std::string& host) &&
    {
        auto decision = decide(role, host);
        return {std::move(look_), std::move(decision)};
    }

private:
    Reply execute()
    {
        sign();
        known_ = look_.cluster.status.failures;
        if (const auto loosened = loosen_pin(); !loosened) {
            return finish({State::failed, loosened.error().message});
        }
        const auto lifetime = std::chrono::ceil<std::chrono::seconds>(limits_.move) + safety_margin;
        const auto added = cluster_.add_constraint(plan_, lifetime, Deadline::after(limits_.read));
        if (!added && added.error().code != Errc::timeout) {
            return finish({State::failed, added.error().message});
        }
        auto progress = watch_move();
        tighten_pin(progress);
        const auto removed = cluster_.remove_constraint(plan_, Deadline::after(limits_.read));
        wait_until_quiet(Deadline::after(limits_.quiet));
        auto reply = finish(std::move(progress));
        if (!removed) {
            reply.error =
                cat(removed.error().message,
                    "; the move's location constraint expires after ",
                    lifetime.count(),
                    " seconds. To remove it now: crm_resource --clear --resource ",
                    plan_.resource);
        }
        return reply;
    }

    /// MANUAL: for the time of the move the old writer may have the role, and the new one. So a
    /// refused promotion brings it back, and nobody else gets it.
    Result<> loosen_pin()
    {
        const auto& pinned = look_.roles.pinned;
        if (plan_.kind != MovePlan::Kind::writer || pinned.empty()) {
            return {};
        }
        auto hosts = plan_.from.empty() ? std::vector<std::string>{} : std::vector{plan_.from};
        hosts.push_back(plan_.host);
        return pin(std::move(hosts));
    }

    /// To whoever is the writer now. What is left open when that fails, or we are killed, is closed
    /// by the next move or set_manual.
    void tighten_pin(MoveProgress& progress)
    {
        if (plan_.kind != MovePlan::Kind::writer || look_.roles.pinned.empty()) {
            return;
        }
        const bool reached = progress.state == State::reached;
        const auto& host = reached || plan_.from.empty() ? plan_.host : plan_.from;
        if (const auto pinned = pin({host}); !pinned) {
            progress.reason = pinned.error().message;
        }
    }

    Result<> pin(std::vector<std::string> hosts)
    {
        return cluster_.pin(
            {model::pin_id(look_.roles.database), look_.roles.database_clone, std::move(hosts)},
            Deadline::after(limits_.read));
    }

    /// What the servers have against the move, or nothing; a warning when they cannot be asked.
    /// Waits for a candidate that is behind: the writer is untouched meanwhile.
    std::optional<std::string> ask_servers(std::string& warning)
    {
        if (plan_.kind != MovePlan::Kind::writer || manner_ != MoveManner::asking) {
            return std::nullopt;
        }
        const auto deadline = Deadline::after(limits_.move);
        const auto next_monitor = Deadline::after(limits_.servers);
        for (auto silence = Deadline::after({});; has_waited_ = true) {
            const auto situation = servers_.observe_move(
                look_.cluster, look_.roles, plan_, Deadline::after(limits_.servers));
            if (!situation) {
                warning = cat("the servers were not asked: ", situation.error().message);
                if (limits_.warm.count() > 0) {
                    warning += cat("; so ", plan_.host, " was not warmed");
                }
                return std::nullopt;
            }
            // The candidate's agent is about to try that transaction with one thread.
            if (const auto& facts = situation->candidate.facts;
                facts && model::may_have_failed_in_parallel(*facts) && !next_monitor.passed()) {
                cluster_.pause(limits_.poll);
                continue;
            }
            followers_ = model::find_followers(*situation); // also of hosts with an older agent
            warning = join(model::find_gaps(*situation), "; ");
            if (const auto objections = model::find_objections(*situation); !objections.empty()) {
                return model::objection_reply(
                    plan_, objections, !model::objection_to_versions(*situation));
            }
            const auto behind = model::reason_to_wait(*situation);
            if (!behind) {
                may_warm_ = true;
                return std::nullopt;
            }
            if (deadline.passed() || cluster_.interrupted() != 0) {
                return model::objection_reply(plan_, {*behind});
            }
            if (silence.passed()) {
                silence = Deadline::after(between_progress_lines);
                cluster_.tell_progress(cat("waiting (clients can still write): ", *behind));
            }
            if (!situation->catch_up) { // else the look itself has waited
                cluster_.pause(limits_.poll);
            }
        }
    }

    /// For the history of moves. That it cannot be written is no reason not to move.
    void sign()
    {
        if (plan_.kind == MovePlan::Kind::writer) {
            const model::MoveRequest request{
                to_text(cluster_.requester()), cluster_.wall_clock_ms()};
            static_cast<void>(cluster_.set_private_attribute(
                request_attribute(), to_text(request), plan_.host, Deadline::after(limits_.read)));
        }
    }

    [[nodiscard]] std::string request_attribute() const
    {
        return model::attribute_name("request", look_.roles.database);
    }

    /// Plans on a quiet cluster: what is on its way could make the plan a mistake.
    std::variant<Reply, MovePlan> decide(const std::string& role, const std::string& host)
    {
        const auto deadline = Deadline::after(limits_.quiet);
        for (bool has_told = false;;) {
            const auto is_settled = look_for_a_plan();
            if (!is_settled) {
                return blind_reply(is_settled.error());
            }
            heed_withdrawn_score(host);
            auto decision = model::plan_move(
                look_.cluster.status,
                look_.roles,
                role,
                host,
                manner_ == MoveManner::forced,
                manner_ == MoveManner::killing);
            if (auto reply = reply_instead(decision)) {
                const bool may_pass =
                    manner_ != MoveManner::forced &&
                    model::lacks_only_its_score(look_.cluster.status, look_.roles, role, host);
                if (!may_pass || deadline.passed()) {
                    return *std::move(reply);
                }
                if (!std::exchange(has_told, true)) {
                    cluster_.tell_progress(
                        formatted("waiting for {} to report its promotion score", host));
                }
            } else if (*is_settled) {
                return std::get<MovePlan>(std::move(decision));
            } else if (deadline.passed()) {
                return Refused{formatted(
                    "ERROR: Can't move role '{}' to host '{}': the cluster is busy with other "
                    "changes. Try again in a moment.",
                    role,
                    host)};
            }
            if (cluster_.interrupted() != 0) {
                return interrupted_reply(cluster_);
            }
            cluster_.pause(limits_.poll);
        }
    }

    /// Whether a plan may rest on this look. A transition can end just after a look, which then has
    /// seen its middle: during a reload, for one, Pacemaker shows the writer as unpromoted.
    Result<bool> look_for_a_plan()
    {
        RETURN_IF_ERROR(look());
        if (manner_ == MoveManner::dry_run) {
            return true;
        }
        if (!is_quiet()) {
            return false;
        }
        RETURN_IF_ERROR(look());
        return true;
    }

    Result<> look()
    {
        auto seen = look_at_cluster(cluster_, name_, limits_);
        RETURN_IF_ERROR(seen);
        look_ = std::move(*seen);
        return {};
    }

    /// A score reaches the status a second after the attribute daemons. A withdrawal that arrived
    /// during the move would send the writer back and forth.
    void heed_withdrawn_score(const std::string& name)
    {
        const auto host = std::ranges::find(look_.roles.hosts, name, &model::Host::name);
        if (host == look_.roles.hosts.end() || host->promotion_score.value_or(0) <= 0) {
            return;
        }
        const auto scores = cluster_.read_private_attribute(
            cat("master-", look_.roles.database), Deadline::after(limits_.read));
        if (const auto score = parse_number<int>(model::value_of(scores, name));
            score && *score <= 0) {
            host->promotion_score = *score;
        }
    }

    bool is_quiet()
    {
        const auto& dc = look_.cluster.status.dc;
        const auto idle =
            dc.empty() ? Result<bool>(false) : cluster_.is_idle(dc, Deadline::after(limits_.read));
        return idle && *idle;
    }

    /// Looks again; what cannot be seen for a moment is no reason to give up.
    Result<> refresh()
    {
        auto status = cluster_.read_status(Deadline::after(limits_.read));
        RETURN_IF_ERROR(status);
        look_.cluster.status = std::move(*status);
        auto roles = model::view_roles(look_.cluster, name_);
        RETURN_IF_ERROR(roles);
        look_.roles = std::move(*roles);
        return {};
    }

    MoveProgress judge()
    {
        if (const auto seen = refresh(); !seen) {
            return {State::waiting, seen.error().message};
        }
        return model::judge_move(plan_, known_, look_.cluster.status, look_.roles);
    }

    /// The new writer's score follows its promotion by a second, and is had for less than a look.
    /// That it is the highest says enough, for finish() looks again.
    MoveProgress judge_quiet_cluster()
    {
        if (plan_.kind != MovePlan::Kind::writer) {
            return judge();
        }
        const auto scores =
            cluster_.read_scores(look_.roles.database, Deadline::after(limits_.read));
        if (!scores) {
            return judge();
        }
        const bool is_writer = model::has_highest_score(plan_, *scores);
        return {is_writer ? State::reached : State::waiting, ""};
    }

    MoveProgress watch_move()
    {
        const auto deadline = Deadline::after(limits_.move);
        cluster_.pause(limits_.first_look);
        MoveProgress progress{State::waiting, ""};
        for (int round = 1;; ++round) {
            if (round % rounds_to_look == 0) {
                progress = judge();
            } else if (is_quiet()) {
                progress = judge_quiet_cluster();
            }
            if (progress.state != State::waiting) {
                return progress;
            }
            if (cluster_.interrupted() != 0) {
                return {State::failed, "interrupted"};
            }
            if (deadline.passed()) {
                progress = judge(); // a look at the scores alone has no reason
                if (progress.state != State::waiting) {
                    return progress;
                }
                const auto seconds =
                    std::chrono::duration_cast<std::chrono::seconds>(limits_.move).count();
                return {
                    State::failed, formatted("timed out after {} s: {}", seconds, progress.reason)};
            }
            cluster_.pause(limits_.poll);
        }
    }

    /// Twice in a row: between a change of the configuration and the controller's notice of it the
    /// cluster looks idle. Another controller may have taken over when this one is not.
    void wait_until_quiet(Deadline deadline)
    {
        int busy = 0;
        for (int in_a_row = 0; in_a_row < 2 && !deadline.passed();) {
            const bool quiet = is_quiet();
            in_a_row = quiet ? in_a_row + 1 : 0;
            if (!quiet && ++busy % rounds_to_look == 0) {
                static_cast<void>(refresh());
            }
            cluster_.pause(limits_.poll);
        }
    }

    /// What is the case now, after the constraint has gone.
    Reply finish(MoveProgress progress)
    {
        const auto seen = refresh();
        if (progress.state == State::reached && seen) {
            const auto now = model::judge_move(plan_, known_, look_.cluster.status, look_.roles);
            // A balanced role may come back at once, as it does with MMM.
            if (plan_.kind == MovePlan::Kind::balanced || now.state == State::reached) {
                has_moved_ = true;
                return Reply{model::moved_reply(plan_)};
            }
            progress.reason = cat("the role did not stay on the new host: ", now.reason);
        }
        if (progress.state == State::reached && !seen) {
            progress.reason = "the role reached the new host, but the cluster did not answer when "
                              "asked whether the role is still there";
        }
        if (plan_.kind == MovePlan::Kind::writer) {
            static_cast<void>(cluster_.delete_attribute(
                request_attribute(), plan_.host, Deadline::after(limits_.read)));
        }
        return Refused{
            model::not_moved_reply(plan_, progress.reason, seen ? &look_.roles : nullptr),
            exit_status(cluster_)};
    }

    const CommandContext& context_;
    ControlCluster& cluster_;
    ControlServers& servers_;
    Limits limits_;
    std::string name_;
    MoveManner manner_;
    ClusterLook look_;
    MovePlan plan_;
    model::Followers followers_;
    bool has_waited_ = false;
    bool may_warm_ = false; ///< the servers were asked, and have nothing against the move
    bool has_moved_ = false;
    std::vector<model::FailedAction> known_;
};

} // namespace

Reply move_role(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    const auto& arguments = line.command->arguments;
    const auto manner = line.command->verb == Verb::move_role_by_force ? MoveManner::forced
                        : line.command->verb == Verb::move_role_now    ? MoveManner::now
                        : line.command->verb == Verb::switchover_now   ? MoveManner::killing
                                                                       : MoveManner::asking;
    return Move(context, limits, line.cluster, manner).run(arguments.at(0), arguments.at(1));
}

DecidedMove
decide_move(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    const auto& arguments = line.command->arguments;
    return Move(context, limits, line.cluster, MoveManner::dry_run)
        .only_decide(arguments.at(0), arguments.at(1));
}

Reply move_role_to(
    const std::string& cluster,
    const CommandContext& context,
    const Limits& limits,
    const std::string& role,
    const std::string& host)
{
    return Move(context, limits, cluster, MoveManner::asking).run(role, host);
}

} // namespace mmm::control
