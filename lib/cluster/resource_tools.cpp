// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// PacemakerTools: constraints, meta attributes and failures of resources.
#include "lib/base/cat.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/cluster/tool_answers.h"

#include <utility>

namespace mmm::cluster {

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
    RETURN_IF_ERROR(run(call, deadline));
    return {};
}

Result<> PacemakerTools::move_resource(const Location& location, Deadline deadline) const
{
    if (location.scope == Scope::promoted_only && location.lifetime) {
        const BrokerRequest request{
            .kind = BrokerRequest::Kind::prefer_role,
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
            .kind = BrokerRequest::Kind::forget_role,
            .name = location.resource,
            .node = location.node};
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
