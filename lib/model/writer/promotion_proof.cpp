// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/promotion_proof.h"

#include "lib/base/cat.h"
#include "lib/model/writer/promotion_obstacles.h"

#include <algorithm>

namespace mmm::model {

namespace {

bool answered(const std::vector<HostFacts>& peers, const std::string& host)
{
    return std::ranges::any_of(peers, [&](const HostFacts& peer) {
        return peer.name == host && peer.facts && !peer.unread;
    });
}

bool a_master_answers(const std::vector<HostFacts>& peers)
{
    return std::ranges::any_of(
        peers, [](const HostFacts& peer) { return peer.is_master && peer.facts; });
}

std::vector<std::string>
silent_masters(const std::vector<HostFacts>& peers, const PromotionRules& rules)
{
    std::vector<std::string> silent;
    for (const auto& [name, address] : rules.other_masters) {
        const auto peer = std::ranges::find(peers, name, &HostFacts::name);
        if (peer == peers.end() || !peer->facts) {
            silent.push_back(name);
        }
    }
    return silent;
}

/// What these lack of what is known of another host. What a closed server of MariaDB wrote by
/// itself is no reason to keep anybody out: it has a domain of its own for that.
Transactions lacking(const Transactions& known, const Transactions& reach)
{
    return known.of_writers().ahead_of(reach);
}

/// It told what it had when it was stopped, and that is no more than these have.
bool left_with_nothing_else(
    const PromotionRules& rules, const std::string& host, const Transactions& reach)
{
    const auto left = rules.departed.find(host);
    return left != rules.departed.end() && lacking(left->second, reach).empty();
}

/// A later writer may have been lost before the record told of that writer. Then a replica has the
/// acknowledged writes, so one host at most may be silent. When all answer, one of them would be
/// that writer, with the writes in its own log: what the others still have to apply does not
/// matter.
bool a_later_writer_would_show(
    const HostFacts& self, const std::vector<HostFacts>& peers, const PromotionRules& rules)
{
    const auto silent = std::ranges::count_if(rules.hosts, [&](const std::string& host) {
        return host != self.name && !has_told_all(peers, host) &&
               !left_with_nothing_else(rules, host, self.facts->held());
    });
    const bool all_answer = std::ranges::all_of(rules.hosts, [&](const std::string& host) {
        return host == self.name || answered(peers, host);
    });
    return silent <= 1 || all_answer;
}

/// What clients were told of was in the writer's own log first.
bool is_whole_writer(
    const HostFacts& self, const std::vector<HostFacts>& peers, const PromotionRules& rules)
{
    return rules.has_all_it_wrote && a_later_writer_would_show(self, peers, rules);
}

/// Nobody has acknowledged anything since the last writer was closed. A writer that gets its role
/// back was closed for another master, which may have opened for a moment.
bool is_closing_the_end(
    const HostFacts& self, const std::vector<HostFacts>& peers, const PromotionRules& rules)
{
    return rules.closed &&
           (rules.durability == Durability::available || rules.record->writer != self.name ||
            a_later_writer_would_show(self, peers, rules));
}

class Prover {
public:
    Prover(
        const HostFacts& self,
        const std::vector<HostFacts>& peers,
        const Transactions& reach,
        const PromotionRules& rules)
        : self_(self)
        , peers_(peers)
        , reach_(reach)
        , rules_(rules)
    {
    }

    Proof make() &&
    {
        if (!rules_.record) {
            return std::move(proof_); // the very first writer
        }
        check_opening();
        if (check_later_writer() || check_later_writes() || check_closing() || check_own_log()) {
            return std::move(proof_);
        }
        check_lost_end();
        for (const auto& host : rules_.hosts) {
            if (host != self_.name && !answered(peers_, host)) {
                check_silent(host);
            }
        }
        return std::move(proof_);
    }

private:
    /// A host that was away while others had the role must not take it with its old data.
    void check_opening()
    {
        const auto& record = *rules_.record;
        auto missing = lacking(record.opened, reach_);
        for (const auto& peer : peers_) {
            if (peer.facts && !peer.is_master) { // who knows what a slave wrote has let it pass
                missing = missing.ahead_of(peer.facts->executed.written_by(peer.facts->identity));
            }
        }
        if (!missing.empty()) {
            proof_.gaps.push_back(
                cat("neither ",
                    self_.name,
                    " nor any host that answers has what the last writer ",
                    record.writer,
                    " had when it opened (",
                    missing.to_text(),
                    ")"));
        }
    }

    /// True when there was one of which the record does not tell, and which took its writes along:
    /// whatever the writer on record had, that one may have had more.
    bool check_later_writer()
    {
        const auto& later = rules_.promoted_since;
        if (rules_.durability != Durability::available || later.empty() || later == self_.name ||
            answered(peers_, later)) {
            return false;
        }
        proof_.gaps.push_back(
            cat(later,
                " does not answer, was promoted after ",
                rules_.record->writer,
                " and may have acknowledged transactions that no replica got"));
        return true;
    }

