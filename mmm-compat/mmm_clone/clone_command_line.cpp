// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_clone/clone_command_line.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/command/command_frame.h"

#include <algorithm>
#include <optional>

namespace mmm::clone {

namespace {

/// "50M" as KiB a second: K, M and G, with or without iB and /s.
std::optional<std::uint64_t> parse_rate(const std::string& text)
{
    const auto digits = std::min(text.find_first_not_of("0123456789"), text.size());
    const auto number = parse_number<std::uint64_t>(text.substr(0, digits));
    auto unit = to_lower(text.substr(digits));
    std::erase(unit, ' ');
    for (const std::string_view ending : {"/s", "ib", "b"}) {
        if (unit.ends_with(ending)) {
            unit.resize(unit.size() - ending.size());
        }
    }
    constexpr std::uint64_t largest = 1U << 20U;
    if (!number || *number == 0 || *number > largest) {
        return std::nullopt;
    }
    if (unit == "k") {
        return number;
    }
    if (unit == "m") {
        return *number << 10U;
    }
    return unit == "g" ? std::optional(*number << 20U) : std::nullopt;
}

} // namespace

Result<CloneCommand> parse_clone_command(
    const std::vector<std::string>& arguments,
    const std::string& version,
    const command::Suggestions& hosts)
{
    CloneCommand parsed;
    auto& wish = parsed.wish;
    std::string rate;
    command::Program program{
        {"mmm_clone", "Rebuilds a host of the cluster with the data of another host."}, version};
    program.add("HOST", &wish.to, "the host that gets the data").required().suggests(hosts);
    program.add("--from", &wish.from, "the host to copy the data from").suggests(hosts);
    program.add(
        "--discard",
        &wish.discard,
        "remove the old data first, if the disk cannot hold old and new");
    program.add("--limit-rate", &rate, "maximum bytes per second, like 50M");
    program.add("--port", &wish.port, "TCP port on HOST; default: 9989, or a free one")
        .within(1, 65535);
    program.add("--database", &parsed.database, "the database's resource, if there are several");
    program.add("--dry-run", &parsed.dry_run, "only say what would be done");
    program.add("--json", &parsed.json, "for programs: a JSON object on each line");
    program.add(
        "--auto", &parsed.is_automatic, "for the agent on HOST: do what rebuild=auto allows");
    program.chosen = [&]() -> Result<> {
        if (parsed.is_automatic && (parsed.dry_run || wish.discard)) {
            return command::wrong_usage("--auto takes neither --dry-run nor --discard");
        }
        const auto limit = rate.empty() ? 0 : parse_rate(rate);
        if (!limit) {
            return Error{
                Errc::bad_parameter,
                cat("\"", rate, "\" is not a valid rate; examples: 50M, 800K")};
        }
        wish.limit_rate = *limit;
        return {};
    };
    return command::parse_into(parsed, program, arguments);
}

} // namespace mmm::clone
