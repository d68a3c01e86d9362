// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_clone/clone_command_line.h"

#include "lib/command/command_frame.h"
#include "lib/tools/model/copies/copy_effort.h"

namespace mmm::clone {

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
    const auto& from =
        program.add("--from", &wish.from, "the host to copy the data from").suggests(hosts);
    const auto& discard = program.add(
        "--discard",
        &wish.discard,
        "remove the old data first, if the disk cannot hold old and new");
    program.add("--limit-rate", &rate, "maximum bytes per second, like 50M");
    program.add("--parallel", &wish.threads, "how many files are copied at a time")
        .within(1, model::most_copy_threads);
    const auto& resume = program
                             .add(
                                 "--resume",
                                 &wish.resumes,
                                 "go on with the copy that a failed rebuild has left on HOST")
                             .excludes(from, discard);
    program.add("--port", &wish.port, "TCP port on HOST; default: 9989, or a free one")
        .within(1, 65535);
    program.add("--database", &parsed.database, "the database's resource, if there are several");
    program.add("--dry-run", &parsed.dry_run, "only say what would be done");
    program.add("--json", &parsed.json, "for programs: a JSON object on each line");
    program
        .add("--auto", &parsed.is_automatic, "for the agent on HOST: do what rebuild=auto allows")
        .excludes(resume);
    program.chosen = [&]() -> Result<> {
        if (parsed.is_automatic && (parsed.dry_run || wish.discard)) {
            return command::wrong_usage("--auto takes neither --dry-run nor --discard");
        }
        const auto limit = model::parse_rate(rate);
        RETURN_IF_ERROR(limit);
        wish.limit_rate = *limit / 1024;
        return {};
    };
    return command::parse_into(parsed, program, arguments);
}

} // namespace mmm::clone
