// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_clone/clone_command_line.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/copies/command_options.h"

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

Result<CloneCommand>
parse_clone_command(const std::vector<std::string>& arguments, const std::string& version)
{
    CloneCommand command;
    std::string rate;
    CLI::App app{"Gives a host of the cluster the data of another one.", "mmm_clone"};
    app.set_version_flag("--version", cat("mmm_clone ", version));
    app.add_option("HOST", command.wish.to, "the host that gets the data")->required();
    app.add_option("--from", command.wish.from, "the host that gives its data");
    app.add_flag(
        "--discard",
        command.wish.discard,
        "remove the old data first, when there is no room for both");
    app.add_option("--limit-rate", rate, "at most so much a second: 50M");
    app.add_option("--port", command.wish.port, "TCP port on HOST; else 9989, or a free one")
        ->check(CLI::Range(1, 65535));
    app.add_option("--database", command.database, "the database's resource, if there are several");
    app.add_flag("--dry-run", command.dry_run, "only say what would be done");
    app.add_flag("--json", command.json, "for programs: a JSON object on each line");
    auto text = copies::parse_options(app, arguments);
    if (!text) {
        return std::move(text).error();
    }
    if (!text->empty()) {
        command.text = std::move(*text);
        return command;
    }
    if (!rate.empty()) {
        const auto limit = parse_rate(rate);
        if (!limit) {
            return Error{Errc::bad_parameter, cat("\"", rate, "\" is no rate; like 50M, or 800K")};
        }
        command.wish.limit_rate = *limit;
    }
    return command;
}

} // namespace mmm::clone
