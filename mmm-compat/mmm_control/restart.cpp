// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/restart.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/format.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/model/host/reported_settings.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/control/running_transfers.h"
#include "mmm-compat/mmm_control/early_flush.h"
#include "mmm-compat/mmm_control/move_role.h"
#include "mmm-compat/mmm_control/watch.h"

#include <algorithm>
#include <utility>

namespace mmm::control {

namespace {

using RestartPhase = model::RestartMark::Phase;

constexpr int measurements_in_a_wait = 20;

Error not_restarted(std::string why)
{
    return Error{Errc::refused, std::move(why)};
}

class RollingRestart {
public:
    RollingRestart(const CommandLine& line, const CommandContext& context, const Limits& limits)
        : line_(line)
        , command_(*line.command)
        , context_(context)
        , cluster_(context.cluster)
        , limits_(limits)
    {
    }

    Reply run()
    {
        if (const auto seen = refresh(); !seen) {
            return blind_reply(seen.error());
        }
        if (!names_unknown_host()) {
            wait_for_end_of_transfer();
        }
        if (names_unknown_host()) { // also a host that was removed during the wait
            return Refused{cat("ERROR: Unknown host name '", command_.arguments.front(), "'!")};
        }
        choose_hosts();
        if (const auto possible = check_all(); !possible) {
            return Refused{
                formatted(
                    "ERROR: Can't restart {}, so nothing was changed: {}.",
                    host_,
                    possible.error().message),
                exit_status(cluster_)};
        }
        for (const auto& name : left_) {
            host_ = name;
            tell_changes();
        }
        while (!left_.empty()) {
            host_ = model::next_to_restart(scene(), left_);
            if (const auto done = restart_host(); !done) {
                return failure(done.error().message);
            }
            if (is_paused_) {
                return success();
            }
            std::erase(left_, host_);
            restarted_.push_back(host_);
        }
        const auto forgotten = forget_marks();
        return forgotten ? success() : failure(forgotten.error().message);
    }

private:
    [[nodiscard]] bool is_of_all() const { return command_.arguments.empty(); }

    [[nodiscard]] bool names_unknown_host() const
    {
        return !is_of_all() && look_.roles.find_host(command_.arguments.front()) == nullptr;
    }

    model::RestartScene scene()
    {
        return {look_.cluster, look_.roles, cluster_.wall_clock_ms() / 1000};
    }

    /// The servers are asked only if the hosts' reports alone speak against the restart.
    std::optional<std::string> obstacle_to_restart()
    {
        auto now = scene();
        if (!model::obstacle_to_restart(now, host())) {
            return std::nullopt;
        }
        if (const auto asked = observe()) {
            now.acknowledging = model::acknowledging_hosts(*asked);
        }
        return model::obstacle_to_restart(now, host());
    }

    /// refresh() keeps no look that lacks the host.
    [[nodiscard]] const model::Host& host() const { return *look_.roles.find_host(host_); }

    Result<> refresh()
    {
        auto look = look_at_cluster(cluster_, line_.cluster, limits_);
        RETURN_IF_ERROR(look);
        for (const auto& name : left_) {
            if (look->roles.find_host(name) == nullptr) {
                return not_restarted(cat("'", name, "' is no longer a host of the cluster"));
            }
        }
        look_ = std::move(*look);
        return {};
    }

    /// A move or a start keeps Pacemaker busy, and one slow answer must not end the work half-way.
    Result<> refresh_between_steps()
    {
        Result<> seen;
        static_cast<void>(watch(cluster_, limits_, [&]() -> std::string {
            seen = refresh();
            return !seen && seen.error().code == Errc::timeout ? seen.error().message : "";
        }));
        return seen;
    }

    /// mmm_clone says OK before the old data is gone, and a runbook goes on at once. A transfer
    /// that outlasts the wait is an obstacle like any other.
    void wait_for_end_of_transfer()
    {
        if (!model::is_transfer_ending(look_.cluster.status)) {
            return;
        }
        cluster_.tell_progress("waiting: the last mmm_clone is still cleaning up");
        auto limits = limits_;
        limits.move = limits_.restart;
        static_cast<void>(watch(cluster_, limits, [&]() -> std::string {
            const bool is_over = refresh() && !model::is_transfer_ending(look_.cluster.status);
            return is_over ? "" : "the end of the transfer";
        }));
    }

