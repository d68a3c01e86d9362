// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/decisions.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/following/place_plans.h"
#include "lib/node/agent_state.h"
#include "lib/node/log_reader.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/steps/plan_runner.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

/// How long the logs may take to read: a part of what the operation has.
constexpr int share_of_deadline = 3;

/// Connections to other hosts, kept while their logs are read.
class LogHosts {
public:
    LogHosts(const ocf::Call& call, const Settings& settings)
        : call_(call)
        , settings_(settings)
    {
    }

    /// Nothing when the host does not answer.
    std::optional<LogHost> ask(const std::string& name)
    {
        auto server = connect_host(settings_, name, call_.deadline.within(peer_budget));
        if (!server) {
            return std::nullopt;
        }
        auto facts = (*server)->read_facts();
        if (!facts) {
            return std::nullopt;
        }
        servers_.push_back(std::move(*server));
        return LogHost{name, servers_.back().get(), std::move(*facts)};
    }

private:
    const ocf::Call& call_;
    const Settings& settings_;
    std::vector<std::unique_ptr<db::Server>> servers_;
};

/// Nothing unless the host is the writer of the last term.
Result<std::optional<model::WriterRecord>>
read_term_of(const ocf::Call& call, const Settings& settings, const std::string& writer)
{
    auto term = TermStore(settings).read_last(call.deadline);
    return !term || (*term && (*term)->writer == writer) ? std::move(term)
                                                         : std::optional<model::WriterRecord>();
}

/// A bystander gets the writer's last transactions as every replica does, also those that no member
/// acknowledges before the writer is lost. No client was told of these, if the next promotion was
/// proved.
bool holds_only_unacknowledged(
    const ocf::Call& call,
    const Settings& settings,
    const model::HostFacts& self,
    const std::string& writer)
{
    if (read_agent_state(settings.resource).role.bystander.empty() || !self.facts->link) {
        return false;
    }
    const auto term = read_term_of(call, settings, writer).value_or(std::nullopt);
    return term && term->is_proved() && !term->former.empty() &&
           host_address(settings, term->former).value_or({}) == self.facts->link->source_host;
}

Deadline time_to_read(const ocf::Call& call)
{
    return call.deadline.within(call.deadline.remaining() / share_of_deadline);
}

class Follower {
public:
    Follower(
        const ocf::Call& call,
        const Settings& settings,
        db::Server& server,
        model::HostFacts& self,
        const model::HostFacts& writer)
        : call_(call)
        , settings_(settings)
        , server_(server)
        , self_(self)
        , writer_(writer)
        , hosts_(call, settings)
    {
    }

    Result<model::Decision> decide()
    {
        auto term = read_term_of(call_, settings_, writer_.name);
        const auto notes = read_host_notes(settings_.resource);
        RETURN_IF_ERROR(term);
        RETURN_IF_ERROR(notes);
        rules_.record = *std::move(term);
        // A place in the former writer's log means nothing in the log of the data that replaced it.
        if (rules_.record && rules_.record->former == self_.name && notes->has_other_data) {
            rules_.record->former.clear();
        }
        if (rules_.record && !rules_.record->former.empty()) {
            rules_.former_address =
                host_address(settings_, rules_.record->former).value_or(std::string());
        }
        if (const auto stand = model::plan_to_leave_former(self_, writer_, rules_)) {
            RETURN_IF_ERROR(run_plan(*stand, call_, settings_, server_));
            self_ = observe_fully(settings_, self_.name, server_, call_.deadline);
            if (!self_.facts) {
                return Error{Errc::query_failed, self_.error};
            }
        }
        if (rules_.record && writer_.facts && rules_.record->former_place.known()) {
            look_into_logs();
        }
        return model::plan_follow_by_place(self_, writer_, rules_);
    }

private:
    void look_into_logs()
    {
        const auto& link = self_.facts->link;
        const bool linked = link && self_.replicates_from(writer_);
        if (rules_.record->former == self_.name) {
            if (!linked || !link->running()) {
                read_own_writes();
            }
            if (!linked) {
                locate(self_.facts->binlog_place, self_.facts->identity);
            }
        } else if (link && link->source_host == rules_.former_address && link->stands_still()) {
            locate(link->executed_place, link->source);
        }
    }

    void read_own_writes()
    {
        auto log = read_binary_log(
            {self_.name, &server_, *self_.facts},
            rules_.record->former_place,
            self_.facts->binlog_place,
            time_to_read(call_));
        rules_.own_writes = log ? model::own_writes(*log) : Result<std::string>(log.error());
    }

