// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/plan.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

namespace mmm::model {

namespace {

struct StepText {
    std::string operator()(const StartApplier&) const { return "start the replication SQL thread"; }

    std::string operator()(const ApplyKeptRelayLog& step) const
    {
        return cat("apply the existing relay log from ", step.from.to_text());
    }

    std::string operator()(const ApplyDelayedRelayLog&) const
    {
        return "apply the relay log without the replication delay";
    }

    std::string operator()(const WaitUntilApplied& step) const
    {
        return cat("wait until ", step.transactions.to_text(), " of ", step.from, " is applied");
    }

    std::string operator()(const WaitUntilPlaceApplied& step) const
    {
        return cat("wait until ", step.place.to_text(), " of ", step.from, " is applied");
    }

    std::string operator()(const DrainRelayLog&) const { return "apply the rest of the relay log"; }

    std::string operator()(const StopReplication&) const { return "stop replication"; }

    std::string operator()(const ReplicateFrom& step) const
    {
        const auto place = step.place ? cat(" from ", step.place->to_text(), " on") : "";
        const auto* delay = step.at_once ? " without a delay" : "";
        return cat(
            "replicate from ",
            step.host,
            " (",
            step.address,
            ")",
            place,
            delay,
            step.limit.empty() ? "" : ", without its local writes that change data");
    }

    std::string operator()(const WaitUntilSourceApplied& step) const
    {
        return cat("wait until ", step.host, " has applied ", step.transactions.to_text());
    }

    std::string operator()(const MoveReceiver& step) const
    {
        return cat("point the replication I/O thread at ", step.host, " (", step.address, ")");
    }

    std::string operator()(const StartReplication&) const { return "start replication"; }

    std::string operator()(const ForgetSource&) const { return "remove the replication settings"; }

    std::string operator()(const RequireAcknowledgement& step) const
    {
        return cat(
            "enable semi-synchronous replication",
            step.durability == Durability::lossless ? "" : " (with a timeout)");
    }

    std::string operator()(const TakeOverEvents& step) const
    {
        const bool named = step.enabled && !step.enabled->empty();
        return cat(
            "take over the scheduled events",
            named ? " " : "",
            named ? join(*step.enabled, ", ") : "");
    }

    std::string operator()(const LeaveOutNumbers&) const
    {
        return "skip the GTID sequence numbers of lost transactions";
    }

    std::string operator()(const OpenForWrites&) const { return "make the server writable"; }

    std::string operator()(const LetCatchUp& step) const
    {
        return cat("let ", step.host, " catch up");
    }

    std::string operator()(const EndIdleSessions&) const
    {
        return "end the idle sessions, if there are many";
    }

    std::string operator()(const LetTransactionsFinish&) const
    {
        return "let short transactions finish";
    }

    std::string operator()(const StopEvents&) const { return "stop the scheduled events"; }

    std::string operator()(const CloseForWrites&) const { return "make the server read-only"; }

    std::string operator()(const EndClientSessions&) const { return "end the clients' sessions"; }

    std::string operator()(const StopAcknowledgement&) const
    {
        return "stop waiting for semi-sync acknowledgements";
    }
};

struct DecisionText {
    std::string operator()(const Plan& plan) const
    {
        std::string out;
        for (const auto& step : plan.steps) {
            out += cat(to_text(step), "\n");
        }
        for (const auto& reason : plan.reasons) {
            out += cat("# ", reason, "\n");
        }
        for (const auto* losses : {&plan.accepted_loss, &plan.possible_loss}) {
            for (const auto& loss : *losses) {
                out += cat("! ", loss, "\n");
            }
        }
        return out;
    }

    std::string operator()(const Refusal& refusal) const
    {
        return cat(refusal.quarantine ? "quarantine: " : "refuse: ", refusal.reason, "\n");
    }
};

} // namespace

std::string to_text(const Step& step)
{
    return std::visit(StepText{}, step);
}

std::string to_text(const Decision& decision)
{
    return std::visit(DecisionText{}, decision);
}

} // namespace mmm::model
