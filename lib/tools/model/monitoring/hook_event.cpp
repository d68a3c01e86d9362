// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/monitoring/hook_event.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/json.h"
#include "lib/base/text.h"

#include <cstddef>

namespace mmm::model {

namespace {

struct HookValue {
    std::string_view variable;
    std::string_view member;
    std::string text;
    bool is_number = false;
};

/// Empty when the history did not have the move in time: then nobody knows the old writer either.
std::string kind_of_move(const Notification& told)
{
    const bool is_known = told.kind == Notification::Kind::writer_moved &&
                          (!told.from.empty() || told.move == MoveKind::first);
    return is_known ? std::string(to_text(told.move)) : std::string();
}

std::string summary_of(const Notification& told)
{
    switch (told.kind) {
    case Notification::Kind::state_changed:
        return cat(told.host, " is ", to_text(told.state));
    case Notification::Kind::writer_moved:
        return cat(
            told.host,
            " is the writer",
            told.from.empty() ? "" : cat(" (", kind_of_move(told), ", from ", told.from, ")"));
    case Notification::Kind::check_failed:
        return cat("the check ", told.check, " of ", told.host, " has failed");
    case Notification::Kind::check_recovered:
        return cat("the check ", told.check, " of ", told.host, " passes again");
    case Notification::Kind::quarantined:
        return cat(told.host, " is quarantined");
    case Notification::Kind::move_refused:
        return cat(told.host, " has not become the writer");
    case Notification::Kind::commits_waiting:
        return cat("commits on ", told.host, " are blocked");
    case Notification::Kind::commits_resumed:
        return cat("commits on ", told.host, " are no longer blocked");
    case Notification::Kind::writer_alone:
        return cat(told.host, " commits without a semi-sync replica");
    case Notification::Kind::writer_not_alone:
        return cat(told.host, " no longer commits without a semi-sync replica");
    case Notification::Kind::failover_at_risk:
        return cat(told.host, " reports a risk for the next failover");
    case Notification::Kind::finding_began:
        return cat(
            to_text(told.level), ": ", told.code, told.host.empty() ? "" : " on ", told.host);
    case Notification::Kind::finding_ended:
        return cat("ended: ", told.code, told.host.empty() ? "" : " on ", told.host);
    }
    return {};
}

} // namespace

std::string_view hook_event_name(Notification::Kind kind)
{
    return hook_event_names.at(static_cast<std::size_t>(kind) - 1);
}

HookEvent hook_event(const Notification& told, std::int64_t now)
{
    const bool has_state = told.kind == Notification::Kind::state_changed;
    const std::vector<HookValue> values{
        {"MMM_EVENT", "event", std::string(hook_event_name(told.kind))},
        {"MMM_TEXT", "text", summary_of(told)},
        {"MMM_TIME", "time", cat(now), true},
        {"MMM_RESOURCE", "resource", told.resource},
        {"MMM_HOST", "host", told.host},
        {"MMM_STATE", "state", has_state ? std::string(to_text(told.state)) : ""},
        {"MMM_CHECK", "check", told.check},
        {"MMM_REASON", "reason", printable_lines(told.reason)},
        {"MMM_CODE", "code", told.code},
        {"MMM_LEVEL", "level", told.code.empty() ? "" : std::string(to_text(told.level))},
        {"MMM_FROM", "from", told.from},
        {"MMM_MOVE", "move", kind_of_move(told)},
        {"MMM_INTERRUPTION_MS",
         "interruption_ms",
         told.interruption_ms ? cat(*told.interruption_ms) : "",
         true}};
    HookEvent event;
    Json::Members members;
    for (const auto& value : values) {
        event.variables.emplace_back(value.variable, value.text);
        members.emplace_back(
            value.member,
            value.is_number ? Json(parse_number<std::int64_t>(value.text))
                            : Json::text_or_null(value.text));
    }
    event.json = Json::object(members).spaced() + "\n";
    return event;
}

} // namespace mmm::model