    void locate(const model::LogPlace& executed, const model::ServerIdentity& old_identity)
    {
        const auto& record = *rules_.record;
        if (executed == record.former_place) {
            return;
        }
        auto target = hosts_.ask(writer_.name);
        if (!target) {
            return;
        }
        RelocationTask task{
            record.former,
            record.writer,
            old_identity,
            executed,
            {record.former_place, record.opened_place},
            *target,
            {}};
        const LogHost here{self_.name, &server_, *self_.facts};
        if (record.former == self_.name) {
            task.witnesses = {here};
        } else {
            if (auto former = hosts_.ask(record.former)) {
                task.witnesses.push_back(std::move(*former));
            }
            task.witnesses.push_back(std::move(*target));
            task.witnesses.push_back(here);
            for (const auto& host : call_.environment.lists.all) {
                const bool known =
                    host == self_.name || host == record.former || host == record.writer;
                if (auto other = known ? std::nullopt : hosts_.ask(host)) {
                    task.witnesses.push_back(std::move(*other));
                }
            }
        }
        rules_.located = relocate(task, time_to_read(call_));
    }

    const ocf::Call& call_;
    const Settings& settings_;
    db::Server& server_;
    model::HostFacts& self_;
    const model::HostFacts& writer_;
    LogHosts hosts_;
    model::FollowRules rules_;
};

} // namespace

Result<model::Decision> decide_follow(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    model::HostFacts& self,
    const model::HostFacts& writer)
{
    if (!self.facts->uses_gtid) {
        return Follower(call, settings, server, self, writer).decide();
    }
    auto decision = model::plan_follow(self, writer);
    const auto* refusal = std::get_if<model::Refusal>(&decision);
    return refusal != nullptr && refusal->quarantine &&
                   holds_only_unacknowledged(call, settings, self, writer.name)
               ? model::plan_follow(self, writer, model::Unacknowledged::certainly)
               : std::move(decision);
}

Result<> complete_inputs(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    model::PromotionInputs& inputs)
{
    if (inputs.self.facts->uses_gtid) {
        return {};
    }
    auto& rules = inputs.rules;
    inputs.self.address = host_address(settings, inputs.self.name).value_or(std::string());
    const auto* ahead = model::host_ahead(inputs.self, inputs.peers);
    const bool source_answers = std::ranges::any_of(inputs.peers, [&](const auto& peer) {
        return peer.facts && inputs.self.replicates_from(peer);
    });
    if (ahead == nullptr || source_answers || !inputs.self.facts->read_only) {
        return {};
    }
    if (const auto stand = model::plan_to_stand(inputs.self)) {
        RETURN_IF_ERROR(run_plan(*stand, call, settings, server));
        const auto address = inputs.self.address;
        const auto quarantined = inputs.self.quarantined;
        inputs.self = observe_fully(settings, inputs.self.name, server, call.deadline);
        if (!inputs.self.facts) {
            return Error{Errc::query_failed, inputs.self.error};
        }
        inputs.self.address = address;
        inputs.self.quarantined = quarantined;
        ahead = model::host_ahead(inputs.self, inputs.peers);
    }
    const auto& theirs = ahead != nullptr ? ahead->facts->link : inputs.self.facts->link;
    if (ahead == nullptr || theirs->executed_place != theirs->received_place) {
        return {};
    }
    LogHosts hosts(call, settings);
    auto target = hosts.ask(ahead->name);
    if (!target) {
        return {};
    }
    // As they were observed together: its applier has nothing more to do.
    target->facts = *ahead->facts;
    const RelocationTask task{
        rules.record ? rules.record->writer : theirs->source_host,
        ahead->name,
        theirs->source,
        inputs.self.facts->link->executed_place,
        {theirs->executed_place, target->facts.binlog_place},
        *target,
        {*target}};
    rules.catch_up = relocate(task, time_to_read(call));
    return {};
}

model::Plan decide_ring(
    const ocf::Call& call,
    const model::HostFacts& self,
    const std::vector<model::HostFacts>& peers,
    const std::optional<model::RingOffers>& offers)
{
    if (self.facts->uses_gtid) {
        return model::plan_ring(self, peers, offers);
    }
    const auto record =
        read_term_of(call, settings_of(call.parameters), self.name).value_or(std::nullopt);
    return model::plan_ring_by_place(
        self, peers, record ? record->opened_place : model::LogPlace{});
}

void add_opening_places(
    model::WriterRecord& record,
    const model::ServerFacts& opened,
    const model::Plan& plan,
    const model::PromotionInputs& inputs)
{
    if (opened.uses_gtid) {
        return;
    }
    const model::HostFacts* caught_up_from = nullptr;
    for (const auto& step : plan.steps) {
        if (const auto* from = std::get_if<model::ReplicateFrom>(&step)) {
            const auto found = std::ranges::find(inputs.peers, from->host, &model::HostFacts::name);
            caught_up_from = found == inputs.peers.end() ? nullptr : &*found;
        }
    }
    const auto places = model::places_at_opening(opened, caught_up_from);
    record.former_place = places.in_old;
    record.opened_place = places.in_new;
    const auto source = caught_up_from != nullptr ? caught_up_from->facts->link->source_host
                        : opened.link             ? opened.link->source_host
                                                  : std::string();
    if (!source.empty() && source != inputs.rules.last_writer_address) {
        const auto host = std::ranges::find(inputs.peers, source, &model::HostFacts::address);
        record.former = host == inputs.peers.end() ? "" : host->name;
    }
}

} // namespace mmm::mysql
