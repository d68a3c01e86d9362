// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/accept_loss.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/forced_promotion.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace mmm::control {

namespace {

using model::ForcedOutcome;
using model::RefusedPromotion;

/// Between two lines that tell that it still waits.
constexpr std::chrono::seconds progress_interval{5};

class ForcedPromotion {
public:
    ForcedPromotion(ControlCluster& cluster, const Limits& limits, const CommandLine& line)
        : cluster_(cluster)
        , limits_(limits)
        , line_(line)
        , host_(line.command->arguments.front())
    {
    }

    Reply run()
    {
        auto found = find_refusal();
        if (auto* reply = std::get_if<Reply>(&found)) {
            // Without an answer of the cluster there is nothing to report.
            return reply->exit_status == 0 ? report(std::move(*reply), {}) : std::move(*reply);
        }
        const auto& refused = std::get<RefusedPromotion>(found);
        if (line_.command->verb == Verb::promote) {
            return report(
                Refused{
                    cat("ERROR: Can't promote '",
                        host_,
                        "': ",
                        refused.reason,
                        ". To promote it anyway and accept the loss: mmm_control promote "
                        "--accept-loss ",
                        host_)},
                refused.reason);
        }
        return override_refusal(refused);
    }

private:
    /// The answer when nothing is changed. Both forms end with the same status.
    [[nodiscard]] Reply report(Reply reply, std::string_view refusal) const
    {
        if (!line_.command->json) {
            return reply;
        }
        const auto writer = std::ranges::find_if(look_.roles.hosts, &model::Host::promoted);
        reply.output =
            Json::object(
                {{"host", host_},
                 {"writer", writer == look_.roles.hosts.end() ? Json() : Json(writer->name)},
                 {"refusal", Json::text_or_null(refusal)},
                 {"message", reply.output}})
                .spaced();
        return reply;
    }

    /// The cluster tries again after failure-timeout, and meanwhile no refusal may be on record.
    std::variant<Reply, RefusedPromotion> find_refusal()
    {
        auto deadline = Deadline::after(limits_.refusal);
        for (bool told = false;; told = true) {
            auto look = look_at_cluster(cluster_, line_.cluster, limits_);
            if (!look) {
                return blind_reply(look.error());
            }
            look_ = std::move(*look);
            auto decision = model::judge_forced_promotion(look_.cluster.status, look_.roles, host_);
            if (auto reply = reply_instead(decision)) {
                return *std::move(reply);
            }
            if (auto* refused = std::get_if<RefusedPromotion>(&decision)) {
                return std::move(*refused);
            }
            if (cluster_.interrupted() != 0) {
                return Refused{"ERROR: Interrupted. Nothing was changed.", exit_status()};
            }
            if (deadline.passed() || line_.command->verb == Verb::promote) {
                return Refused{
                    cat("ERROR: Can't promote '",
                        host_,
                        "': no refusal of its promotion is known, so there is nothing to "
                        "override. See: mmm_control why ",
                        host_,
                        ". For a normal switchover: mmm_control move_role writer ",
                        host_)};
            }
            if (!told) {
                cluster_.say(
                    "# No refused promotion is known at present; waiting for the next refusal.");
            }
            cluster_.pause(limits_.poll);
        }
    }

    Reply override_refusal(const RefusedPromotion& refused)
    {
        const auto who = cluster_.requester();
        cluster_.say(cat("# The promotion of '", host_, "' was refused: ", refused.reason));
        cluster_.say(
            "# Overriding the refusal. Any transactions that it names are lost; "
            "mmm_control history will record this.");
        cluster_.log(
            cat(who.user,
                " accepts on ",
                who.node,
                " that the promotion of ",
                host_,
                " may lose data: ",
                refused.reason));
        const auto known = look_.cluster.status.failures;
        if (auto begun = begin(who); !begun) {
            take_back();
            return Refused{cat("ERROR: ", begun.error().message)};
        }
        const auto outcome = wait(known);
        if (!outcome.promoted) {
            take_back();
            cluster_.log(cat("the promotion of ", host_, " failed: ", outcome.reason));
            return Refused{
                cat("ERROR: Host '", host_, "' could not be promoted: ", outcome.reason, "."),
                exit_status()};
        }
        cluster_.log(cat(host_, " was promoted, loss accepted by ", who.user));
        return Reply{
            cat("OK: Host '",
                host_,
                "' has been promoted. To see what may have been lost: mmm_control history")};
    }

    [[nodiscard]] std::string attribute(model::Stored what) const
    {
        return model::attribute_name(what, look_.roles.database);
    }

    /// The word first: the cluster tries again as soon as the failure is forgotten.
    Result<> begin(const model::Requester& who)
    {
        const auto deadline = Deadline::after(limits_.read);
        const auto now = cluster_.wall_clock_ms();
        RETURN_IF_ERROR(cluster_.set_private_attribute(
            attribute("accept-loss"),
            to_text(model::accept_loss(who, now / 1000)),
            host_,
            deadline));
        // For the history only.
        static_cast<void>(cluster_.set_private_attribute(
            attribute("request"), to_text(model::MoveRequest{to_text(who), now}), host_, deadline));
        // The clean-up waits for the stop that follows a refusal, and a server needs time to stop.
        return cluster_.clean_up(look_.roles.database, host_, Deadline::after(limits_.move));
    }

    /// What was not used must not be found by a later promotion.
    void take_back()
    {
        for (const auto what : std::to_array<model::Stored>({"accept-loss", "request"})) {
            static_cast<void>(
                cluster_.delete_attribute(attribute(what), host_, Deadline::after(limits_.read)));
        }
    }

    std::optional<ForcedOutcome> judge(const std::vector<model::FailedAction>& known)
    {
        const auto look = look_at_cluster(cluster_, line_.cluster, limits_);
        // What cannot be seen for a moment is no reason to give up.
        return look ? model::judge_forced_progress(host_, known, look->cluster.status, look->roles)
                    : std::nullopt;
    }

    ForcedOutcome wait(const std::vector<model::FailedAction>& known)
    {
        const auto deadline = Deadline::after(limits_.move);
        auto next_line = Deadline::after(progress_interval);
        for (;;) {
            if (auto outcome = judge(known)) {
                return *std::move(outcome);
            }
            if (cluster_.interrupted() != 0) {
                return {false, "interrupted"};
            }
            if (deadline.passed()) {
                const auto limit = std::chrono::duration_cast<std::chrono::seconds>(limits_.move);
                return {
                    false,
                    cat("not done within ", limit.count(), " s; see mmm_control why ", host_)};
            }
            if (next_line.passed()) {
                cluster_.say("# still waiting for the cluster");
                next_line = Deadline::after(progress_interval);
            }
            cluster_.pause(limits_.poll);
        }
    }

    int exit_status() { return cluster_.interrupted() == 0 ? 0 : 128 + cluster_.interrupted(); }

    ControlCluster& cluster_;
    const Limits& limits_;
    const CommandLine& line_;
    std::string host_;
    ClusterLook look_;
};

} // namespace

Reply promote(const CommandLine& line, ControlCluster& cluster, const Limits& limits)
{
    return ForcedPromotion(cluster, limits, line).run();
}

} // namespace mmm::control