    void choose_hosts()
    {
        if (!is_of_all()) {
            left_ = command_.arguments;
            return;
        }
        for (const auto& each : look_.roles.hosts) {
            const auto mark = model::standing_mark(scene(), each);
            if (mark && mark->phase == RestartPhase::done) {
                skipped_.push_back(each.name);
                cluster_.tell_progress(formatted(
                    "{}: skipped, already restarted at {}",
                    each.name,
                    local_time_and_zone(mark->at)));
            } else if (
                !command_.only_pending || mark ||
                !model::waiting_on(look_.cluster, look_.roles, each).empty()) {
                left_.push_back(each.name);
            }
        }
    }

    /// What is known beforehand shall not end the work half-way. A host that is half-way already
    /// is brought back whatever the others do.
    Result<> check_all()
    {
        if (left_.empty()) {
            return {};
        }
        host_ = model::next_to_restart(scene(), left_);
        const auto asked = observe();
        if (!asked) {
            return Error(asked.error()).during("could not query the servers");
        }
        if (phase() != RestartPhase::done) {
            return {};
        }
        // A restart may drop the relay log, which may be the only copy of the last commits.
        if (const auto& facts = asked->candidate.facts;
            scene().lacks_writer() && (is_of_all() || !facts || !facts->unapplied().empty())) {
            return not_restarted(cat(
                "there is no writer",
                is_of_all() ? ""
                            : ", and the host may have transactions that it has not applied yet",
                ". Next: mmm_control why"));
        }
        for (const auto& name : left_) {
            host_ = name;
            if (auto obstacle = obstacle_to_restart()) {
                return not_restarted(std::move(*obstacle));
            }
            if (is_of_all() && host().state != model::HostState::online) {
                return not_restarted(
                    cat("the host is ", to_text(host().state), ". Next: mmm_control why ", name));
            }
            RETURN_IF_ERROR(check_memory());
        }
        return {};
    }

    /// A server that fails is restarted whatever it holds.
    Result<> check_memory()
    {
        if (host().state != model::HostState::online) {
            return {};
        }
        auto memory = context_.servers.read_memory(look_.roles, host_, soon());
        if (!memory) {
            return Error(memory.error()).during("could not query its temporary and MEMORY tables");
        }
        if (command_.empties_memory_tables) {
            memory->memory_tables.clear();
        }
        auto obstacle = model::obstacle_in_memory(*memory, look_.roles);
        return obstacle ? not_restarted(std::move(*obstacle)) : Result<>();
    }

    /// Of all hosts before the first one stops, so that the operator can still interrupt.
    void tell_changes()
    {
        if (!host().running) {
            return;
        }
        if (const auto waiting = model::waiting_on(look_.cluster, look_.roles, host());
            !waiting.empty()) {
            tell(describe(waiting));
        }
        const auto running = context_.servers.read_settings(look_.roles, host_, soon());
        const auto reports = cluster_.read_private_attribute(
            model::attribute_name("variables", look_.roles.database), soon());
        const auto kept = model::ReportedSettings::parse(model::value_of(reports, host_)).in_force;
        if (!running) {
            tell(formatted(
                "could not check for values changed with SET GLOBAL: {}", running.error().message));
        } else if (const auto lines = model::set_at_run_time(*running, kept); !lines.empty()) {
            tell(formatted(
                "these SET GLOBAL values will be lost unless they are also in my.cnf: {}",
                join(lines, ", ")));
        }
    }

