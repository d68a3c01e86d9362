// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/stored_inputs.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/model/host/data_standing.h"
#include "lib/model/host/host_reason.h"
#include "lib/model/host/host_report.h"
#include "lib/model/host/operator_request.h"
#include "lib/model/host/voters.h"
#include "lib/model/notes/attribute_copies.h"
#include "lib/model/promotion/last_term.h"
#include "lib/model/promotion/late_records.h"
#include "lib/model/promotion/witnesses.h"
#include "lib/model/term/final_position.h"

#include <algorithm>
#include <ranges>

namespace mmm::model {

namespace {

/// The operator's word is about the situation at hand, not about one of last week.
constexpr std::int64_t acceptance_lasts_s = 900;

class InputMaker {
public:
    InputMaker(std::string_view resource, const StoredAttributes& attributes, PromotionInputs begun)
        : resource_(resource)
        , attributes_(attributes)
        , inputs_(std::move(begun))
    {
    }

    MadeInputs make(const StoredValues& stored) &&
    {
        auto& rules = inputs_.rules;
        rules.durability = stored.durability;
        rules.is_durability_default = stored.is_durability_default;
        rules.masters = stored.masters;
        rules.hosts =
            hosts_without_voters(stored.nodes, stored.voters, stored.masters, stored.running);
        add_reports(stored.own);
        weigh_records(stored);
        rules.late = late_records(stored);
        if (rules.record) {
            add_last_term(stored);
        }
        return std::move(*this).finish();
    }

    MadeInputs complete(std::int64_t now) &&
    {
        auto& rules = inputs_.rules;
        // A host that waits for an operator's decision about its extra transactions must not keep
        // the others from having a writer.
        for (auto& peer : inputs_.peers) {
            peer.quarantined =
                !is_outside(peer.name) &&
                parse_host_state(text_of("state", peer.name)) == HostState::awaiting_recovery;
        }
        for (const auto& host : rules.hosts) {
            if (auto had = bound_of(host)) {
                rules.departed[host] = *std::move(had);
            }
        }
        if (rules.record && !rules.closed && !is_outside(rules.record->writer)) {
            rules.closed = closing_of(*rules.record);
        }
        // The promotion of a host that is now in quarantine was refused.
        if (is_another_promoted_since(view()) &&
            view().answer_of(rules.late->promoted_since) != nullptr &&
            is_in_quarantine(rules.late->promoted_since)) {
            rules.late->promoted_since.clear();
        }
        const auto accepted = parse_loss_acceptance(text_of("accept-loss", inputs_.self.name));
        if (accepted && now - accepted->at_s < acceptance_lasts_s) {
            rules.loss_accepted = to_text(*accepted);
        }
        inputs_.is_complete = true;
        return std::move(*this).finish();
    }

private:
    [[nodiscard]] PromotionView view() const
    {
        return {inputs_.self, inputs_.peers, inputs_.rules};
    }

    MadeInputs finish() && { return {std::move(inputs_), std::move(unread_)}; }

    void distrust(const StoredAttributes::Key& key, std::string_view why)
    {
        inputs_.unread_memory =
            cat("the node attribute ",
                attribute_name(key.what, resource_),
                key.host.empty() ? "" : " of ",
                key.host,
                why);
    }

    /// Those that are set.
    StoredAttributes::ByHost texts_of(const StoredAttributes::Key& key)
    {
        const auto* read = attributes_.find(key);
        if (read == nullptr) {
            unread_.push_back(key);
            distrust(key, " was not read");
            return {};
        }
        auto texts = *read;
        std::erase_if(texts, [](const auto& text) { return text.second.empty(); });
        return texts;
    }

    std::string text_of(Stored what, const std::string& host)
    {
        return texts_of({what, host})[host];
    }

