// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/late_records.h"

#include "lib/base/cat.h"
#include "lib/model/promotion/obstacles.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// The host has told what it holds, its relay log included.
bool has_answered_whole(const PromotionView& view, const std::string& host)
{
    const auto* answer = view.answer_of(host);
    return answer != nullptr && !answer->unread;
}

/// The same, and the host does not apply relay log of which nobody can tell the end.
bool has_told_all(const PromotionView& view, const std::string& host)
{
    return host == view.self.name ||
           (has_answered_whole(view, host) && !applying_host({*view.answer_of(host)}));
}

/// `masters` are those that may have been the writer since.
bool shows_writer_among(
    const std::vector<std::string>& masters, const HostFacts& host, const PromotionView& view)
{
    if (masters.empty() || !host.facts) {
        return false;
    }
    const auto& rules = view.rules;
    const auto theirs = host.facts->held().without(host.facts->fed_in);
    const auto ours = view.self.facts->held();
    if (!theirs.of_writers().within(ours)) {
        return !theirs.beyond_is_written_by(host.facts->identity, ours);
    }
    const auto& link = host.facts->link;
    const auto& own = rules.last_writer_address;
    // The source may as well be the writer before the candidate. A master that has left has its
    // last term on record; waiting for that master, the two would be refused and stopped in turn.
    const auto may_be_later_source = [&](const std::string& master) {
        return !rules.departed.contains(master) &&
               (own.empty() ? link->source_host == rules.late->other_masters.at(master)
                            : link->source_host != own);
    };
    return link && std::ranges::any_of(masters, may_be_later_source);
}

/// None unless the candidate is the last writer on record, with durability=lossless.
std::vector<std::string> silent_masters(const PromotionView& view)
{
    std::vector<std::string> silent;
    if (view.rules.late && view.is_lossless() && view.was_writer(view.self.name)) {
        for (const auto& [name, address] : view.rules.late->other_masters) {
            if (view.answer_of(name) == nullptr) {
                silent.push_back(name);
            }
        }
    }
    return silent;
}

/// Only replicas know what a later writer acknowledged, and a replica may have lost that.
std::optional<std::string>
gap_of_unproven_replica(const PromotionView& view, const Transactions& reach)
{
    const auto& unproven = view.rules.unproven;
    auto masters = silent_masters(view);
    // A master that calls itself unproven has been started, and a start records its last term.
    std::erase_if(masters, [&](const auto& name) { return unproven.contains(name); });
    if (std::ranges::none_of(view.peers, [&](const HostFacts& peer) {
            return shows_writer_among(masters, peer, view);
        })) {
        return std::nullopt;
    }
    const auto later =
        cat(masters.front(), " does not answer and may have been a later writer, and ");
    for (const auto& [host, had] : unproven) {
        if (!had || !lacking(*had, reach).empty()) {
            return cat(
                later,
                host,
                " may lack transactions that it acknowledged (semi-sync): it lost power or its "
                "relay log");
        }
    }
    return std::nullopt;
}

/// The candidate has forgotten the later promotion, and only a slave's transactions tell of it.
std::optional<std::string> gap_of_later_writes(const PromotionView& view, const Transactions& reach)
{
    const auto& self = view.self;
    const auto own = self.facts->held().merged_with(view.rules.record->opened);
    const auto later = reach.of_writers().ahead_of(own);
    const bool a_master_answers = std::ranges::any_of(
        view.peers, [](const HostFacts& peer) { return peer.is_master && peer.facts; });
    if (!view.was_writer(self.name) || later.empty() ||
        later.beyond_is_written_by(self.facts->identity, own) || a_master_answers) {
        return std::nullopt;
    }
    return cat(
        "a master that does not answer has written after ",
        self.name,
        " (",
        later.to_text(),
        ") and may have committed transactions that no replica received");
}

} // namespace

bool may_hide_later_writer(const PromotionView& view)
{
    const auto& rules = view.rules;
    if (!rules.late) {
        return false;
    }
    const auto silent = std::ranges::count_if(rules.hosts, [&](const std::string& host) {
        const auto left = rules.departed.find(host);
        return !has_told_all(view, host) &&
               (left == rules.departed.end() ||
                !lacking(left->second, view.self.facts->held()).empty());
    });
    // When all answer, the later writer is among them, with the writes in its own log.
    return silent > 1 && !std::ranges::all_of(rules.hosts, [&](const std::string& host) {
               return host == view.self.name || has_answered_whole(view, host);
           });
}

bool shows_later_writer(const HostFacts& host, const PromotionView& view)
{
    return shows_writer_among(silent_masters(view), host, view);
}

bool may_have_been_later_writer(const HostFacts& master, const PromotionView& view)
{
    const auto& rules = view.rules;
    if (!rules.late) {
        return false;
    }
    const auto own = rules.late->own_moves.find(master.name);
    const bool opened_before =
        own != rules.late->own_moves.end() && own->second < rules.record->move;
    // What such a writer acknowledged is on a replica, so it is missed only while a host is silent.
    const bool a_replica_would_tell =
        view.is_lossless() && std::ranges::all_of(rules.hosts, [&](const auto& host) {
            return has_told_all(view, host);
        });
    return !opened_before && !a_replica_would_tell;
}

bool is_another_promoted_since(const PromotionView& view)
{
    const auto& late = view.rules.late;
    return late && !late->promoted_since.empty() && late->promoted_since != view.self.name;
}

std::optional<std::string> gap_of_later_writer(const PromotionView& view, const Transactions& reach)
{
    const auto& rules = view.rules;
    if (!rules.late) {
        return std::nullopt;
    }
    if (view.is_lossless()) {
        return gap_of_unproven_replica(view, reach);
    }
    if (is_another_promoted_since(view) && !has_answered_whole(view, rules.late->promoted_since)) {
        return cat(
            rules.late->promoted_since,
            " does not answer, was promoted after ",
            rules.record->writer,
            " and may have committed transactions that no replica received");
    }
    return gap_of_later_writes(view, reach);
}

} // namespace mmm::model
