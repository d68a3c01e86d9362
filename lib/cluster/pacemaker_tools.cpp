// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/pacemaker_tools.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/cluster/broker_client.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::cluster {

namespace {

/// CRM_EX_NOSUCH, of crm_attribute for an attribute that is not set.
constexpr int no_such_object = 105;

/// What attrd_updater answers about an attribute that no node has: "invalid configuration", and up
/// to Pacemaker 2.1.4 CRM_EX_NOSUCH.
bool is_unknown_attribute(const ProgramOutput& output)
{
    constexpr int invalid_configuration = 78;
    return output.exit_status == invalid_configuration || output.exit_status == no_such_object;
}

constexpr std::string_view usual_directory = "/usr/sbin";

using Kind = BrokerRequest::Kind;

/// Exit codes of Pacemaker's tools (crm_exit_t), the same in 2.0 to 3.0.
Errc error_code(int exit_status)
{
    switch (exit_status) {
    case 3:  // unimplemented
    case 64: // usage
        return Errc::unsupported;
    case 4:  // insufficient privileges, as an agent reports it
    case 77: // insufficient privileges
        return Errc::no_permission;
    case 5: // not installed
        return Errc::missing_software;
    case 69:  // a daemon is not available
    case 102: // not connected
        return Errc::unreachable;
    case 106: // quorum required
    case 107: // not safe
        return Errc::refused;
    case 108: // exists
        return Errc::conflict;
    case 124:
        return Errc::timeout;
    default:
        return Errc::tool_failed;
    }
}

/// One line of what the tool said: the first one, because later ones only repeat the exit code.
std::string reason(const ProgramOutput& output)
{
    const auto lines = split(output.standard_error, "\n");
    return lines.empty() ? cat("exit code ", output.exit_status) : std::string(trim(lines.front()));
}

Error tool_error(std::string_view purpose, std::string_view tool, const ProgramOutput& output)
{
    const Errc code = error_code(output.exit_status);
    if (code == Errc::unreachable) {
        return Error{
            code,
            cat("could not ",
                purpose,
                ": Pacemaker does not answer on this node (",
                tool,
                " exit code ",
                output.exit_status,
                ")")};
    }
    return Error{code, cat("could not ", purpose, ": ", tool, ": ", reason(output))};
}

std::string promotion_score_name(std::string_view resource)
{
    return cat("master-", resource);
}

/// The text of NAME="TEXT" in a line of attrd_updater; empty when it is not there.
std::string quoted_value(std::string_view line, std::string_view name)
{
    const auto label = cat(name, "=\"");
    const auto begin = line.find(label);
    if (begin == std::string_view::npos) {
        return {};
    }
    const auto value = line.substr(begin + label.size());
    return std::string(value.substr(0, value.find('"')));
}

/// The value, which ends a line of attrd_updater. Pacemaker 3 writes a quote in it as \", older
/// ones as it is.
std::string quoted_value(std::string_view line)
{
    constexpr std::string_view label = "value=\"";
    const auto begin = line.find(label);
    const auto end = line.rfind('"');
    if (begin == std::string_view::npos || end < begin + label.size()) {
        return {};
    }
    std::string value(line.substr(begin + label.size(), end - begin - label.size()));
    for (auto at = value.find("\\\""); at != std::string::npos; at = value.find("\\\"", at + 1)) {
        value.erase(at, 1);
    }
    return decode_from_pacemaker(value);
}

std::string value_of(const BrokerAnswer& values, std::string_view node)
{
    const auto found = values.find(node);
    return found == values.end() ? "" : found->second;
}

void add_node(std::vector<std::string>& options, std::string_view node)
{
    if (!node.empty()) {
        options.push_back(cat("--node=", node));
    }
}

std::string property_xml(std::string_view name, std::string_view value)
{
    return cat("<nvpair id=\"", name, "\" name=\"", name, "\" value=\"", value, "\"/>");
}

/// The value of the property `name` in a list of elements; empty if it is not there.
std::string property_in(std::string_view xml, std::string_view name)
{
    const auto at = xml.find(cat(" name=\"", name, "\""));
    if (at == std::string_view::npos) {
        return {};
    }
    const auto begin = std::min(xml.rfind('<', at), at);
    return quoted_value(xml.substr(begin, xml.find('>', at) - begin), " value");
}

std::string epoch_change(
    const model::RecordEpoch& epoch, std::string_view resource, const std::string& further_sections)
{
    const auto term = model::attribute_name("mmm-term-R", resource);
    return cat(
        "<cib admin_epoch=\"",
        epoch.admin_epoch,
        R"("><configuration><crm_config><cluster_property_set id="mmm-records">)",
        property_xml("mmm-epoch", epoch.stamp),
        epoch.last_term.empty() ? "" : property_xml(term, epoch.last_term),
        "</cluster_property_set></crm_config>",
        further_sections,
        "</configuration></cib>");
}

} // namespace