    /// `done` also for a host whose restart has not begun, or has come to its end by itself: who
    /// names a host that serves wants it restarted.
    RestartPhase phase()
    {
        const auto mark = model::standing_mark(scene(), host());
        const bool serves = !is_of_all() && host().state == model::HostState::online;
        if (mark && mark->phase == RestartPhase::failed) { // the mending may need a new start
            return !is_of_all() && host().running ? RestartPhase::done : RestartPhase::starting;
        }
        return mark && !serves ? mark->phase : RestartPhase::done;
    }

    Result<> restart_host()
    {
        if (cluster_.interrupted() != 0) {
            return not_restarted("interrupted before the restart began");
        }
        if (phase() != RestartPhase::starting) {
            RETURN_IF_ERROR(stop());
            if (command_.pause) {
                tell("the server is stopped. Press Enter to start it");
                is_paused_ = !context_.wait_for_operator();
            }
            if (is_paused_) {
                return {};
            }
        }
        return start();
    }

    Result<> stop()
    {
        if (!host().standby || phase() != RestartPhase::stopping) {
            RETURN_IF_ERROR(begin_standby());
        }
        auto stopped = wait([&] { return missing_stop(); });
        stop_remark_ = stopped ? model::remark_on_stop(latest("reason", host().reason)) : "";
        if (!stop_remark_.empty()) {
            tell(stop_remark_);
            cluster_.log(cat("restart of ", host_, ": ", stop_remark_));
        }
        if (stopped || cluster_.interrupted() == 0) {
            return stopped;
        }
        // Nobody would be there to end the standby.
        RETURN_IF_ERROR(write("standby", ""));
        RETURN_IF_ERROR(mark(std::nullopt));
        return not_restarted(
            "interrupted; the node was taken out of standby, so the server will start again");
    }

    std::string missing_stop()
    {
        if (!model::is_shutting_down(host().progress)) {
            if (!model::is_stopped(scene(), host_)) {
                return "the server has not stopped yet";
            }
            const auto progress = model::HostProgress::parse(latest("progress", ""));
            if (!progress || !model::is_shutting_down(*progress)) {
                return {};
            }
        }
        return "the server is still shutting down";
    }

    /// A report reaches the cluster's status later than the attribute daemons, and perhaps later
    /// than the end of the action that it belongs to.
    std::string latest(model::Stored what, const std::string& in_status)
    {
        const auto values = cluster_.read_private_attribute(
            model::attribute_name(what, look_.roles.database), soon());
        const auto value = values.find(host_);
        return value == values.end() ? in_status : value->second;
    }

    Result<> begin_standby()
    {
        if (auto obstacle = obstacle_to_restart()) {
            return not_restarted(std::move(*obstacle));
        }
        if (host().promoted) {
            RETURN_IF_ERROR(move_writer());
        }
        flush_before_stop(context_, limits_, look_.roles, host_);
        if (cluster_.interrupted() != 0) {
            return not_restarted("interrupted before the server was stopped");
        }
        RETURN_IF_ERROR(check_memory());
        // Noted first and then looked at again: of two such commands one sees the other.
        auto free = mark(RestartPhase::stopping);
        free = free ? refresh_between_steps() : free;
        if (free && host().promoted) {
            free = not_restarted("it has just become the writer");
        } else if (auto obstacle = obstacle_to_restart(); free && obstacle) {
            free = not_restarted(std::move(*obstacle));
        }
        if (!free) {
            static_cast<void>(mark(std::nullopt)); // one that stays is told by `why`
            return free;
        }
        tell("stopping the server");
        const auto who = cluster_.requester();
        cluster_.log(formatted("{}@{} restarted {}", who.user, who.node, host_));
        return write("standby", "on");
    }

    /// In a standby of the writer, clients would also wait for the shutdown of its server.
    Result<> move_writer()
    {
        const auto successor = model::successor_for_restart(scene(), host());
        RETURN_IF_ERROR(successor);
        tell(formatted("switching over to {}", *successor));
        const auto role =
            std::ranges::find_if(look_.roles.roles, &model::ClusterRole::follows_promoted)->name;
        const auto reply = move_role_to(line_.cluster, context_, limits_, role, *successor);
        if (!reply.error.empty()) {
            cluster_.tell_progress(reply.error);
        }
        RETURN_IF_ERROR(refresh_between_steps());
        const auto* moved = look_.roles.find_role(role); // the configuration may have lost it
        if (host().promoted || moved == nullptr || !moved->is_on(*successor)) {
            cluster_.tell_progress(reply.output);
            return not_restarted(formatted(
                "the switchover to {0} failed. Next: mmm_control plan move_role {1} {0}",
                *successor,
                role));
        }
        return cluster_.interrupted() == 0 ? Result<>()
                                           : not_restarted("interrupted after the switchover");
    }

