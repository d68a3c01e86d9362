// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/scheduler.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/cluster/crm_mon_xml.h"
#include "lib/cluster/xml_document.h"

namespace mmm::cluster {

Result<std::string> simulate_loss(
    const std::string& tools,
    std::string_view cib,
    const model::LossQuestion& question,
    Deadline deadline)
{
    constexpr std::string_view purpose = "could not ask the scheduler";
    // Since Pacemaker 2.1.8, the XML of crm_simulate lacks the result if it is given --node-fail.
    const auto after_loss = cib_after_loss(cib, question);
    if (!after_loss) {
        return Error(after_loss.error()).during(purpose);
    }
    // crm_simulate needs a file to work in. Its input is one without a name, so no copy of the CIB,
    // which may have passwords of fencing devices, is left when either program is killed.
    const std::vector<std::string> argv{
        cat(tools, "/crm_simulate"),
        "--xml-pipe",
        "--save-output=/proc/self/fd/0",
        "--simulate",
        "--output-as=xml"};
    auto output = run_program(argv, deadline, *after_loss);
    if (!output) {
        return std::move(output).error().during(purpose);
    }
    if (output->exit_status != 0) {
        const auto lines = split(output->standard_error, "\n");
        return Error{
            Errc::tool_failed,
            cat(purpose,
                ": crm_simulate ended with ",
                output->exit_status,
                lines.empty() ? "" : cat(": ", trim(lines.front())))};
    }
    return std::move(output->standard_output);
}

Result<model::Schedule> parse_schedule(std::string_view xml)
{
    const auto document = XmlDocument::parse(xml);
    if (!document) {
        return Error(document.error()).during("could not read what crm_simulate said");
    }
    const auto revised = document->root().child("revised_cluster_status");
    const auto resources = revised ? revised->child("resources") : std::nullopt;
    if (!resources) {
        return Error{Errc::malformed_input, "crm_simulate returned no result"};
    }
    model::Schedule schedule{.fenced = {}, .instances = read_instances(*resources)};
    if (const auto transition = document->root().child("transition")) {
        for (const auto& action : transition->children("fencing_action")) {
            schedule.fenced.push_back(action.text("target"));
        }
    }
    return schedule;
}

} // namespace mmm::cluster
