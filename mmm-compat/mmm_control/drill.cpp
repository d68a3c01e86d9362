// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/drill.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/system_certificates.h"
#include "lib/tools/model/control/move_plan.h"
#include "mmm-compat/mmm_control/move_role.h"
#include "mmm-compat/mmm_control/plan_lose.h"
#include "mmm-compat/mmm_control/rehearsal.h"
#include "mmm-compat/mmm_control/rehearsal_replies.h"
#include "mmm-compat/mmm_control/watch.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>
#include <variant>

namespace mmm::control {

namespace {

using model::DrillKind;

constexpr std::string_view usual_drill_account = "/etc/mmm-ha/drill.cnf";

/// So many of the probe's writes show that writes go on: half a second's.
constexpr std::size_t enough_probe_writes = 25;

/// Fencing, a boot and crash recovery may take so many times as long as a move.
constexpr int patience_with_a_host = 10;

DrillKind kind_of_drill(Verb verb)
{
    if (verb == Verb::drill) {
        return DrillKind::move;
    }
    return verb == Verb::drill_kill ? DrillKind::kill : DrillKind::fence;
}

class Drill {
public:
    Drill(const CommandLine& line, const CommandContext& context, const Limits& limits)
        : name_(line.cluster)
        , command_(*line.command)
        , context_(context)
        , cluster_(context.cluster)
        , rehearsal_(*context.rehearsal)
        , limits_(limits)
    {
    }

    Reply run()
    {
        if (const auto seen = look(); !seen) {
            return blind_reply(seen.error());
        }
        if (const auto begun = begin(); !begun) {
            return Refused{
                cat("ERROR: The drill was not started, and nothing was changed: ",
                    begun.error().message),
                exit_status(cluster_)};
        }
        result_.begun_at = cluster_.wall_clock_ms() / 1000;
        result_.way = probe_->way();
        if (!writes_go_on()) {
            fail("the test client's writes fail. Next: grant its account INSERT");
        }
        take_steps();
        clear_away();
        const auto text = drill_reply(result_);
        cluster_.log(cat(to_text(cluster_.requester()), ": ", join(split(text, "\n"), ";")));
        Reply reply{command_.json ? drill_json(result_) : text, exit_status(cluster_)};
        reply.is_bad_news = !result_.has_passed();
        return reply;
    }

private:
    Result<> look()
    {
        auto seen = look_at_cluster(cluster_, name_, limits_);
        RETURN_IF_ERROR(seen);
        look_ = *std::move(seen);
        return {};
    }

    Result<model::DrillPlan> decide()
    {
        const auto node = rehearsal_.node_name(Deadline::after(limits_.read));
        RETURN_IF_ERROR(node);
        now_ = rehearsal_.observe(look_.cluster, look_.roles, Deadline::after(limits_.read));
        forecast_ = forecast_of(rehearsal_, now_, {now_.roles.writer()}, limits_);
        return model::plan_drill(kind_of_drill(command_.verb), now_, forecast_, *node);
    }

    /// The answer may come minutes later, so the cluster is judged again.
    Result<> ask()
    {
        const auto probe = cat(probe_->table(), " through ", probe_->way());
        if (!rehearsal_.confirm(drill_question(result_.plan, forecast_, probe))) {
            return Error{
                Errc::refused, "the drill was not confirmed. Next: answer y, or add --yes"};
        }
        const auto seen = look();
        const auto plan = seen ? decide() : seen.error();
        if (plan && *plan != result_.plan) {
            return Error{
                Errc::conflict, "the cluster has changed meanwhile. Next: run the command again"};
        }
        RETURN_IF_ERROR(plan);
        return {};
    }

    Result<> begin()
    {
        auto plan = decide();
        RETURN_IF_ERROR(plan);
        result_.plan = *std::move(plan);
        const auto& files = command_.arguments;
        auto probe = rehearsal_.prepare_probe(
            files.empty() ? std::string(usual_drill_account) : files.front(), now_, result_.plan);
        RETURN_IF_ERROR(probe);
        probe_ = *std::move(probe);
        if (!command_.yes) {
            RETURN_IF_ERROR(ask());
        }
        return cluster_.interrupted() != 0 ? Error{Errc::refused, "interrupted"} : probe_->start();
    }

    void take_steps()
    {
        const auto& plan = result_.plan;
        if (plan.kind == DrillKind::move) {
            step("move", [&] { move_to(plan.successor); });
        } else {
            step(plan.kind == DrillKind::kill ? "kill" : "fence", [&] { strike(); });
            step("return", [&] { await_return(); });
        }
        // A preferred host has taken the role back by itself.
        if (writer() != plan.writer) {
            step("move", [&] { move_to(plan.writer); });
        }
    }