    /// The same when `self` has forgotten that promotion, and only a slave's transactions tell.
    bool check_later_writes()
    {
        const auto own = self_.facts->held().merged_with(rules_.record->opened);
        const auto later = lacking(reach_, own);
        if (rules_.durability != Durability::available || rules_.record->writer != self_.name ||
            later.empty() || later.beyond_is_written_by(self_.facts->identity, own) ||
            a_master_answers(peers_)) {
            return false;
        }
        proof_.gaps.push_back(
            cat("a master that does not answer has written after ",
                self_.name,
                " (",
                later.to_text(),
                ") and may have acknowledged transactions that no replica got"));
        return true;
    }

    /// True when the last writer said, closed, what it had: nothing can be beyond that.
    bool check_closing()
    {
        if (!is_closing_the_end(self_, peers_, rules_)) {
            return false;
        }
        const auto missing = lacking(*rules_.closed, reach_);
        if (missing.empty()) {
            proof_.reasons.push_back(
                cat("everything that ", rules_.record->writer, " had when it was closed is here"));
            return true;
        }
        proof_.gaps.push_back(
            cat(rules_.record->writer,
                " was closed with transactions that nobody who answers has (",
                missing.to_text(),
                ")"));
        return true;
    }

    /// A replica may have got them, and be away.
    void check_lost_end()
    {
        if (rules_.writer_lost_end && rules_.durability == Durability::available) {
            proof_.gaps.push_back(
                cat(rules_.record->writer,
                    " was the last writer and has lost its power, and perhaps acknowledged "
                    "transactions that were not on its disk yet"));
        }
    }

    /// True when `self` needs nobody else.
    bool check_own_log()
    {
        if (!is_whole_writer(self_, peers_, rules_)) {
            return false;
        }
        proof_.reasons.push_back(cat(self_.name, " was the last writer and has all that it wrote"));
        return true;
    }

    void check_silent(const std::string& host)
    {
        const auto& record = *rules_.record;
        if (host == record.writer) {
            check_silent_writer(host);
            return;
        }
        if (rules_.durability == Durability::available) {
            return; // others hold nothing that the writer did not have
        }
        if (left_with_nothing_else(rules_, host, reach_)) {
            proof_.reasons.push_back(
                cat(host, " left before, with nothing that ", self_.name, " lacks"));
            return;
        }
        proof_.gaps.push_back(cat(
            host, " does not answer and may hold acknowledged transactions that nobody else has"));
    }

    void check_silent_writer(const std::string& host)
    {
        if (rules_.record->durability == Durability::lossless) {
            proof_.reasons.push_back(
                cat("what the last writer ", host, " acknowledged is on another host as well"));
            return;
        }
        proof_.gaps.push_back(
            cat("the last writer ",
                host,
                " does not answer and may have acknowledged transactions after ",
                reach_.empty() ? "what is here" : reach_.to_text(),
                " that no replica got"));
    }

    const HostFacts& self_;
    const std::vector<HostFacts>& peers_;
    const Transactions& reach_;
    const PromotionRules& rules_;
    Proof proof_;
};

} // namespace

bool has_told_all(const std::vector<HostFacts>& peers, const std::string& host)
{
    return std::ranges::any_of(peers, [&](const HostFacts& peer) {
        return peer.name == host && peer.facts && !peer.unread && !applying_host({peer});
    });
}

Proof prove_completeness(
    const HostFacts& self,
    const std::vector<HostFacts>& peers,
    const Transactions& reach,
    const PromotionRules& rules)
{
    return Prover(self, peers, reach, rules).make();
}

bool knows_the_last_writes(
    const HostFacts& self, const std::vector<HostFacts>& peers, const PromotionRules& rules)
{
    return rules.record &&
           (is_closing_the_end(self, peers, rules) || is_whole_writer(self, peers, rules));
}

bool shows_later_writer(
    const HostFacts& host,
    const HostFacts& self,
    const std::vector<HostFacts>& peers,
    const PromotionRules& rules)
{
    if (rules.durability != Durability::lossless || !rules.record ||
        rules.record->writer != self.name || !host.facts) {
        return false;
    }
    const auto silent = silent_masters(peers, rules);
    if (silent.empty()) {
        return false;
    }
    const auto theirs = host.facts->held();
    const auto ours = self.facts->held();
    if (!theirs.of_writers().within(ours)) {
        return !theirs.beyond_is_written_by(host.facts->identity, ours);
    }
    const auto& link = host.facts->link;
    const auto& own = rules.last_writer_address;
    // The source may as well be the writer before `self`. A master that has left has its last move
    // on record; waiting for that master, the two would be refused and stopped in turn.
    const auto may_be_later_source = [&](const std::string& master) {
        return !rules.departed.contains(master) &&
               (own.empty() ? link->source_host == rules.other_masters.at(master)
                            : link->source_host != own);
    };
    return link && std::ranges::any_of(silent, may_be_later_source);
}

} // namespace mmm::model
