// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/corosync_tools.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/cluster/xml_document.h"

#include <map>

namespace mmm::cluster {

namespace {

/// Pacemaker's id of a node is Corosync's.
std::map<std::string, std::string> node_names_by_id(std::string_view cib)
{
    std::map<std::string, std::string> names;
    const auto document = XmlDocument::parse(cib);
    const auto configuration = document ? document->root().child("configuration") : std::nullopt;
    if (const auto nodes = configuration ? configuration->child("nodes") : std::nullopt) {
        for (const auto& node : nodes->children("node")) {
            names[node.text("id")] = node.text("uname");
        }
    }
    return names;
}

} // namespace

Result<model::Votes> parse_votes(std::string_view text, std::string_view cib)
{
    const auto names = node_names_by_id(cib);
    model::Votes votes;
    for (const auto& line : split(text, "\n")) {
        const auto words = split(line);
        const auto number = [&words](std::size_t place) {
            return place < words.size() ? parse_number<unsigned>(words[place]) : std::nullopt;
        };
        if (line.starts_with("Expected votes:")) {
            votes.expected = number(2).value_or(0);
        } else if (line.starts_with("Quorum:")) {
            votes.needed = number(1).value_or(0);
        } else if (line.starts_with("Flags:")) {
            votes.breaks_ties = contains(words, "AutoTieBreaker");
        } else if (number(0) == 0U && number(1)) {
            votes.device = *number(1);
        } else if (number(0) && number(1) && words.size() > 2) {
            // "1  1  A,V,NMW  192.168.0.65": V while the device votes with the node.
            const auto name = names.find(words[0]);
            if (name == names.end()) {
                return Error{
                    Errc::malformed_input,
                    cat("Pacemaker does not know Corosync's node ", words[0])};
            }
            votes.members.push_back(
                {name->second, *number(1), contains(split(words[2], ","), "V")});
        }
    }
    if (votes.members.empty() || votes.needed == 0) {
        return Error{Errc::malformed_input, "corosync-quorumtool reported no votes"};
    }
    return votes;
}

Result<model::Votes> read_votes(const std::string& tools, std::string_view cib, Deadline deadline)
{
    constexpr int without_quorum = 2;
    const auto output =
        run_program({cat(tools, "/corosync-quorumtool"), "-s", "-p", "-i"}, deadline);
    RETURN_IF_ERROR(output);
    if (output->exit_status != 0 && output->exit_status != without_quorum) {
        const auto lines = split(output->standard_error, "\n");
        return Error{
            Errc::tool_failed,
            cat("corosync-quorumtool: ",
                lines.empty() ? cat("exit code ", output->exit_status) : lines.front())};
    }
    return parse_votes(output->standard_output, cib);
}

} // namespace mmm::cluster
