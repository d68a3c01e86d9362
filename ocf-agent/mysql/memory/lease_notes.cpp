// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/lease_notes.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <unistd.h>

namespace mmm::mysql {

namespace {

std::string value_in(const std::string& path, const std::string& name)
{
    const auto values = read_state_file(path);
    const auto found = values.find(name);
    return found == values.end() ? "" : found->second;
}

} // namespace

void note_action(const std::string& resource)
{
    auto noted = write_state_file(
        model::stored_path("mysql-R.acted", resource),
        {{"uptime_ms", std::to_string(uptime_ms())}});
    if (!noted) {
        log::warning(noted.error().message);
    }
}

std::int64_t last_action_ms(const std::string& resource)
{
    return parse_number<std::int64_t>(
               value_in(model::stored_path("mysql-R.acted", resource), "uptime_ms"))
        .value_or(0);
}

Result<> note_lease_end(const std::string& resource, const std::string& why)
{
    return write_state_file(
        model::stored_path("mysql-R.closed", resource),
        {{"reason", why}, {"at_ms", cat(wall_clock_ms())}});
}

std::string lease_end(const std::string& resource)
{
    return value_in(model::stored_path("mysql-R.closed", resource), "reason");
}

std::int64_t lease_end_ms(const std::string& resource)
{
    return parse_number<std::int64_t>(
               value_in(model::stored_path("mysql-R.closed", resource), "at_ms"))
        .value_or(0);
}

void forget_lease_end(const std::string& resource)
{
    ::unlink(model::stored_path("mysql-R.closed", resource).c_str());
}

} // namespace mmm::mysql
