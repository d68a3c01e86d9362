// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/look_file.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/state_file.h"
#include "lib/model/stored/stored_state.h"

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

} // namespace mmm::mysql