    /// The candidate's attribute, or its copy if the configuration has just lost it.
    std::string kept_text_of(Stored what, const std::optional<OwnMemory>& own)
    {
        const auto& self = inputs_.self.name;
        auto text = text_of(what, self);
        if (!text.empty() || !own) {
            return text;
        }
        const auto copy = own->notes.attributes.find(attribute_name(what, resource_));
        const bool counts = copy != own->notes.attributes.end() &&
                            are_copies_newer(own->notes, resource_, text_of("kept", self));
        return counts ? copy->second : "";
    }

    bool is_in_quarantine(const std::string& host)
    {
        return parse_reason(text_of("why", host), text_of("reason", host)).kind ==
               HostReason::quarantine;
    }

    void add_reports(const std::optional<OwnMemory>& own)
    {
        auto& rules = inputs_.rules;
        auto& self = inputs_.self;
        const auto bystanders = texts_of({"bystander"});
        for (auto& peer : inputs_.peers) {
            if (!peer.is_master && bystanders.contains(peer.name)) {
                peer.bystander = decode_field(bystanders.at(peer.name));
            }
        }
        for (const auto& [host, text] : texts_of({"notes"})) {
            rules.reports[host] = NotesReport::parse(text);
        }
        self.quarantined = own ? own->is_quarantined : is_in_quarantine(self.name);
        if (own) {
            rules.reports[self.name] = own->notes.report();
            rules.has_lost_own = own->notes.must_leave_gap(self.facts->executed);
            if (self.facts->family == ServerFamily::mariadb) {
                rules.highest_billion =
                    parse_number<std::uint64_t>(kept_text_of("highest", own)).value_or(0);
            }
        }
        const auto comparison = LastComparison::parse(kept_text_of("compared", own));
        rules.has_inherited_data = comparison && comparison->is_inherited;
        if (needs_proof(rules.durability)) {
            rules.comparison = comparison;
            rules.crash = UncheckedTables::parse(kept_text_of("crashed", own));
        }
        rules.unproven = parse_unproven(texts_of({"unproven"}));
        for (const auto& [host, report] : rules.reports) {
            if (report.is_unproven && view().answer_of(host) != nullptr) {
                rules.unproven.try_emplace(host);
            }
        }
    }

    /// Finds the last term, and how far the records can be trusted.
    void weigh_records(const StoredValues& stored)
    {
        auto& rules = inputs_.rules;
        const auto& self = inputs_.self.name;
        const auto seen = std::ranges::to<std::vector>(
            rules.reports | std::views::values |
            std::views::transform([](const auto& report) { return report.last_term; }));
        auto last = find_last_term(stored.terms, stored.epoch, resource_, seen);
        rules.record = std::move(last.record);
        rules.records = last.records;
        // Two nodes have no majority that shares each change, so only the candidate's mark counts.
        const auto marks = texts_of({"current"});
        const bool are_confirmed = stored.nodes.size() == 2 ? marks.contains(self) : !marks.empty();
        if (rules.records != Records::current || are_confirmed) {
            return;
        }
        rules.records = Records::unconfirmed;
        // The others go by the candidate's confirmation, and its parameters may be outdated.
        const bool may_go_alone = stored.continues_alone || !text_of("continue", self).empty();
        rules.unheard_node = find_unheard_node(view(), may_go_alone);
    }

    /// Nothing when no term can be missing: every other master records its terms first, and the
    /// candidate has kept its power, and with it the newest configuration, since its own term
    /// began.
    std::optional<LateRecords> late_records(const StoredValues& stored)
    {
        const auto& own = stored.own;
        const auto& last = inputs_.rules.record;
        const bool has_stayed =
            own && own->notes.term.boot == own->boot && inputs_.rules.records == Records::current;
        const bool was_writer = view().was_writer(inputs_.self.name);
        auto others = stored.masters;
        std::erase(others, inputs_.self.name);
        if (!last || (stored.terms.are_written_first(others) && (!was_writer || has_stayed))) {
            return std::nullopt;
        }
        LateRecords late;
        if (own && own->promoted_at_ms > last->opened_at_ms && own->promoted != last->writer) {
            late.promoted_since = own->promoted;
        }
        for (const auto& opening : stored.terms.told) {
            late.own_moves[opening.writer] = opening.move;
        }
        for (const auto& master : was_writer ? others : std::vector<std::string>()) {
            late.other_masters[master] = text_of("address", master);
        }
        return late;
    }

