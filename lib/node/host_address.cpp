// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/host_address.h"

#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/host_report.h"
#include "lib/model/server/outside_source.h"
#include "lib/net/name_service.h"
#include "lib/node/settings.h"

#include <chrono>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds lookup_budget{2000};

/// Empty when the host is away, or no cluster runs here.
std::string reported_address(const Settings& settings, const std::string& host)
{
    const auto reported = cluster::PacemakerTools().read_attribute_of_all(
        model::ReportAttributes(settings.resource).address, Deadline::after(lookup_budget));
    if (!reported) {
        return {};
    }
    const auto found = reported->find(host);
    return found == reported->end() ? std::string() : found->second;
}

} // namespace

bool is_loopback(std::string_view address)
{
    return address.starts_with("127.") || address == "::1";
}

Result<std::string> host_address(const Settings& settings, const std::string& host)
{
    if (model::is_outside(host)) {
        return model::parse_outside_source(host).value_or({}).host;
    }
    if (const auto mapped = settings.host_map.find(host); mapped != settings.host_map.end()) {
        return mapped->second;
    }
    auto resolved = net::resolve_host(host);
    if (resolved) {
        return resolved;
    }
    auto reported = reported_address(settings, host);
    return reported.empty() ? std::move(resolved) : Result<std::string>(std::move(reported));
}

} // namespace mmm::mysql
