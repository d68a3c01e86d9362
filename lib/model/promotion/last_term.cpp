// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/last_term.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::model {

namespace {

bool has_replicated(const HostFacts& host)
{
    if (!host.facts || is_outside(host.name)) {
        return false;
    }
    const auto executed = host.facts->executed.of_writers();
    return host.facts->link ||
           (!executed.empty() && !executed.beyond_is_written_by(host.facts->identity, {}));
}

bool has_any_replicated(const PromotionView& view)
{
    return has_replicated(view.self) || std::ranges::any_of(view.peers, has_replicated);
}

} // namespace

LastTerm find_last_term(
    const Terms& terms,
    const RecordEpoch& epoch,
    std::string_view resource,
    std::vector<TermMark> seen)
{
    seen.push_back(epoch.last_mark());
    if (auto forgotten = terms.forgotten(seen)) {
        return {std::move(forgotten), Records::outdated};
    }
    const bool is_current = epoch.is_current(resource);
    if (auto last = terms.last()) {
        return is_current ? LastTerm{std::move(last)}
                          : LastTerm{without_promises(*last), Records::outdated};
    }
    if (is_current && epoch.last_term == terms_begin_anew) {
        return {std::nullopt, Records::restored};
    }
    return {std::nullopt, epoch.has_had_terms() ? Records::outdated : Records::none_yet};
}

std::vector<std::string> unheard_masters(const PromotionView& view)
{
    auto hosts = view.rules.masters;
    if (const auto& term = view.rules.record;
        term && !view.is_cut_over() && !contains(hosts, term->writer)) {
        hosts.push_back(term->writer);
    }
    std::erase_if(hosts, [&](const std::string& host) { return view.answer_of(host) != nullptr; });
    return hosts;
}

std::string find_unheard_node(const PromotionView& view, bool may_go_alone)
{
    auto unheard = unheard_masters(view);
    if (!view.is_lossless()) {
        // The last writer's silence is a gap of its own.
        std::erase_if(unheard, [&](const std::string& host) { return view.was_writer(host); });
    }
    const bool matters = view.is_lossless() ? may_go_alone : !view.is_cut_over();
    return matters && !unheard.empty() ? unheard.front() : "";
}

std::optional<Gap> gap_of_records(const PromotionView& view)
{
    const auto& rules = view.rules;
    const bool needs_masters = rules.records == Records::outdated ||
                               (rules.records == Records::none_yet && has_any_replicated(view));
    const auto unheard = needs_masters ? unheard_masters(view) : std::vector<std::string>();
    if (unheard.empty()) {
        return std::nullopt;
    }
    const auto names = join(unheard, " and ");
    return Gap{
        cat(names,
            unheard.size() == 1 ? " does" : " do",
            " not answer and may have the only copy of the last commits, because ",
            rules.record
                ? "the cluster's record of the last writer is missing or outdated (somebody has "
                  "removed a node or its attributes, or pushed a saved configuration)"
                : "the cluster has no record of which master was the last writer"),
        cat("bring ", names, " back")};
}

std::vector<Gap> gaps_without_record(const PromotionView& view, const Transactions& reach)
{
    std::vector<Gap> gaps;
    if (auto gap = gap_of_records(view)) {
        gaps.push_back(*std::move(gap));
    }
    if (view.rules.records != Records::outdated || !has_any_replicated(view)) {
        return gaps;
    }
    for (const auto& peer : view.peers) {
        const auto missing = peer.is_master && peer.facts
                                 ? lacking(peer.facts->executed.without(peer.facts->fed_in), reach)
                                 : Transactions();
        if (!missing.empty()) {
            gaps.push_back(
                {cat("the cluster has no record of which master was the last writer, and ",
                     peer.name,
                     " has transactions that ",
                     view.self.name,
                     " would lack (",
                     missing.to_text(),
                     ")"),
                 cat("let ", peer.name, " be the writer"),
                 false});
        }
    }
    return gaps;
}

} // namespace mmm::model