    Result<> start()
    {
        tell("starting the server");
        // A start that has failed keeps the server away until somebody has the cluster forget it.
        auto done = refresh_between_steps();
        done =
            done && has_failures() ? cluster_.clean_up(look_.roles.database, host_, soon()) : done;
        done = done ? refresh_between_steps() : done;
        const auto known = look_.cluster.status.failures;
        done = done ? mark(RestartPhase::starting) : done;
        done = done ? write("standby", "") : done;
        done = done ? wait([&] { return missing_comeback(known); }) : done;
        if (!done) {
            if (cluster_.interrupted() == 0 && !host().standby) {
                static_cast<void>(mark(RestartPhase::failed));
            }
            return not_restarted(
                cat("the host is not back in service: ",
                    done.error().message,
                    ". Next: mmm_control why ",
                    host_));
        }
        tell(scene().lacks_writer() ? "the server is running again" : "back ONLINE and caught up");
        done = mark(RestartPhase::done);
        RETURN_IF_ERROR(done);
        return refresh_between_steps();
    }

    [[nodiscard]] bool has_failures() const
    {
        return !host().running &&
               std::ranges::any_of(look_.cluster.status.failure_counts, [&](const auto& each) {
                   return each.resource == look_.roles.database && each.node == host_;
               });
    }

    Result<std::string> missing_comeback(const std::vector<model::FailedAction>& known)
    {
        using enum model::Comeback::State;
        auto comeback = model::judge_comeback(scene(), host(), known);
        if (comeback.state == failed) {
            return not_restarted(std::move(comeback.reason));
        }
        if (comeback.state == needs_order) {
            const model::AdminOrder order{model::AdminOrder::Kind::online, *host().state_since};
            RETURN_IF_ERROR(
                write(model::attribute_name("admin", look_.roles.database), to_text(order)));
        }
        // Of a host that is far behind, only the servers know whether it gains.
        if (comeback.state == waiting && host().running && next_measurement_.passed()) {
            next_measurement_ = Deadline::after(limits_.restart / measurements_in_a_wait);
            static_cast<void>(observe());
        }
        if (comeback.state != online || host().promoted || scene().lacks_writer()) {
            return std::move(comeback.reason);
        }
        if (!host().source.empty()) {
            const bool is_near = host().source_lag && *host().source_lag <= 1;
            return is_near ? std::string() : cat("it is ", model::lag_behind_source(host()));
        }
        const auto seen = observe();
        RETURN_IF_ERROR(seen);
        return model::missing_catch_up(*seen);
    }

    Result<model::MoveSituation> observe()
    {
        model::MovePlan plan;
        plan.host = host_;
        auto seen = context_.servers.observe_move(
            look_.cluster, look_.roles, plan, Deadline::after(limits_.servers));
        if (seen && headway_.is_made(*seen)) {
            patience_ = Deadline::after(limits_.restart);
        }
        return seen;
    }

