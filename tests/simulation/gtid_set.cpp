// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/gtid_set.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace simulation {

using mmm::cat;

namespace {

constexpr std::string_view uuid_begin = "5e70f5e7-0000-4000-8000-0000000000"; // and two digits

std::uint32_t server_of(std::string_view uuid)
{
    return mmm::parse_number<std::uint32_t>(uuid.substr(uuid_begin.size())).value();
}

} // namespace

std::string uuid_of(std::uint32_t server)
{
    return cat(uuid_begin, server / 10, server % 10);
}

std::string to_mysql_text(const Gtid& gtid)
{
    return cat(uuid_of(gtid.server), ":", gtid.sequence);
}

Gtid parse_mysql_gtid(std::string_view text)
{
    const auto colon = text.find(':');
    return {
        0,
        server_of(text.substr(0, colon)),
        mmm::parse_number<std::uint64_t>(text.substr(colon + 1)).value()};
}

GtidSet GtidSet::parse(std::string_view text)
{
    GtidSet set;
    for (const auto& part : mmm::split(text, ", \n")) {
        const auto words = mmm::split(part, ":");
        const auto server = server_of(words.at(0));
        for (std::size_t i = 1; i < words.size(); ++i) {
            const auto ends = mmm::split(words[i], "-");
            set.add(
                server,
                {mmm::parse_number<std::uint64_t>(ends.front()).value(),
                 mmm::parse_number<std::uint64_t>(ends.back()).value()});
        }
    }
    return set;
}

void GtidSet::add(const GtidSet& other)
{
    for (const auto& [server, intervals] : other.servers_) {
        for (const auto& interval : intervals) {
            add(server, interval);
        }
    }
}

void GtidSet::add(std::uint32_t server, Interval added)
{
    auto& intervals = servers_[server];
    if (!intervals.empty() && intervals.back().last + 1 == added.first) {
        intervals.back().last = added.last;
        return;
    }
    const auto first = std::ranges::find_if(
        intervals, [&](const Interval& one) { return one.last + 1 >= added.first; });
    auto behind = first;
    for (; behind != intervals.end() && behind->first <= added.last + 1; ++behind) {
        added = {std::min(added.first, behind->first), std::max(added.last, behind->last)};
    }
    intervals.insert(intervals.erase(first, behind), added);
}

bool GtidSet::has(const Gtid& gtid) const
{
    const auto found = servers_.find(gtid.server);
    return found != servers_.end() &&
           std::ranges::any_of(found->second, [&](const Interval& interval) {
               return interval.first <= gtid.sequence && gtid.sequence <= interval.last;
           });
}

bool GtidSet::covers(const GtidSet& other) const
{
    return std::ranges::all_of(
        other.servers_, [&](const auto& entry) { return covers(other, entry.first); });
}

bool GtidSet::covers(const GtidSet& other, std::uint32_t server) const
{
    const auto theirs = other.servers_.find(server);
    return theirs == other.servers_.end() ||
           std::ranges::all_of(theirs->second, [&](const Interval& interval) {
               return first_free(server, interval.first) > interval.last;
           });
}

std::uint64_t GtidSet::first_free(std::uint32_t server, std::uint64_t from) const
{
    const auto found = servers_.find(server);
    if (found != servers_.end()) {
        for (const auto& interval : found->second) {
            from = interval.first <= from && from <= interval.last ? interval.last + 1 : from;
        }
    }
    return from;
}

std::string GtidSet::to_text() const
{
    constexpr std::size_t usual_size_of_server = 50;
    std::string text;
    text.reserve(servers_.size() * usual_size_of_server);
    for (const auto& [server, intervals] : servers_) {
        if (!text.empty()) {
            text += ",\n";
        }
        text += uuid_of(server);
        for (const auto& [first, last] : intervals) {
            text.append(":").append(std::to_string(first));
            if (last != first) {
                text.append("-").append(std::to_string(last));
            }
        }
    }
    return text;
}

} // namespace simulation
