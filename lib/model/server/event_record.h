// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which scheduled events a new writer runs. A replica shows every event as SLAVESIDE_DISABLED, so
// only former writers know. But it has the same LAST_ALTERED, which tells whether their word is
// still true. Pure.
#pragma once

#include "lib/model/server/server_activity.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct EventState : ScheduledEvent {
    bool is_disabled = false;    ///< DISABLED on this very server, as opposed to SLAVESIDE_DISABLED
    std::int64_t altered_at = 0; ///< seconds since the epoch
    bool is_just_altered = false; ///< another change could still get the same second
    bool runs_once = false;       ///< it disables itself, and that is not replicated
    bool is_altered_here = false; ///< its last change was made on this server, as by loading a dump
};

class EventRecord {
public:
    /// Adds the output of to_text(), and passes over what cannot be read.
    void add_text(std::string_view text);

    /// Adds what a server says of an event, unless it has only replicated the last change.
    void add(const EventState& event);

    /// The word about the later change counts. Of two about the same one, "off" does.
    void add(const std::string& name, std::int64_t altered_at, bool runs);

    /// Empty if the event is not on record, or has been altered since.
    [[nodiscard]] std::optional<bool> runs(const EventState& event) const;

    /// "events,app.tidy:1797000000:on", in ASCII, and never empty.
    [[nodiscard]] std::string to_text() const;

private:
    struct Entry {
        std::int64_t altered_at = 0;
        bool runs = false;
    };

    std::map<std::string, Entry> entries_;
};

/// What a new writer has learnt of the time before.
struct EventHandover {
    /// The records of all masters; empty if none has one, as up to version 0.4.
    std::optional<EventRecord> recorded = {};
    /// The enabled events in the last term's record, which may be a few seconds old.
    std::optional<std::vector<std::string>> listed = {};
    bool follows_itself = false;
    bool follows_source = false; ///< `listed` was then read from the closed source
    std::vector<EventState> at_former_writer = {}; ///< if that was asked, and has answered
};

EventRecord known_at_promotion(const std::vector<EventState>& own, const EventHandover& handover);

struct EventReview {
    EventRecord record;
    /// The names of those that are off, and are not known to have been off before; in ASCII.
    std::vector<std::string> left_off;
};

/// For the writer's events. `known` is what it knew at its promotion.
EventReview review_events(const std::vector<EventState>& events, const EventRecord& known);

} // namespace mmm::model
