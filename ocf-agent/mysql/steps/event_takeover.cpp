// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/steps/event_takeover.h"

#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/report.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

constexpr std::chrono::seconds former_writer_budget{2};

/// A record that cannot be read counts as one that knows no event.
std::optional<model::EventRecord> read_event_records(const Settings& settings, Deadline deadline)
{
    model::EventRecord all;
    bool has_any = false;
    for (const auto& master : settings.masters) {
        const auto text = cluster::PacemakerTools().read_permanent_attribute(
            model::attribute_name("events", settings.resource), master, deadline);
        has_any = has_any || !text || !text->empty();
        all.add_text(text.value_or(""));
    }
    return has_any ? std::optional(all) : std::nullopt;
}

/// A demotion leaves the events' states as they are.
std::vector<model::EventState>
ask_former_writer(const Settings& settings, const std::string& name, Deadline deadline)
{
    const auto server = connect_host(settings, name, deadline.within(former_writer_budget));
    return server ? (*server)->read_scheduled_events().value_or({})
                  : std::vector<model::EventState>();
}

} // namespace

Result<> take_over_events(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::optional<std::vector<std::string>>& listed)
{
    const auto events = server.read_scheduled_events();
    RETURN_IF_ERROR(events);
    if (events->empty()) {
        return {}; // a scheduler would only slow the server's shutdown down
    }
    const auto term = read_host_notes(settings.resource).value_or({}).term.record;
    const auto former = term ? term->former : "";
    model::EventHandover handover{
        read_event_records(settings, call.deadline),
        listed,
        former == call.environment.node,
        model::is_outside(former)};
    auto known = model::known_at_promotion(*events, handover);
    // A lost writer would keep this waiting, so it is asked only if that can change something.
    const bool is_unsure =
        !handover.recorded || std::ranges::any_of(*events, [&](const auto& event) {
            const auto runs = known.runs(event);
            return !runs || (*runs && event.runs_once);
        });
    if (is_unsure && settings.is_master(former) && !handover.follows_itself) {
        handover.at_former_writer = ask_former_writer(settings, former, call.deadline);
        known = model::known_at_promotion(*events, handover);
    }
    log::failure(write_state_file(
        model::stored_path("mysql-R.events", settings.resource), {{"known", known.to_text()}}));
    Result<> all_enabled;
    for (const auto& event : *events) {
        const bool wanted = known.runs(event).value_or(false);
        auto set = wanted == event.enabled ? Result<>() : server.set_scheduled_event(event, wanted);
        if (!set && !wanted) {
            return set; // the scheduler would run it
        }
        all_enabled = all_enabled ? set : all_enabled;
    }
    RETURN_IF_ERROR(server.run_scheduled_events(true));
    return all_enabled;
}

void record_events(const ocf::Call& call, const std::vector<model::EventState>& events)
{
    constexpr std::size_t most_names = 20;
    const auto& resource = call.environment.resource;
    const auto path = model::stored_path("mysql-R.events", resource);
    auto values = events.empty() ? StateValues() : read_state_file(path);
    model::EventRecord known;
    known.add_text(value_of(values, "known"));
    auto review = model::review_events(events, known);
    if (const auto count = review.left_off.size(); count > most_names) {
        review.left_off.resize(most_names);
        review.left_off.push_back(cat("and ", count - most_names, " more"));
    }
    update_agent_state(resource, [&](AgentState& state) {
        want_if_any(
            model::attribute_name("events-off", resource), join(review.left_off, ", "), state);
    });
    const auto text = review.record.to_text();
    if (events.empty() || text == value_of(values, "recorded")) {
        return;
    }
    const auto recorded = cluster::PacemakerTools().set_permanent_attribute(
        model::attribute_name("events", resource), text, call.environment.node, call.deadline);
    values["recorded"] = text;
    log::failure(recorded ? write_state_file(path, values) : recorded);
}

} // namespace mmm::mysql