    void add_last_term(const StoredValues& stored)
    {
        auto& rules = inputs_.rules;
        const auto& last = *rules.record;
        const auto& self = inputs_.self;
        rules.events = last.events;
        rules.writer_lost_end = rules.unproven.contains(last.writer);
        // Without GTID, positions count in the binary log at that address.
        if (last.writer == self.name || (self.facts && !self.facts->uses_gtid)) {
            rules.last_writer_address = text_of("address", last.writer);
        }
        if (last.writer == self.name && stored.own) {
            const auto& notes = stored.own->notes;
            rules.writer_lost_end = notes.has_lost_own;
            rules.has_lost_own = rules.has_lost_own || notes.is_data_unknown;
            rules.has_all_it_wrote = notes.has_all_written_in(last, stored.own->data_mark);
        }
        // A writer that is demoted now says itself what it has. A host whose promotion was refused
        // is demoted too, so the writer must still have its data.
        const auto* writer = last.writer == self.name ? nullptr : view().answer_of(last.writer);
        if (writer != nullptr && writer->facts->read_only &&
            contains(stored.demoted, last.writer) && does_writer_answer(view())) {
            rules.closed = writer->facts->executed;
        }
    }

    /// The most that a host can have acknowledged, if anybody knows: the host left while the writer
    /// went on, or was away when the writer opened and has not been back since.
    std::optional<Transactions> bound_of(const std::string& host)
    {
        const auto* answer = view().answer_of(host);
        if (host == inputs_.self.name || is_outside(host) ||
            (answer != nullptr && answer->facts->semi_sync.replica_enabled)) {
            return std::nullopt;
        }
        auto had = parse_stored_transactions(text_of("gone", host));
        if (!had) {
            distrust({"gone", host}, cat(": ", had.error().message));
            return std::nullopt;
        }
        // A host that answers has been back, whatever the record says of its absence.
        const auto& last = inputs_.rules.record;
        if (*had || answer != nullptr || !last || !contains(last->absent, host)) {
            return *std::move(had);
        }
        return has_stayed_away(host, *last, text_of("back", host)) ? std::optional(last->opened)
                                                                   : std::nullopt;
    }

    std::optional<Transactions> closing_of(const WriterRecord& last)
    {
        const auto text = text_of("closed", last.writer);
        const auto closing = Closing::parse(text);
        if (!closing && !text.empty()) {
            distrust({"closed", last.writer}, cat(": ", closing.error().message));
        }
        // An older one is of the time before the host opened again; both times are of that host's
        // clock.
        return closing && closing->at_ms >= last.opened_at_ms ? std::optional(closing->had)
                                                              : std::nullopt;
    }

    std::string_view resource_;
    const StoredAttributes& attributes_;
    PromotionInputs inputs_;
    std::vector<StoredAttributes::Key> unread_;
};

} // namespace

const StoredAttributes::ByHost* StoredAttributes::find(const Key& key) const
{
    auto found = read_.find({key.what.row, key.host});
    found = found != read_.end() ? found : read_.find({key.what.row, ""});
    return found != read_.end() ? &found->second : nullptr;
}

bool has_stayed_away(const std::string& host, const WriterRecord& term, std::string_view back)
{
    return contains(term.absent, host) && parse_number<std::uint64_t>(back).value_or(0) < term.move;
}

MadeInputs
make_promotion_inputs(const StoredValues& stored, HostFacts self, std::vector<HostFacts> peers)
{
    return InputMaker(stored.resource, stored.attributes, {std::move(self), std::move(peers), {}})
        .make(stored);
}

MadeInputs complete_promotion_inputs(
    const std::string& resource,
    const StoredAttributes& attributes,
    PromotionInputs inputs,
    std::int64_t now)
{
    return InputMaker(resource, attributes, std::move(inputs)).complete(now);
}

} // namespace mmm::model
