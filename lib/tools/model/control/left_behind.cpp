// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/left_behind.h"

#include "lib/base/cat.h"
#include "lib/model/server/version_rule.h"

#include <algorithm>

namespace mmm::model {

namespace {

std::string list_of_names(const std::vector<HostSeries>& hosts)
{
    std::vector<std::string> names;
    for (const auto& host : hosts) {
        names.push_back(host.name);
    }
    return join(names, ", ");
}

} // namespace

std::vector<HostSeries> series_of_hosts(const MmmView& roles)
{
    std::vector<HostSeries> hosts;
    for (const auto& host : roles.hosts) {
        hosts.push_back({host.name, host.series});
    }
    return hosts;
}

bool are_mixed(const std::vector<HostSeries>& hosts)
{
    const auto first =
        std::ranges::find_if(hosts, [](const HostSeries& host) { return host.series.has_value(); });
    return std::any_of(first, hosts.end(), [&](const HostSeries& host) {
        return host.series && host.series != first->series;
    });
}

bool Followers::mixes_products() const
{
    return std::ranges::any_of(left_behind, [&](const HostSeries& other) {
        return other.series && writer.series && other.series->family != writer.series->family;
    });
}

Followers sort_followers(const std::vector<HostSeries>& hosts, std::string_view writer)
{
    Followers followers;
    const auto found = std::ranges::find(hosts, writer, &HostSeries::name);
    followers.writer = found == hosts.end() ? HostSeries{std::string(writer), {}} : *found;
    for (const auto& host : hosts) {
        if (host.name == writer) {
            continue;
        }
        switch (can_follow(host.series, followers.writer.series)) {
        case CanFollow::yes:
            followers.able.push_back(host);
            break;
        case CanFollow::no:
            followers.left_behind.push_back(host);
            break;
        case CanFollow::unknown:
            followers.unknown.push_back(host);
            break;
        }
    }
    if (!are_mixed(hosts)) {
        followers.unknown.clear();
    }
    return followers;
}

std::string list_with_versions(const std::vector<HostSeries>& hosts)
{
    std::vector<std::string> parts;
    for (const auto& host : hosts) {
        parts.push_back(cat(
            host.name, " (", host.series ? display_name(*host.series) : "version unknown", ")"));
    }
    return join(parts, ", ");
}

std::vector<std::string> describe_followers(const Followers& followers)
{
    const auto writer = list_with_versions({followers.writer});
    std::vector<std::string> lines;
    if (!followers.left_behind.empty()) {
        lines.push_back(cat(
            writer,
            " is not a supported replication source for ",
            list_with_versions(followers.left_behind),
            followers.mixes_products()
                ? ": replication between MySQL and MariaDB may stop at any transaction. Next: "
                  "install the new writer's product and version on "
                : ": replication to an older version may stop at any transaction. Next: upgrade ",
            list_of_names(followers.left_behind)));
    }
    if (!followers.unknown.empty()) {
        lines.push_back(
            cat("it is not known whether ",
                list_with_versions(followers.unknown),
                " can replicate from ",
                writer));
    }
    return lines;
}

} // namespace mmm::model
