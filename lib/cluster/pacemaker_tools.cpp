// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Running Pacemaker's tools, and the questions about the cluster as a whole.
#include "lib/cluster/pacemaker_tools.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/cluster/broker_client.h"
#include "lib/cluster/removed_nodes.h"
#include "lib/cluster/tool_answers.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::cluster {

namespace {

constexpr std::string_view usual_directory = "/usr/sbin";

} // namespace

std::optional<BrokerAnswer>
PacemakerTools::ask_first(const BrokerRequest& request, Deadline deadline) const
{
    auto answer = directory_ == usual_directory ? ask_broker(request, deadline) : std::nullopt;
    if (answer && (request.kind == BrokerRequest::Kind::read_attribute ||
                   request.kind == BrokerRequest::Kind::read_configuration)) {
        for (auto& [node, value] : *answer) {
            value = decode_from_pacemaker(value);
        }
    }
    return answer;
}

PacemakerTools::PacemakerTools(std::string directory)
    : directory_(std::move(directory))
{
}

Result<ProgramOutput> PacemakerTools::execute(const Call& call, Deadline deadline) const
{
    std::vector<std::string> argv;
    argv.reserve(1 + call.options.size());
    argv.push_back(cat(directory_, "/", call.tool));
    argv.append_range(call.options);
    auto output = run_tool_that_may_spin(argv, deadline);
    if (!output) {
        return std::move(output).error().during(cat("could not ", call.purpose));
    }
    return output;
}

Result<std::string> PacemakerTools::run(const Call& call, Deadline deadline) const
{
    auto output = execute(call, deadline);
    RETURN_IF_ERROR(output);
    if (output->exit_status != 0) {
        return tool_error(call.purpose, call.tool, *output);
    }
    return std::move(output->standard_output);
}

/// crm_attribute's answer; empty for what is not set.
Result<std::string> PacemakerTools::query(const Call& call, Deadline deadline) const
{
    const auto output = execute(call, deadline);
    RETURN_IF_ERROR(output);
    if (output->exit_status == no_such_object) {
        return std::string();
    }
    if (output->exit_status != 0) {
        return tool_error(call.purpose, call.tool, *output);
    }
    return decode_from_pacemaker(trim(output->standard_output));
}

Result<std::string>
PacemakerTools::read_cluster_option(std::string_view name, Deadline deadline) const
{
    return query(
        Call{
            .tool = "crm_attribute",
            .options = {"--type=crm_config", cat("--name=", name), "--query", "--quiet"},
            .purpose = cat("read the cluster's option \"", name, "\"")},
        deadline);
}

Result<bool> PacemakerTools::has_quorum(Deadline deadline) const
{
    constexpr int no_quorum = 106;
    const Call call{.tool = "crm_node", .options = {"--quorum"}, .purpose = "ask for quorum"};
    const auto output = execute(call, deadline);
    RETURN_IF_ERROR(output);
    if (output->exit_status != 0 && output->exit_status != no_quorum) {
        return tool_error(call.purpose, call.tool, *output);
    }
    const auto answer = trim(output->standard_output);
    if (const auto has = parse_boolean(answer)) {
        return *has;
    }
    return Error{Errc::tool_failed, cat("crm_node --quorum has answered \"", answer, "\"")};
}

Result<bool> PacemakerTools::has_ticket(std::string_view ticket, Deadline deadline) const
{
    const auto granted = query(
        Call{
            .tool = "crm_ticket",
            .options = {cat("--ticket=", ticket), "--get-attr=granted", "--default=false"},
            .purpose = cat("read the ticket ", ticket)},
        deadline);
    RETURN_IF_ERROR(granted);
    return parse_boolean(*granted).value_or(false);
}

Result<>
PacemakerTools::set_ticket(std::string_view ticket, bool is_granted, Deadline deadline) const
{
    RETURN_IF_ERROR(run(
        Call{
            .tool = "crm_ticket",
            .options = {cat("--ticket=", ticket), is_granted ? "--grant" : "--revoke", "--force"},
            .purpose = cat(is_granted ? "grant" : "revoke", " the ticket ", ticket)},
        deadline));
    return {};
}

// "Designated Controller is: M1 2.1.5-a3f44794f94": the name follows the colon in every version.
Result<std::string> PacemakerTools::read_coordinator(Deadline deadline) const
{
    const auto known = ask_first({.kind = BrokerRequest::Kind::read_controller}, deadline);
    if (known && !known->empty()) {
        return known->begin()->first;
    }
    auto answer = run(
        Call{
            .tool = "crmadmin",
            .options = {"--dc_lookup"},
            .purpose = "find the designated coordinator"},
        deadline);
    RETURN_IF_ERROR(answer);
    const auto colon = answer->find(':');
    const auto words = split(colon == std::string::npos ? "" : answer->substr(colon + 1));
    if (words.empty()) {
        return Error{Errc::unreachable, "could not find the designated coordinator: there is none"};
    }
    return words.front();
}

Result<std::string> PacemakerTools::read_status_xml(Deadline deadline) const
{
    return run(
        Call{
            .tool = "crm_mon",
            // Everything is in the XML by default except for inactive resources. --one-shot is
            // implied by XML in every version but harmless.
            .options = {"--one-shot", "--output-as=xml", "--inactive"},
            .purpose = "read the cluster's status"},
        deadline);
}

