// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/cut_over.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/version_rule.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>

namespace mmm::model {

namespace {

using SourceClosing = CutOverPlan::Closing;

Error no_cut_over(std::string reason)
{
    return Error{Errc::refused, std::move(reason)};
}

/// A source that is gone leaves links broken, and its hosts are as good as they can get.
bool can_take_part(const HostFacts& host, const HostFacts& source)
{
    if (!host.facts || host.quarantined) {
        return false;
    }
    return !source.facts || (host.replicates_from(source) && host.facts->link->running());
}

Result<SourceClosing> closing_of_silent(const CutOverSituation& at)
{
    const auto& source = at.source;
    if (source.denied) {
        return no_cut_over(
            cat("the source ",
                source.name,
                " is running, but denies this cluster access (",
                source.error,
                "); on the source, run the statements that \"mmm_site grants\" prints, or stop the "
                "source's server"));
    }
    if (!at.accepts_loss) {
        return no_cut_over(
            cat("the source ",
                source.name,
                " does not answer (",
                source.error,
                "), so it may still be writable and may have transactions that this cluster lacks; "
                "make sure that no client writes to the source, then discard those transactions: "
                "mmm_site promote --accept-loss"));
    }
    return SourceClosing::unknown;
}

Result<SourceClosing> closing_of(const CutOverSituation& at)
{
    const auto& source = at.source;
    if (!source.facts) {
        return closing_of_silent(at);
    }
    if (at.accepts_loss) {
        return no_cut_over(
            cat("the source ",
                source.name,
                " answers, so no transaction has to be lost; leave out --accept-loss"));
    }
    if (const auto& above = at.upstream;
        above && !at.is_of_cluster && !(above->facts && above->facts->read_only)) {
        return no_cut_over(
            cat("the source ",
                source.name,
                " replicates from ",
                above->name,
                ", which ",
                above->facts ? "is writable" : cat("cannot be queried (", above->error, ")"),
                "; make that server read-only, let the source catch up, and stop the source's "
                "replication"));
    }
    if (!source.facts->read_only) {
        if (!at.may_close_source) {
            return no_cut_over(
                cat("the source ",
                    source.name,
                    " is writable; to make it read-only: mmm_site promote --close-source"));
        }
        return at.is_of_cluster ? SourceClosing::by_its_cluster : SourceClosing::by_statement;
    }
    if (at.is_of_cluster && !at.has_handover) {
        return no_cut_over(
            cat("the source ",
                source.name,
                " is read-only, but its cluster may make it writable again at any moment; wait "
                "until that cluster has a writer, then: mmm_site promote --close-source"));
    }
    // An earlier try may have set read_only, and failed to stop the events and the sessions.
    return at.may_close_source && !at.is_of_cluster ? SourceClosing::by_statement
                                                    : SourceClosing::is_closed;
}

std::string closing_step(SourceClosing closing, const std::string& source)
{
    switch (closing) {
    case SourceClosing::by_its_cluster:
        return cat("ask the cluster at ", source, " to become read-only and to stay read-only");
    case SourceClosing::by_statement:
        return cat(
            "make ",
            source,
            " read-only, stop its scheduled events, and end its clients' sessions");
    case SourceClosing::unknown:
        return cat(
            "discard the transactions that only ",
            source,
            " has; this cluster cannot keep that source read-only");
    case SourceClosing::is_closed:
        break;
    }
    return cat(source, " is already read-only");
}

std::string way_back_step(const CutOverSituation& at, const ServerFacts& master)
{
    const auto& source = at.source;
    if (const auto why = why_no_way_back(*source.facts, master); !why.empty()) {
        return cat("no way back: ", why);
    }
    return at.is_of_cluster
               ? cat("the cluster at ", source.name, " then replicates from this cluster")
               : cat("make ", source.name, " replicate from this cluster");
}

} // namespace

std::string why_no_way_back(const ServerFacts& source, const ServerFacts& host)
{
    const auto old = series_of_version(source.version);
    const auto ours = series_of_version(host.version);
    return can_follow(old, ours) == CanFollow::yes ? std::string()
                                                   : cat(old ? display_name(*old) : source.version,
                                                         " cannot replicate from ",
                                                         ours ? display_name(*ours) : host.version);
}

std::string host_handing_back(const ClusterConfiguration& configuration, std::string_view resource)
{
    for (const auto& [host, attributes] : configuration.permanent_attributes) {
        if (!value_of(attributes, attribute_name("hand-back", resource)).empty()) {
            return host;
        }
    }
    return {};
}

Result<CutOverPlan> plan_cut_over(const CutOverSituation& situation)
{
    const auto closing = closing_of(situation);
    RETURN_IF_ERROR(closing);
    const auto& source = situation.source;
    CutOverPlan plan{*closing};
    const ServerFacts* master = nullptr;
    std::size_t ready = 0;
    for (const auto& host : situation.hosts) {
        if (!can_take_part(host, source)) {
            continue;
        }
        if (host.is_master) {
            plan.masters.push_back(host.name);
            master = &*host.facts;
        }
        if (host.is_master || (host.bystander.empty() && why_no_source(*host.facts).empty())) {
            ++ready;
        }
    }
    if (master == nullptr) {
        return no_cut_over(
            cat("no master replicates from the source ", source.name, "; see mmm_control why"));
    }
    if (ready < 2 && situation.durability == Durability::lossless) {
        return no_cut_over(
            "no second host that can acknowledge commits replicates from the source, so with "
            "durability=lossless commits would block; see mmm_control why");
    }
    if (source.facts && !source.facts->read_only) {
        plan.steps.push_back(
            cat("let ",
                join(plan.masters, " and "),
                " catch up while the source still accepts writes"));
    }
    plan.steps.push_back(closing_step(*closing, source.name));
    plan.steps.push_back(
        cat("promote ",
            join(plan.masters, " or "),
            source.facts ? ", after verifying that it has all of the source's transactions"
                         : " with all transactions that any host of this cluster has"));
    if (source.facts) {
        plan.steps.push_back(way_back_step(situation, *master));
    }
    return plan;
}

} // namespace mmm::model
