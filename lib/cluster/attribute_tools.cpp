// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// PacemakerTools: node attributes and promotion scores.
#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/cluster/tool_answers.h"

#include <utility>

namespace mmm::cluster {

namespace {

/// What attrd_updater answers about an attribute that no node has: "invalid configuration", and up
/// to Pacemaker 2.1.4 CRM_EX_NOSUCH.
bool is_unknown_attribute(const ProgramOutput& output)
{
    constexpr int invalid_configuration = 78;
    return output.exit_status == invalid_configuration || output.exit_status == no_such_object;
}

std::string promotion_score_name(std::string_view resource)
{
    return cat("master-", resource);
}

} // namespace

PacemakerTools::Call PacemakerTools::permanent_attribute_call(
    std::string_view verb, std::string_view name, std::string_view node, std::string option)
{
    return {
        .tool = "crm_attribute",
        .options =
            {cat("--node=", node), "--lifetime=forever", cat("--name=", name), std::move(option)},
        .purpose = cat(verb, " the attribute \"", name, "\" of ", node)};
}

Result<> PacemakerTools::set_node_attribute(
    std::string_view name,
    std::string_view value,
    Deadline deadline,
    std::string_view node,
    std::optional<std::chrono::milliseconds> dampening) const
{
    const BrokerRequest request{
        .kind = BrokerRequest::Kind::update_attribute,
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
        .kind = BrokerRequest::Kind::update_attribute,
        .name = std::string(name),
        .node = std::string(node)};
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
    const BrokerRequest request{
        .kind = BrokerRequest::Kind::read_attribute, .name = std::string(name)};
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
    const BrokerRequest request{
        .kind = BrokerRequest::Kind::read_attribute, .name = std::string(name)};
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
        .kind = BrokerRequest::Kind::update_attribute,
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
        .kind = BrokerRequest::Kind::write_configuration,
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

Result<std::string> PacemakerTools::read_permanent_attribute(
    std::string_view name, std::string_view node, Deadline deadline) const
{
    const BrokerRequest request{
        .kind = BrokerRequest::Kind::read_configuration, .name = std::string(name)};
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

Result<> PacemakerTools::delete_permanent_attribute(
    std::string_view name, std::string_view node, Deadline deadline) const
{
    auto done = run(permanent_attribute_call("delete", name, node, "--delete"), deadline);
    return done ? Result<>{} : Result<>{std::move(done).error()};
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
    const auto values = ask_first(
        {.kind = BrokerRequest::Kind::read_status, .name = promotion_score_name(resource)},
        deadline);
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

} // namespace mmm::cluster