    /// Measures from the last write before the action until writes go on after it.
    void step(std::string what, const std::function<void()>& action)
    {
        if (cluster_.interrupted() != 0 && result_.problems.empty()) {
            fail("interrupted");
        }
        if (!result_.has_passed()) {
            return;
        }
        const auto first = probe_->acknowledged().size() - 1;
        model::DrillStep done{std::move(what), writer(), {}, std::nullopt, std::nullopt};
        action();
        const bool are_back = writes_go_on();
        const auto writes = probe_->acknowledged();
        static_cast<void>(look());
        done.to = writer();
        if (are_back) {
            done.without_writes = model::longest_pause(std::span(writes).subspan(first));
        } else {
            fail("the test client still cannot write. Next: mmm_control why");
        }
        if (auto rows = probe_->read_rows()) {
            const auto before = missing_.size();
            for (const auto number : model::missing_writes(writes, *std::move(rows))) {
                missing_.insert(number);
            }
            done.lost = missing_.size() - before;
        } else {
            fail(cat("could not count the test client's rows: ", rows.error().message));
        }
        result_.steps.push_back(std::move(done));
    }

    void move_to(const std::string& host)
    {
        cluster_.tell_progress(cat("moving the writer to ", host));
        const auto reply = move_role_to(name_, context_, limits_, result_.plan.role, host);
        if (!look() || writer() != host) {
            fail(
                cat("move_role answered: ",
                    reply.output,
                    reply.error.empty() ? "" : "; ",
                    reply.error));
        }
    }

    void strike()
    {
        const auto& plan = result_.plan;
        const bool kills = plan.kind == DrillKind::kill;
        cluster_.tell_progress(cat(kills ? "killing the server of " : "fencing ", plan.writer));
        const auto deadline = Deadline::after(limits_.move * patience_with_a_host);
        const auto done = kills ? rehearsal_.kill_server(now_, deadline)
                                : rehearsal_.fence(plan.writer, deadline);
        if (!done) {
            fail(
                cat(kills ? "could not kill the server: " : "could not fence the host: ",
                    done.error().message));
            return;
        }
        // A signal does not end this wait: nothing can be counted or removed without a writer.
        const auto has_moved = [&] {
            return look() && !writer().empty() && writer() != plan.writer;
        };
        if (!wait_until(limits_.move, has_moved)) {
            fail("no other host has taken over. Next: mmm_control why");
        } else if (writer() != plan.successor) {
            fail(
                cat(writer(),
                    " has taken over, but the expected new writer was ",
                    plan.successor,
                    ". Next: mmm_control why ",
                    plan.successor));
        }
    }

    void await_return()
    {
        const auto& plan = result_.plan;
        cluster_.tell_progress(cat("waiting until ", plan.writer, " is back and ONLINE"));
        const auto is_back = [&] {
            return writer() == plan.writer ||
                   std::holds_alternative<model::MovePlan>(
                       model::plan_move(look_.cluster.status, look_.roles, plan.role, plan.writer));
        };
        const auto needs_operator = [&] {
            const auto* host = look_.roles.find_host(plan.writer);
            return host == nullptr || host->why() == model::HostReason::quarantine ||
                   host->why() == model::HostReason::flapping;
        };
        wait_until(limits_.move * patience_with_a_host, [&] {
            return cluster_.interrupted() != 0 || (look() && (is_back() || needs_operator()));
        });
        if (!is_back()) {
            fail(
                cat(cluster_.interrupted() != 0 ? "interrupted; " : "",
                    plan.writer,
                    " is not ONLINE again. Next: mmm_control why ",
                    plan.writer));
        }
    }

    void clear_away()
    {
        const auto& plan = result_.plan;
        Result<> removed;
        wait_until(limits_.quiet, [&] { return (removed = probe_->remove()).has_value(); });
        if (!removed) {
            fail(
                cat("could not drop the test table: ",
                    removed.error().message,
                    ". Next: DROP TABLE ",
                    probe_->table()));
        }
        result_.acknowledged = probe_->acknowledged().size();
        result_.failed_requests = probe_->failed_requests();
        result_.writer = look() ? writer() : std::string();
        if (!result_.writer.empty() && result_.writer != plan.writer) {
            fail(
                cat("the writer was not moved back. Next: mmm_control move_role ",
                    plan.role,
                    " ",
                    plan.writer));
        }
    }

    bool writes_go_on()
    {
        const auto goal = probe_->acknowledged().size() + enough_probe_writes;
        return wait_until(limits_.move, [&] { return probe_->acknowledged().size() >= goal; });
    }

    bool wait_until(std::chrono::milliseconds limit, const std::function<bool()>& holds)
    {
        const auto deadline = Deadline::after(limit);
        while (!holds()) {
            if (deadline.passed()) {
                return false;
            }
            // A look takes time from the hosts whose speed is being measured.
            cluster_.pause(limits_.first_look / 2);
        }
        return true;
    }

    [[nodiscard]] std::string writer() const { return look_.roles.writer(); }

    void fail(std::string problem) { result_.problems.push_back(std::move(problem)); }

    std::string name_;
    const Command& command_;
    const CommandContext& context_;
    ControlCluster& cluster_;
    Rehearsal& rehearsal_;
    Limits limits_;
    ClusterLook look_;
    model::LossSituation now_;
    model::LossForecast forecast_;
    std::unique_ptr<WriteProbe> probe_;
    model::DrillResult result_;
    std::set<std::uint64_t> missing_;
};

} // namespace

Reply drill(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    db::skip_system_certificates(); // in a pause the test client logs in dozens of times a second
    return Drill(line, context, limits).run();
}

} // namespace mmm::control
