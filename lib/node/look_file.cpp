// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/look_file.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/state_file.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"

namespace mmm::mysql {

void note_look(const std::string& resource, const model::ServerFacts& facts)
{
    StateValues values{{"at_ms", cat(uptime_ms())}, {"read_only", facts.read_only ? "1" : "0"}};
    if (facts.link && facts.link->running() && facts.link->lag_seconds) {
        values["lag"] = cat(*facts.link->lag_seconds);
    }
    static_cast<void>(write_state_file(model::stored_path("mysql-R.look", resource), values));
}

std::optional<model::ServerLook> last_look(const std::string& resource)
{
    const auto values = read_state_file(model::stored_path("mysql-R.look", resource));
    const auto at_ms = known_number_of(values, "at_ms");
    const auto read_only = known_number_of(values, "read_only");
    if (!at_ms || !read_only) {
        return std::nullopt;
    }
    return model::ServerLook{*at_ms, *read_only != 0, known_number_of(values, "lag")};
}

void note_lag(
    const std::string& resource, const std::string& writer, const model::LagBounds& bounds)
{
    const StateValues values{
        {"writer", writer},
        {"at_ms", cat(bounds.at_ms)},
        {"answered_ms", cat(bounds.answered_ms)},
        {"least_ms", cat(bounds.least_ms)},
        {"most_ms", bounds.most_ms ? cat(*bounds.most_ms) : ""}};
    static_cast<void>(write_state_file(model::stored_path("mysql-R.lag", resource), values));
}

void correct_lag(const Settings& settings, model::ServerFacts& facts)
{
    if (!facts.read_only || !facts.link) {
        return;
    }
    const auto values = read_state_file(model::stored_path("mysql-R.lag", settings.resource));
    const auto& state = read_agent_state(settings.resource);
    if (values.empty() || value_of(values, "writer") != state.role.writer) {
        return;
    }
    const model::LagBounds bounds{
        number_of(values, "at_ms"),
        number_of(values, "answered_ms"),
        number_of(values, "least_ms"),
        known_number_of(values, "most_ms")};
    const auto exceeded = state.host.checks.failed("rep_backlog")
                              ? std::optional(settings.rules.max_backlog)
                              : std::nullopt;
    facts.link->lag_seconds = model::lag_within(bounds, *facts.link, exceeded, uptime_ms());
}

} // namespace mmm::mysql
