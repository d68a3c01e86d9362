// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/data_findings.h"

#include "lib/base/cat.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <algorithm>

namespace mmm::model {
namespace {

std::string time_ago(std::int64_t then, std::int64_t now)
{
    constexpr std::int64_t day = 86400;
    const auto seconds = std::max<std::int64_t>(now - then, 0);
    return cat(
        seconds < 2 * day ? duration_text(static_cast<std::uint64_t>(seconds))
                          : cat(seconds / day, " days"),
        " ago");
}

Finding explain_comparison(const Host& host, const LastComparison& last, std::int64_t now)
{
    const auto when = time_ago(last.at, now);
    switch (last.result) {
    case DataResult::equal:
        return {
            host.name,
            cat("its data was equal to that of ",
                last.reference,
                " at the last comparison, ",
                when),
            "",
            false};
    case DataResult::incomplete:
        return {
            host.name,
            cat("the last comparison with ",
                last.reference,
                ", ",
                when,
                ", found no difference, but skipped some data"),
            cat("mmm_control compare ", host.name, " lists the skipped data"),
            false};
    case DataResult::differs:
        break;
    }
    if (last.has_reused_gtids && !host.promoted) {
        return {
            host.name,
            describe_difference(last),
            cat("mmm_clone ",
                host.name,
                "; if you have reloaded the host yourself: mmm_control compare ",
                host.name)};
    }
    const bool is_candidate = host.mode == HostMode::master && !host.promoted;
    return {
        host.name,
        cat(describe_difference(last),
            " (compared ",
            when,
            ")",
            is_candidate ? ", so it is the last choice for the writer" : ""),
        host.promoted ? "mmm_control compare"
                      : cat("mmm_control compare ",
                            host.name,
                            " lists the rows; fix them and compare again, or mmm_clone ",
                            host.name)};
}

} // namespace

std::vector<Finding> explain_data(const MmmView& roles, std::int64_t now)
{
    std::vector<Finding> findings;
    for (const auto& host : roles.hosts) {
        if (host.ring_write) {
            findings.push_back(
                {host.name, describe_ring_write(*host.ring_write), "mmm_control compare"});
        }
        if (host.crash) {
            findings.push_back(
                {host.name,
                 describe_crash(*host.crash),
                 cat("mmm_control compare", host.promoted ? "" : cat(" ", host.name))});
        }
        if (host.comparison) {
            findings.push_back(explain_comparison(host, *host.comparison, now));
        }
    }
    return findings;
}

} // namespace mmm::model
