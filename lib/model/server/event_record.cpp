// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/event_record.h"

#include "lib/base/cat.h"
#include "lib/base/percent_text.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::model {

namespace {

std::string encoded_event_name(std::string_view name)
{
    return percent_encode(name, [](char letter) {
        constexpr std::string_view reserved = "%,:;='\"\\&<>";
        return letter <= ' ' || letter > '~' || reserved.contains(letter);
    });
}

/// The best evidence comes first.
std::optional<bool> has_run_before(const EventState& event, const EventHandover& handover)
{
    const bool has_own_state = event.enabled || event.is_disabled;
    if (handover.follows_itself && has_own_state) {
        return event.enabled;
    }
    const auto former = std::ranges::find_if(handover.at_former_writer, [&](const auto& each) {
        return each.name == event.name && each.schema == event.schema;
    });
    if (former != handover.at_former_writer.end() && (former->enabled || former->is_disabled)) {
        return former->enabled;
    }
    const bool is_listed = handover.listed && contains(*handover.listed, event.full_name());
    if ((handover.follows_source && handover.listed) || (is_listed && !handover.recorded)) {
        return is_listed;
    }
    if (const auto runs = handover.recorded ? handover.recorded->runs(event) : std::nullopt) {
        return runs;
    }
    if (is_listed && event.is_altered_here && !event.is_disabled) {
        return true; // its time is later than the record's, but not by a change on the writer
    }
    return has_own_state && (!handover.listed || is_listed == event.enabled)
               ? std::optional(event.enabled)
               : std::nullopt;
}

} // namespace

void EventRecord::add_text(std::string_view text)
{
    for (const auto& entry : split(text, ",")) {
        const auto parts = split(entry, ":");
        if (const auto time =
                parts.size() < 3 ? std::nullopt : parse_number<std::int64_t>(parts[1])) {
            add(percent_decode(parts[0]), *time, parts[2] == "on");
        }
    }
}

void EventRecord::add(const EventState& event)
{
    if (event.enabled || event.is_disabled) {
        add(event.full_name(), event.altered_at, event.enabled);
    }
}

void EventRecord::add(const std::string& name, std::int64_t altered_at, bool runs)
{
    auto& entry = entries_.try_emplace(name, Entry{altered_at, runs}).first->second;
    if (altered_at > entry.altered_at || (altered_at == entry.altered_at && !runs)) {
        entry = {altered_at, runs};
    }
}

std::optional<bool> EventRecord::runs(const EventState& event) const
{
    // A record is ahead if the writer altered the event without the binary log.
    const auto found = entries_.find(event.full_name());
    return found == entries_.end() || found->second.altered_at < event.altered_at
               ? std::nullopt
               : std::optional(found->second.runs);
}

std::string EventRecord::to_text() const
{
    std::string text = "events";
    for (const auto& [name, entry] : entries_) {
        text +=
            cat(",", encoded_event_name(name), ":", entry.altered_at, entry.runs ? ":on" : ":off");
    }
    return text;
}

EventRecord known_at_promotion(const std::vector<EventState>& own, const EventHandover& handover)
{
    EventRecord known;
    for (const auto& event : own) {
        if (const auto runs = has_run_before(event, handover)) {
            known.add(event.full_name(), event.altered_at, *runs);
        }
    }
    return known;
}

EventReview review_events(const std::vector<EventState>& events, const EventRecord& known)
{
    EventReview review;
    for (const auto& event : events) {
        if (event.enabled || event.is_disabled) {
            if (!event.is_just_altered) {
                review.record.add(event);
            }
        } else if (known.runs(event).value_or(true)) {
            review.left_off.push_back(encoded_event_name(event.full_name()));
        } else {
            review.record.add(event.full_name(), event.altered_at, false);
        }
    }
    return review;
}

} // namespace mmm::model