std::optional<BrokerAnswer>
PacemakerTools::ask_first(const BrokerRequest& request, Deadline deadline) const
{
    auto answer = directory_ == usual_directory ? ask_broker(request, deadline) : std::nullopt;
    if (answer &&
        (request.kind == Kind::read_attribute || request.kind == Kind::read_configuration)) {
        for (auto& [node, value] : *answer) {
            value = decode_from_pacemaker(value);
        }
    }
    return answer;
}

PacemakerTools::Call PacemakerTools::permanent_attribute_call(
    std::string_view verb, std::string_view name, std::string_view node, std::string option)
{
    return {
        .tool = "crm_attribute",
        .options =
            {cat("--node=", node), "--lifetime=forever", cat("--name=", name), std::move(option)},
        .purpose = cat(verb, " the attribute \"", name, "\" of ", node)};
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
    argv.insert(argv.end(), call.options.begin(), call.options.end());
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

Result<> PacemakerTools::set_node_attribute(
    std::string_view name,
    std::string_view value,
    Deadline deadline,
    std::string_view node,
    std::optional<std::chrono::milliseconds> dampening) const
{
    const BrokerRequest request{
        .kind = Kind::update_attribute,
        .name = std::string(name),
        .node = std::string(node),
        .value = encode_for_pacemaker(value),
        .dampening = dampening};
    if (ask_first(request, deadline)) {
        return {};
    }
    // "--update=" and not "-U": a value may begin with a minus sign.
    Call call{
        .tool = "attrd_updater",
        .options =
            {cat("--name=", name), cat(dampening ? "--update-both=" : "--update=", *request.value)},
        .purpose = cat("set the node attribute \"", name, "\"")};
    if (dampening) {
        call.options.push_back(cat("--delay=", dampening->count(), "ms"));
    }
    add_node(call.options, node);
    auto done = run(call, deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
}

Result<> PacemakerTools::delete_node_attribute(
    std::string_view name, Deadline deadline, std::string_view node) const
{
    const BrokerRequest request{
        .kind = Kind::update_attribute, .name = std::string(name), .node = std::string(node)};
    if (ask_first(request, deadline)) {
        return {};
    }
    Call call{
        .tool = "attrd_updater",
        .options = {cat("--name=", name), "--delete"},
        .purpose = cat("delete the node attribute \"", name, "\"")};
    add_node(call.options, node);
    auto done = run(call, deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
}

// Text output: the answer is needed for plain words only, and agents do without an XML library.
// Example: name="mmm-state-mysql" host="M1" value="ONLINE"
Result<std::string> PacemakerTools::read_node_attribute(
    std::string_view name, std::string_view node, Deadline deadline) const
{
    const BrokerRequest request{.kind = Kind::read_attribute, .name = std::string(name)};
    if (const auto values = ask_first(request, deadline)) {
        return value_of(*values, node);
    }
    Call call{
        .tool = "attrd_updater",
        .options = {cat("--name=", name), "--query"},
        .purpose = cat("read the node attribute \"", name, "\" of ", node)};
    add_node(call.options, node);
    const auto output = execute(call, deadline);
    RETURN_IF_ERROR(output);
    if (is_unknown_attribute(*output)) {
        return std::string();
    }
    if (output->exit_status != 0) {
        return tool_error(call.purpose, call.tool, *output);
    }
    return quoted_value(output->standard_output);
}

Result<std::map<std::string, std::string, std::less<>>>
PacemakerTools::read_attribute_of_all(std::string_view name, Deadline deadline) const
{
    const BrokerRequest request{.kind = Kind::read_attribute, .name = std::string(name)};
    if (auto values = ask_first(request, deadline)) {
        return std::move(*values);
    }
    const Call call{
        .tool = "attrd_updater",
        .options = {cat("--name=", name), "--query", "--all"},
        .purpose = cat("read the node attribute \"", name, "\" of all nodes")};
    const auto output = execute(call, deadline);
    RETURN_IF_ERROR(output);
    std::map<std::string, std::string, std::less<>> values;
    if (is_unknown_attribute(*output)) {
        return values;
    }
    if (output->exit_status != 0) {
        return tool_error(call.purpose, call.tool, *output);
    }
    for (const auto& line : split(output->standard_output, "\n")) {
        if (auto node = quoted_value(line, "host"); !node.empty()) {
            values[std::move(node)] = quoted_value(line);
        }
    }
    return values;
}

Result<> PacemakerTools::set_private_attribute(
    std::string_view name, std::string_view value, Deadline deadline, std::string_view node) const
{
    BrokerRequest request{
        .kind = Kind::update_attribute,
        .name = std::string(name),
        .node = std::string(node),
        .is_private = true};
    if (!value.empty()) {
        request.value = encode_for_pacemaker(value);
    }
    if (ask_first(request, deadline)) {
        return {};
    }
    Call call{
        .tool = "attrd_updater",
        .options =
            {cat("--name=", name),
             value.empty() ? "--delete" : cat("--update=", *request.value),
             "--private"},
        .purpose = cat("set the private attribute \"", name, "\"")};
    add_node(call.options, node);
    auto done = run(call, deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
}

Result<> PacemakerTools::set_permanent_attribute(
    std::string_view name, std::string_view value, std::string_view node, Deadline deadline) const
{
    const BrokerRequest request{
        .kind = Kind::write_configuration,
        .name = std::string(name),
        .node = std::string(node),
        .value = encode_for_pacemaker(value)};
    if (ask_first(request, deadline)) {
        return {};
    }
    auto done = run(
        permanent_attribute_call("set", name, node, cat("--update=", *request.value)), deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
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

Result<std::string> PacemakerTools::read_permanent_attribute(
    std::string_view name, std::string_view node, Deadline deadline) const
{
    const BrokerRequest request{.kind = Kind::read_configuration, .name = std::string(name)};
    if (const auto values = ask_first(request, deadline)) {
        return value_of(*values, node);
    }
    auto call = permanent_attribute_call("read", name, node, "--query");
    call.options.emplace_back("--quiet");
    return query(call, deadline);
}

Result<std::string> PacemakerTools::read_transient_attribute(
    std::string_view name, std::string_view node, Deadline deadline) const
{
    return query(
        Call{
            .tool = "crm_attribute",
            .options =
                {cat("--node=", node),
                 "--lifetime=reboot",
                 cat("--name=", name),
                 "--query",
                 "--quiet"},
            .purpose = cat("read the attribute \"", name, "\" of ", node)},
        deadline);
}

Result<> PacemakerTools::refresh_attributes(Deadline deadline) const
{
    const Call call{
        .tool = "attrd_updater",
        .options = {"--refresh"},
        .purpose = "have the attributes of all hosts written again"};
    auto done = run(call, deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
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
    const auto answer = run(
        Call{.tool = "crm_node", .options = {"--quorum"}, .purpose = "ask for quorum"}, deadline);
    RETURN_IF_ERROR(answer);
    if (const auto has = parse_boolean(trim(*answer))) {
        return *has;
    }
    return Error{Errc::tool_failed, cat("crm_node --quorum has answered \"", trim(*answer), "\"")};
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

Result<> PacemakerTools::delete_permanent_attribute(
    std::string_view name, std::string_view node, Deadline deadline) const
{
    auto done = run(permanent_attribute_call("delete", name, node, "--delete"), deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
}

// "Designated Controller is: M1 2.1.5-a3f44794f94": the name follows the colon in every version.
Result<std::string> PacemakerTools::read_coordinator(Deadline deadline) const
{
    const auto known = ask_first({.kind = Kind::read_controller}, deadline);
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

// The score is the transient attribute "master-<resource>" in Pacemaker 2.0 to 3.0. Writing it as
// such takes 8 ms; crm_attribute --promotion takes 13 ms for the same and is missing from 2.0.
Result<> PacemakerTools::set_promotion_score(
    std::string_view resource,
    int score,
    Deadline deadline,
    std::string_view node,
    std::optional<std::chrono::milliseconds> dampening) const
{
    return set_node_attribute(
        promotion_score_name(resource), std::to_string(score), deadline, node, dampening);
}

Result<> PacemakerTools::delete_promotion_score(
    std::string_view resource, Deadline deadline, std::string_view node) const
{
    return delete_node_attribute(promotion_score_name(resource), deadline, node);
}

std::optional<std::map<std::string, int, std::less<>>>
PacemakerTools::read_promotion_scores(std::string_view resource, Deadline deadline) const
{
    const auto values =
        ask_first({.kind = Kind::read_status, .name = promotion_score_name(resource)}, deadline);
    if (!values) {
        return std::nullopt;
    }
    std::map<std::string, int, std::less<>> scores;
    for (const auto& [node, value] : *values) {
        if (const auto score = parse_number<int>(value)) {
            scores[node] = *score;
        }
    }
    return scores;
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
    auto known = ask_first({.kind = Kind::read_document}, deadline);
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
    const BrokerRequest request{.kind = Kind::read_controller, .node = std::string(node)};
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
    return state->find("S_IDLE") != std::string::npos;
}

Result<bool> PacemakerTools::has_joined(std::string_view node, Deadline deadline) const
{
    const auto state = read_controller_state(node, deadline);
    RETURN_IF_ERROR(state);
    return std::ranges::any_of(
        std::array{"S_NOT_DC", "S_IDLE", "S_POLICY_ENGINE", "S_TRANSITION_ENGINE"},
        [&](const char* joined) { return state->find(joined) != std::string::npos; });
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
    const auto known = ask_first({.kind = Kind::read_elements, .name = path}, deadline);
    const Call call{
        .tool = "cibadmin",
        .options = {"--query", "--no-children", cat("--xpath=", path)},
        .purpose = "list the configuration's nodes"};
    const auto xml = known ? value_of(*known, "") : run(call, deadline);
    RETURN_IF_ERROR(xml);
    std::erase_if(nodes, [configured = to_lower(*xml)](const ListedNode& node) {
        return !node.is_member &&
               configured.find(cat(" uname=\"", to_lower(node.name), "\"")) == std::string::npos;
    });
    return nodes;
}

Result<bool> PacemakerTools::is_down(std::string_view node, Deadline deadline) const
{
    if (node.find('\'') != std::string_view::npos) {
        return Error{
            Errc::bad_parameter,
            cat("the name of the node \"",
                node,
                "\" contains a single quote, which mmm-ha does not support; rename the node")};
    }
    const auto found = query(
        Call{
            .tool = "cibadmin",
            .options =
                {"--query",
                 "--no-children",
                 cat("--xpath=/cib/status/node_state[@uname='",
                     node,
                     "'][@join='down'][@expected='down']")},
            .purpose = cat("ask whether \"", node, "\" is down")},
        deadline);
    RETURN_IF_ERROR(found);
    return !found->empty();
}

Result<>
PacemakerTools::locate(std::string_view command, const Location& location, Deadline deadline) const
{
    Call call{
        .tool = "crm_resource",
        .options = {cat("--", command), cat("--resource=", location.resource)},
        .purpose = cat(command, " the resource \"", location.resource, "\"")};
    add_node(call.options, location.node);
    if (location.lifetime) {
        call.options.push_back(cat("--lifetime=PT", location.lifetime->count(), "S"));
    }
    if (location.scope == Scope::promoted_only) {
        call.options.emplace_back("--promoted");
    }
    auto done = run(call, deadline);
    if (!done && done.error().code == Errc::unsupported && location.scope == Scope::promoted_only) {
        call.options.back() = "--master";
        done = run(call, deadline);
    }
    return done ? Result<>{} : Result<>{std::move(done).error()};
}

Result<> PacemakerTools::move_resource(const Location& location, Deadline deadline) const
{
    if (location.scope == Scope::promoted_only && location.lifetime) {
        const BrokerRequest request{
            .kind = Kind::prefer_role,
            .name = location.resource,
            .node = location.node,
            .value = std::to_string(location.lifetime->count())};
        if (ask_first(request, deadline)) {
            return {};
        }
    }
    return locate("move", location, deadline);
}

Result<> PacemakerTools::ban_resource(const Location& location, Deadline deadline) const
{
    return locate("ban", location, deadline);
}

Result<> PacemakerTools::clear_resource(const Location& location, Deadline deadline) const
{
    if (location.scope == Scope::promoted_only) {
        const BrokerRequest request{
            .kind = Kind::forget_role, .name = location.resource, .node = location.node};
        if (ask_first(request, deadline)) {
            return {};
        }
    }
    return locate("clear", location, deadline);
}

Result<> PacemakerTools::set_meta_attribute(
    std::string_view resource,
    std::string_view name,
    std::string_view value,
    Deadline deadline) const
{
    auto done = run(
        Call{
            .tool = "crm_resource",
            .options =
                {cat("--resource=", resource),
                 "--meta",
                 cat("--set-parameter=", name),
                 cat("--parameter-value=", value)},
            .purpose = cat("set ", name, "=", value, " of the resource \"", resource, "\"")},
        deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
}

Result<std::string> PacemakerTools::read_meta_attribute(
    std::string_view resource, std::string_view name, Deadline deadline) const
{
    return query(
        Call{
            .tool = "crm_resource",
            .options =
                {cat("--resource=", resource), "--meta", cat("--get-parameter=", name), "--quiet"},
            .purpose = cat("read ", name, " of the resource \"", resource, "\"")},
        deadline);
}

Result<> PacemakerTools::delete_meta_attribute(
    std::string_view resource, std::string_view name, Deadline deadline) const
{
    const Call call{
        .tool = "crm_resource",
        .options = {cat("--resource=", resource), "--meta", cat("--delete-parameter=", name)},
        .purpose = cat("delete ", name, " of the resource \"", resource, "\"")};
    const auto output = execute(call, deadline);
    RETURN_IF_ERROR(output);
    // Pacemaker 3 complains of one that is not there.
    return output->exit_status == 0 || output->exit_status == no_such_object
               ? Result<>()
               : tool_error(call.purpose, call.tool, *output);
}

Result<model::RecordEpoch>
PacemakerTools::read_epoch(std::string_view resource, Deadline deadline) const
{
    const auto term = model::attribute_name("mmm-term-R", resource);
    const auto path =
        cat("/cib|/cib/configuration/crm_config/*/nvpair[@id='mmm-epoch' or @id='", term, "']");
    const auto known = ask_first({.kind = Kind::read_elements, .name = path}, deadline);
    const Call call{
        .tool = "cibadmin",
        .options = {"--query", "--no-children", cat("--xpath=", path)},
        .purpose = "read the configuration's admin_epoch"};
    const auto xml = known ? value_of(*known, "") : run(call, deadline);
    RETURN_IF_ERROR(xml);
    const auto number = parse_number<std::int64_t>(quoted_value(*xml, " admin_epoch"));
    if (!number) {
        return Error{Errc::tool_failed, "the cluster's configuration has no admin_epoch"};
    }
    // The stamp stays escaped, as write_epoch() needs it. Names of resources and hosts have nothing
    // to escape.
    return model::RecordEpoch{*number, property_in(*xml, "mmm-epoch"), property_in(*xml, term)};
}

bool PacemakerTools::set_with_epoch(
    std::string_view name,
    std::string_view value,
    std::string_view node,
    model::EpochStep step,
    std::string_view resource,
    const model::TermMark& last_term,
    Deadline deadline) const
{
    const auto draft = ask_first(
        {.kind = Kind::draft_configuration,
         .name = std::string(name),
         .node = std::string(node),
         .value = encode_for_pacemaker(value)},
        deadline);
    if (!draft) {
        return false;
    }
    const auto epoch = read_epoch(resource, deadline.within(deadline.remaining() / 2));
    if (!epoch) {
        return false;
    }
    const auto xml = epoch_change(
        raised(*epoch, step, resource, last_term.to_text()),
        resource,
        cat("<nodes>", value_of(*draft, ""), "</nodes>"));
    return ask_first({.kind = Kind::modify_document, .value = xml}, deadline).has_value();
}

Result<> PacemakerTools::write_epoch(
    const model::RecordEpoch& epoch, std::string_view resource, Deadline deadline) const
{
    const auto xml = epoch_change(epoch, resource, "");
    if (!ask_first({.kind = Kind::modify_document, .value = xml}, deadline)) {
        const Call call{
            .tool = "cibadmin",
            .options = {"--modify", cat("--xml-text=", xml)},
            .purpose = "raise the configuration's admin_epoch"};
        RETURN_IF_ERROR(run(call, deadline));
    }
    return {};
}

Result<> PacemakerTools::put_constraint(std::string_view xml, Deadline deadline) const
{
    Call call{
        .tool = "cibadmin",
        .options = {"--replace", "--scope=constraints", cat("--xml-text=", xml)},
        .purpose = "write a constraint"};
    const auto output = execute(call, deadline);
    RETURN_IF_ERROR(output);
    if (output->exit_status == 0) {
        return {};
    }
    if (output->exit_status != no_such_object) {
        return tool_error(call.purpose, call.tool, *output);
    }
    call.options.front() = "--create";
    auto done = run(call, deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
}

Result<> PacemakerTools::delete_location(std::string_view id, Deadline deadline) const
{
    auto done = run(
        Call{
            .tool = "cibadmin",
            .options = {"--delete", cat("--xml-text=<rsc_location id=\"", id, "\"/>")},
            .purpose = cat("remove the constraint \"", id, "\"")},
        deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
}

Result<> PacemakerTools::clean_up_resource(const Location& location, Deadline deadline) const
{
    return locate("cleanup", location, deadline);
}

Result<> PacemakerTools::refresh_resource(const Location& location, Deadline deadline) const
{
    return locate("refresh", location, deadline);
}

// The controller of that node records the failed operation "asyncmon" with OCF's generic error and
// a reason of its own ("Simulated failure"); the tool offers no way to say a better one.
Result<> PacemakerTools::report_failure(
    std::string_view resource, std::string_view node, Deadline deadline) const
{
    auto done = run(
        Call{
            .tool = "crm_resource",
            .options = {"--fail", cat("--resource=", resource), cat("--node=", node)},
            .purpose = cat("report the failure of the resource \"", resource, "\" on ", node)},
        deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
}

} // namespace mmm::cluster
