// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/lost_hosts.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/state_file.h"
#include "lib/model/stored/stored_state.h"

namespace mmm::mysql {

namespace {

constexpr std::int64_t lasts_ms = 60000;

} // namespace

Result<> note_lost_hosts(const std::string& resource, const LostHosts& hosts)
{
    StateValues values;
    for (const auto& [host, at_ms] : hosts) {
        values[host] = std::to_string(at_ms);
    }
    return write_state_file(model::stored_path("mysql-R.lost", resource), values);
}

LostHosts lost_hosts(const std::string& resource)
{
    LostHosts hosts;
    const auto values = read_state_file(model::stored_path("mysql-R.lost", resource));
    for (const auto& [host, _] : values) {
        const auto at_ms = known_number_of(values, host);
        if (at_ms && uptime_ms() - *at_ms < lasts_ms) {
            hosts[host] = *at_ms;
        }
    }
    return hosts;
}

std::optional<std::int64_t>
milliseconds_since_loss(const std::string& resource, const std::string& host)
{
    const auto at_ms =
        known_number_of(read_state_file(model::stored_path("mysql-R.lost", resource)), host);
    return at_ms ? std::optional(uptime_ms() - *at_ms) : std::nullopt;
}

} // namespace mmm::mysql