Result<std::string> PacemakerTools::read_configuration_xml(Deadline deadline) const
{
    auto known = ask_first({.kind = BrokerRequest::Kind::read_document}, deadline);
    if (known && !known->empty()) {
        return std::move(known->begin()->second);
    }
    return run(
        Call{
            .tool = "cibadmin",
            .options = {"--query", "--scope=configuration"},
            .purpose = "read the cluster's configuration"},
        deadline);
}

Result<std::string>
PacemakerTools::read_controller_state(std::string_view node, Deadline deadline) const
{
    const BrokerRequest request{
        .kind = BrokerRequest::Kind::read_controller, .node = std::string(node)};
    if (const auto state = ask_first(request, deadline)) {
        return value_of(*state, node);
    }
    // The sentence around the state differs from version to version, the name of it does not.
    return run(
        Call{
            .tool = "crmadmin",
            .options = {cat("--status=", node)},
            .purpose = cat("ask the controller on \"", node, "\" for its state")},
        deadline);
}

Result<bool> PacemakerTools::is_idle(std::string_view dc, Deadline deadline) const
{
    const auto state = read_controller_state(dc, deadline);
    RETURN_IF_ERROR(state);
    return state->contains("S_IDLE");
}

Result<bool> PacemakerTools::has_joined(std::string_view node, Deadline deadline) const
{
    const auto state = read_controller_state(node, deadline);
    RETURN_IF_ERROR(state);
    return std::ranges::any_of(
        std::array{"S_NOT_DC", "S_IDLE", "S_POLICY_ENGINE", "S_TRANSITION_ENGINE"},
        [&](const char* joined) { return state->contains(joined); });
}

Result<std::vector<ListedNode>> PacemakerTools::read_nodes(Deadline deadline) const
{
    const auto answer =
        run(Call{.tool = "crm_node", .options = {"--list"}, .purpose = "list the nodes"}, deadline);
    RETURN_IF_ERROR(answer);
    std::vector<ListedNode> nodes;
    for (const auto& line : split(*answer, "\n")) { // "1 M1 member"; a node never seen has no state
        const auto words = split(line);
        if (words.size() < 2) {
            return Error{Errc::tool_failed, cat("crm_node --list has answered \"", line, "\"")};
        }
        nodes.push_back({words[1], words.size() > 2 && words[2] == "member"});
    }
    if (nodes.empty()) {
        return Error{Errc::tool_failed, "crm_node --list has named no node"};
    }
    if (std::ranges::all_of(nodes, &ListedNode::is_member)) {
        return nodes;
    }
    // The controller can go on listing a node that "crm_node --remove" has removed.
    const std::string path = "/cib/configuration/nodes/node";
    const auto known =
        ask_first({.kind = BrokerRequest::Kind::read_elements, .name = path}, deadline);
    const Call call{
        .tool = "cibadmin",
        .options = {"--query", "--no-children", cat("--xpath=", path)},
        .purpose = "list the configuration's nodes"};
    const auto xml = known ? value_of(*known, "") : run(call, deadline);
    RETURN_IF_ERROR(xml);
    std::erase_if(nodes, [configured = to_lower(*xml)](const ListedNode& node) {
        return !node.is_member && !configured.contains(cat(" uname=\"", to_lower(node.name), "\""));
    });
    forget_removed_nodes(nodes, read_corosync_file(), [](auto& node) { return node.is_member; });
    return nodes;
}

Result<bool> PacemakerTools::is_down(std::string_view node, Deadline deadline) const
{
    const auto state = node_state_xpath(node);
    RETURN_IF_ERROR(state);
    const auto found = query(
        Call{
            .tool = "cibadmin",
            .options =
                {"--query",
                 "--no-children",
                 cat("--xpath=", *state, "[@join='down'][@expected='down']")},
            .purpose = cat("ask whether \"", node, "\" is down")},
        deadline);
    RETURN_IF_ERROR(found);
    return !found->empty();
}

Result<model::NodeHistory> PacemakerTools::read_node_history(
    std::string_view node, std::string_view resource, Deadline deadline) const
{
    const auto state = node_state_xpath(node);
    RETURN_IF_ERROR(state);
    const auto last_action =
        cat(*state,
            "//lrm_resource[@id='",
            resource,
            "' or starts-with(@id,'",
            resource,
            ":')]/lrm_rsc_op[contains(@id,'_last_0')]");
    const auto found = query(
        Call{
            .tool = "cibadmin",
            .options = {"--query", "--no-children", cat("--xpath=", *state, "|", last_action)},
            .purpose = cat("read the resource history of \"", node, "\"")},
        deadline);
    RETURN_IF_ERROR(found);
    return parse_node_history(*found);
}

Result<bool> PacemakerTools::fences_by_silence(Deadline deadline) const
{
    const auto found = query(
        Call{
            .tool = "cibadmin",
            .options =
                {"--query",
                 "--no-children",
                 "--xpath=/cib/configuration/resources//*[@type='fence_mmm']"
                 "[not(instance_attributes/nvpair[@name='verify'][contains(@value,'status')])]"},
            .purpose = "look for fencing devices of type fence_mmm"},
        deadline);
    RETURN_IF_ERROR(found);
    return !found->empty();
}

} // namespace mmm::cluster
