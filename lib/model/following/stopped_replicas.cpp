// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/stopped_replicas.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/following/repair.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

bool is_full_replica(const HostFacts& host)
{
    return host.facts && host.facts->read_only && host.facts->link && !host.quarantined &&
           host.bystander.empty() && why_no_source(*host.facts).empty();
}

/// MySQL's parallel workers can leave gaps. The failed transaction is in one of these, or right
/// behind them, so "UUID:5:8-20" becomes "UUID:5:8".
Transactions next_of_mysql(const Transactions& pending)
{
    auto sources = split(pending.to_text(), ",\n");
    for (auto& source : sources) {
        source.resize(std::min(source.find('-', source.rfind(':')), source.size()));
    }
    return Transactions::parse(join(sources, ",")).value_or(pending);
}

} // namespace

bool has_failed_applier(const ServerFacts& server)
{
    return server.link && !server.link->applier_running && server.link->applier_errno != 0;
}

bool has_stopped_at_difference(const ServerFacts& server)
{
    const auto defect = diagnose(server).defect;
    return defect && (defect->kind == Defect::Kind::rows_differ ||
                      defect->kind == Defect::Kind::rows_in_the_way);
}

bool has_stopped_at_definition(const ServerFacts& server)
{
    constexpr std::array errors_of_rows{1032, 1062, 1451, 1452};
    return server.link && has_stopped_at_difference(server) &&
           !std::ranges::contains(errors_of_rows, server.link->applier_errno);
}

bool has_got_past(const HostFacts& other, const ServerFacts& stopped, const ServerFacts& writer)
{
    if (!other.facts || !is_full_replica(other)) {
        return false;
    }
    const auto& facts = *other.facts;
    if (!writer.uses_gtid) {
        return facts.link && stopped.link && facts.link->source_host == stopped.link->source_host &&
               facts.link->executed_place > stopped.link->executed_place;
    }
    const auto pending = writer.logged().of_writers().ahead_of(stopped.executed);
    // MariaDB commits in order, so it is enough to be ahead in each domain that has work.
    return !pending.empty() &&
           (writer.family == ServerFamily::mariadb
                ? pending.without(facts.executed.ahead_of(stopped.executed)).empty()
                : facts.executed.covers(next_of_mysql(pending)));
}

std::vector<std::string>
replicas_against_writer(const std::vector<HostFacts>& servers, const std::string& writer)
{
    const auto source = std::ranges::find(servers, writer, &HostFacts::name);
    if (source == servers.end() || !source->facts) {
        return {};
    }
    std::vector<std::string> names;
    for (const auto& host : servers) {
        if (host.name == writer || !host.facts || !is_full_replica(host)) {
            continue;
        }
        const auto is_past = [&](const HostFacts& other) {
            return has_got_past(other, *host.facts, *source->facts);
        };
        if (!has_stopped_at_difference(*host.facts) || std::ranges::any_of(servers, is_past)) {
            return {};
        }
        names.push_back(host.name);
    }
    return names.size() > 1 ? names : std::vector<std::string>();
}

std::string describe_suspicion(const std::vector<std::string>& replicas, const std::string& writer)
{
    return cat(
        join(replicas, " and "),
        " have stopped at the same transaction, so they differ from the writer ",
        writer,
        " there. Either side may be the wrong one, and only the writer has the later writes");
}

} // namespace mmm::model
