// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/host_report.h"

#include "lib/base/cat.h"
#include "lib/base/percent_text.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>
#include <vector>

namespace mmm::model {

namespace {

struct StateName {
    HostState state;
    std::string_view name;
};

constexpr std::array<StateName, 7> state_names{{
    {HostState::online, "ONLINE"},
    {HostState::admin_offline, "ADMIN_OFFLINE"},
    {HostState::hard_offline, "HARD_OFFLINE"},
    {HostState::awaiting_recovery, "AWAITING_RECOVERY"},
    {HostState::replication_fail, "REPLICATION_FAIL"},
    {HostState::replication_delay, "REPLICATION_DELAY"},
    {HostState::unknown, "UNKNOWN"},
}};

std::string encode_report(std::string_view text)
{
    return percent_encode(
        text, [](char c) { return c == '%' || c == ',' || c == ';' || c == '=' || c == '\n'; });
}

/// The fields between single separators, empty ones included.
std::vector<std::string_view> fields(std::string_view text, char separator)
{
    std::vector<std::string_view> out;
    std::size_t begin = 0;
    for (;;) {
        const auto end = std::min(text.find(separator, begin), text.size());
        out.push_back(text.substr(begin, end - begin));
        if (end == text.size()) {
            return out;
        }
        begin = end + 1;
    }
}

} // namespace

std::string_view to_text(HostState state)
{
    return std::ranges::find(state_names, state, &StateName::state)->name;
}

HostState parse_host_state(std::string_view text)
{
    const auto found = std::ranges::find(state_names, text, &StateName::name);
    return found == state_names.end() ? HostState::unknown : found->state;
}

bool is_judged(HostState state)
{
    return state == HostState::online || state == HostState::awaiting_recovery ||
           state == HostState::replication_fail || state == HostState::replication_delay;
}

std::string encode_checks(const Checks& checks)
{
    std::string out;
    for (const auto name : check_names) {
        const auto found = checks.find(name);
        if (found == checks.end()) {
            continue;
        }
        const auto& check = found->second;
        out += cat(out.empty() ? "" : ";", name, "=", check.ok ? "1" : "0");
        out += cat(",", check.since, ",", encode_report(check.message));
    }
    return out;
}

Checks parse_checks(std::string_view text)
{
    Checks checks;
    for (const auto entry : fields(text, ';')) {
        const auto equals = entry.find('=');
        if (equals == std::string_view::npos) {
            continue;
        }
        const auto values = fields(entry.substr(equals + 1), ',');
        const auto since =
            values.size() == 3 ? parse_number<std::int64_t>(values[1]) : std::nullopt;
        if (since) {
            checks[std::string(entry.substr(0, equals))] =
                Check{values[0] == "1", *since, percent_decode(values[2])};
        }
    }
    return checks;
}

ReportAttributes::ReportAttributes(std::string_view resource)
    : state(attribute_name("state", resource))
    , reason(attribute_name("reason", resource))
    , since(attribute_name("since", resource))
    , address(attribute_name("address", resource))
    , checks(attribute_name("checks", resource))
{
}

} // namespace mmm::model
