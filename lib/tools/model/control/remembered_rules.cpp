// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/remembered_rules.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/promotion/last_term.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/term/terms.h"

#include <utility>

namespace mmm::model {

namespace {

class Recollection {
public:
    Recollection(const ClusterView& view, const MmmView& roles)
        : view_(view)
        , roles_(roles)
    {
    }

    RememberedRules make(Durability durability, const std::string& candidate) &&
    {
        auto& rules = made_.rules;
        rules.durability = durability;
        for (const auto& host : roles_.hosts) {
            rules.hosts.push_back(host.name);
            if (host.mode == HostMode::master) {
                rules.masters.push_back(host.name);
            }
        }
        const auto terms = read_terms();
        // The view lacks admin_epoch, so an old push shows only when the writer renews its record.
        const RecordEpoch epoch{
            .last_term = value_of(
                view_.configuration.properties, attribute_name("mmm-term-R", roles_.database))};
        auto last = find_last_term(terms, epoch, roles_.database, {});
        // The terms of a standby's source are not read here.
        if (!last.record || !is_outside(last.record->writer)) {
            rules.record = std::move(last.record);
            rules.records = last.records;
        } else {
            rules.record = terms.last();
        }
        rules.events = rules.record ? rules.record->events : std::nullopt;
        rules.late = late_records(terms, candidate);
        NameValues unproven;
        for (const auto& node : view_.status.nodes) {
            unproven[node.name] =
                value_of(node.attributes, attribute_name("unproven", roles_.database));
            if (auto had = departure_of(node.name); had && node.name != candidate) {
                rules.departed[node.name] = *std::move(had);
            }
        }
        rules.unproven = parse_unproven(unproven);
        rules.writer_lost_end = rules.record && rules.unproven.contains(rules.record->writer);
        return std::move(made_);
    }

private:
    /// Of the configuration: the status has no attributes of a node that is away.
    [[nodiscard]] std::string permanent(Stored what, const std::string& node) const
    {
        return view_.configuration.permanent(node, attribute_name(what, roles_.database));
    }

    template<typename Value>
    std::optional<Value> parsed(Stored what, const std::string& node)
    {
        const auto text = permanent(what, node);
        if (text.empty()) {
            return std::nullopt;
        }
        auto value = Value::parse(text);
        if (!value) {
            made_.unread.push_back(cat(
                attribute_name(what, roles_.database), " of ", node, ": ", value.error().message));
            return std::nullopt;
        }
        return *std::move(value);
    }

    Terms read_terms()
    {
        Terms terms;
        for (const auto& node : view_.status.nodes) {
            if (auto record = parsed<WriterRecord>("writer", node.name)) {
                terms.recorded.push_back(*std::move(record));
            }
        }
        return terms;
    }

    /// The host left while the writer went on, or was away when the writer opened and has not been
    /// back since.
    std::optional<Transactions> departure_of(const std::string& node)
    {
        if (permanent("gone", node) == "none") {
            return Transactions();
        }
        if (auto had = parsed<Transactions>("gone", node)) {
            return had;
        }
        const auto& record = made_.rules.record;
        const auto* host = roles_.find_host(node);
        const bool has_stayed_away =
            record && contains(record->absent, node) && (host == nullptr || !host->running) &&
            parse_number<std::uint64_t>(permanent("back", node)).value_or(0) < record->move;
        return has_stayed_away ? std::optional(record->opened) : std::nullopt;
    }

    [[nodiscard]] std::optional<LateRecords>
    late_records(const Terms& terms, const std::string& candidate) const
    {
        const auto& last = made_.rules.record;
        const bool was_writer = last && last->writer == candidate;
        std::vector<std::string> others;
        LateRecords late;
        for (const auto& host : roles_.hosts) {
            if (host.mode == HostMode::master && host.name != candidate) {
                others.push_back(host.name);
                if (was_writer) {
                    late.other_masters[host.name] = host.address;
                }
            }
        }
        for (const auto& record : terms.recorded) {
            late.own_moves[record.writer] = record.move;
        }
        const bool is_all_on_record = !last || (!was_writer && terms.are_written_first(others));
        return is_all_on_record ? std::nullopt : std::optional(std::move(late));
    }

    const ClusterView& view_;
    const MmmView& roles_;
    RememberedRules made_;
};

} // namespace

RememberedRules remembered_rules(
    const ClusterView& view,
    const MmmView& roles,
    Durability durability,
    const std::string& candidate)
{
    return Recollection(view, roles).make(durability, candidate);
}

void add_reports(const MmmView& roles, std::vector<HostFacts>& hosts)
{
    for (auto& host : hosts) {
        const auto* known = roles.find_host(host.name);
        // Hosts that wait for a decision about their extra transactions must not keep the others
        // from having a writer.
        host.quarantined = known != nullptr && known->state == HostState::awaiting_recovery;
        if (known != nullptr && !known->bystander.empty()) {
            host.bystander = known->bystander;
        }
    }
}

} // namespace mmm::model
