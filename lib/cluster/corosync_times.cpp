// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/corosync_times.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"

#include <sys/stat.h>

#include <cstdlib>

namespace mmm::cluster {

std::optional<std::chrono::milliseconds>
read_notice_time(const std::string& tools, Deadline deadline)
{
    const auto output = run_program(
        {cat(tools, "/corosync-cmapctl"),
         "-g",
         "runtime.config.totem.token",
         "runtime.config.totem.consensus"},
        deadline);
    const auto lines = split(output ? output->standard_output : "", "\n");
    std::chrono::milliseconds sum{0};
    for (const auto& line : lines) { // "runtime.config.totem.token (u32) = 3000"
        const auto time =
            parse_number<int>(trim(std::string_view(line).substr(line.rfind('=') + 1)));
        if (!time) {
            return std::nullopt;
        }
        sum += std::chrono::milliseconds(*time);
    }
    return lines.size() == 2 ? std::optional(sum) : std::nullopt;
}

std::vector<model::Stall> stalls_in(std::string_view statistics)
{
    std::vector<model::Stall> stalls;
    std::string last_number;
    for (const auto& line : split(statistics, "\n")) {
        const auto words = split(line, ". "); // "stats.schedmiss.0.delay (flt) = 2712.5"
        constexpr std::size_t value_at = 6;
        if (words.size() <= value_at) {
            continue;
        }
        if (words[2] != last_number) {
            last_number = words[2];
            stalls.emplace_back();
        }
        const auto value = parse_number<std::int64_t>(words[value_at]).value_or(0);
        if (words[3] == "delay") {
            stalls.back().length = std::chrono::milliseconds(value);
        } else if (words[3] == "timestamp") {
            stalls.back().at_ms = value;
        }
    }
    return stalls;
}

Result<std::vector<model::Stall>>
read_stalls(const std::string& tools, const std::string& pid_file, Deadline deadline)
{
    const auto output =
        run_program({cat(tools, "/corosync-cmapctl"), "-m", "stats", "stats.schedmiss"}, deadline);
    RETURN_IF_ERROR(output);
    if (!output->standard_error.empty()) { // its exit status is 1 without a stall too
        return Error{Errc::tool_failed, cat("corosync-cmapctl: ", trim(output->standard_error))};
    }
    auto stalls = stalls_in(output->standard_output);
    constexpr std::int64_t start_ms = 2000; // the file's time is read in whole seconds
    if (struct stat begun{}; ::stat(pid_file.c_str(), &begun) == 0) {
        std::erase_if(stalls, [&](const model::Stall& stall) {
            return std::abs(stall.at_ms - stall.length.count() - begun.st_mtime * 1000) < start_ms;
        });
    }
    return stalls;
}

model::PingCounts read_ping_counts(const std::string& tools, Deadline deadline)
{
    const auto output =
        run_program({cat(tools, "/corosync-cmapctl"), "-m", "stats", "stats.knet.node"}, deadline);
    const auto number_after = [](std::string_view name, std::string_view word) {
        return parse_number<std::uint32_t>(word.substr(std::min(name.size(), word.size())));
    };
    model::PingCounts counts;
    for (const auto& line : split(output ? output->standard_output : "", "\n")) {
        const auto words = split(line, ". "); // "stats.knet.node2.link0.tx_ping_packets (u64) = 7"
        constexpr std::size_t counter_at = 4;
        const auto name = words.size() > counter_at ? words[counter_at] : "";
        if (name == "tx_ping_packets" || name == "rx_pong_packets") {
            auto& link = counts[number_after("node", words[2]).value_or(0)]
                               [number_after("link", words[3]).value_or(0)];
            (name == "tx_ping_packets" ? link.sent : link.answered) =
                parse_number<std::uint64_t>(words.back()).value_or(0);
        }
    }
    return counts;
}

bool has_quorum_device(const std::string& tools, Deadline deadline)
{
    const auto output =
        run_program({cat(tools, "/corosync-cmapctl"), "-g", "quorum.device.model"}, deadline);
    return output && output->standard_output.starts_with("quorum.device.model (str) = ");
}

} // namespace mmm::cluster