    /// Until nothing is missing, or the host has made no progress for limits_.restart. What cannot
    /// be seen for a moment is no reason to give up.
    Result<> wait(const std::function<Result<std::string>()>& find_missing)
    {
        constexpr std::chrono::seconds between_lines{10};
        headway_ = {};
        patience_ = Deadline::after(limits_.restart);
        next_measurement_ = Deadline::after(limits_.restart / measurements_in_a_wait);
        // A look takes time from the host that starts.
        for (auto silence = Deadline::after(between_lines);; cluster_.pause(3 * limits_.poll)) {
            const auto seen = refresh();
            const auto missing = seen ? find_missing() : seen.error().message;
            RETURN_IF_ERROR(missing);
            if (missing->empty()) {
                return {};
            }
            if (cluster_.interrupted() != 0) {
                return not_restarted(cat(*missing, " (interrupted)"));
            }
            if (seen && headway_.is_made(scene(), host())) {
                patience_ = Deadline::after(limits_.restart);
            } else if (patience_.passed()) {
                const auto time = std::chrono::duration_cast<std::chrono::seconds>(limits_.restart);
                return not_restarted(cat(*missing, " (no progress for ", time.count(), " s)"));
            }
            if (silence.passed()) {
                silence = Deadline::after(between_lines);
                tell(cat("waiting: ", *missing));
            }
        }
    }

    /// One host's restart is also that host's part of an unfinished restart of all.
    Result<> forget_marks()
    {
        const bool others_are_done = std::ranges::any_of(look_.roles.hosts, [&](const auto& each) {
            return each.name != host_ && model::standing_mark(scene(), each);
        });
        if (!is_of_all() && others_are_done) {
            return {};
        }
        auto all = restarted_;
        all.append_range(skipped_);
        for (const auto& name : all) {
            host_ = name;
            RETURN_IF_ERROR(mark(std::nullopt));
        }
        return {};
    }

    Result<> mark(std::optional<RestartPhase> phase)
    {
        return write(
            model::attribute_name("restart", look_.roles.database),
            phase ? to_text(model::RestartMark{*phase, scene().now}) : "");
    }

    Result<> write(const std::string& name, const std::string& value)
    {
        return cluster_.set_permanent_attribute(name, value, host_, soon());
    }

    [[nodiscard]] Deadline soon() const { return Deadline::after(limits_.read); }

    void tell(std::string_view what) { cluster_.tell_progress(cat(host_, ": ", what)); }

    Reply failure(std::string_view why)
    {
        const auto progress =
            restarted_.empty() && skipped_.empty()
                ? ""
                : formatted(" Run the same command again to continue with {}.", join(left_, ", "));
        return Refused{
            formatted("ERROR: Can't restart {}: {}.{}", host_, why, progress),
            exit_status(cluster_)};
    }

    Reply success()
    {
        const auto writer = look_.roles.writer();
        if (command_.json) {
            return Reply{
                Json::object({{"restarted", restarted_},
                              {"restarted_before", skipped_},
                              {"left", left_},
                              {"paused", is_paused_ ? host_ : Json()},
                              {"writer", Json::text_or_null(writer)}})
                    .compact(),
                exit_status(cluster_)};
        }
        if (is_paused_) {
            return Reply{
                formatted(
                    "PAUSED: {} is stopped{}. Next: mmm_control {}",
                    host_,
                    stop_remark_.empty() ? "" : formatted(" ({})", stop_remark_),
                    is_of_all() ? line_.line : cat("restart ", host_)),
                exit_status(cluster_)};
        }
        auto all = skipped_;
        all.append_range(restarted_);
        if (all.empty()) {
            return Reply{"OK: No host needs a restart."};
        }
        return Reply{
            writer.empty()
                ? formatted("OK: Restarted {}.", join(all, ", "))
                : formatted("OK: Restarted {}. {} is the writer.", join(all, ", "), writer)};
    }

    const CommandLine& line_;
    const Command& command_;
    const CommandContext& context_;
    ControlCluster& cluster_;
    Limits limits_;
    ClusterLook look_;
    std::string host_; ///< whose turn it is
    std::vector<std::string> left_;
    std::vector<std::string> restarted_;
    std::vector<std::string> skipped_; ///< an earlier command has restarted them
    bool is_paused_ = false;
    std::string stop_remark_;
    // Of the present wait:
    model::RestartHeadway headway_;
    Deadline patience_ = Deadline::after({});
    Deadline next_measurement_ = Deadline::after({});
};

} // namespace

Reply restart(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    return RollingRestart(line, context, limits).run();
}

} // namespace mmm::control
