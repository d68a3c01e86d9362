// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/leave.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/cib_description.h"
#include "lib/cluster/xml_document.h"
#include "lib/model/cluster/lease_fencing.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/tools/adapters/temporary_resources.h"
#include "lib/tools/setup/leave_plan.h"
#include "mmm-compat/mmm_config/host_requests.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

constexpr std::chrono::milliseconds leave_pause{250};
constexpr std::chrono::minutes leave_check_limit{2};
/// A server with much memory takes long to stop, and to start.
constexpr std::chrono::minutes leave_restart_limit{20};

/// The resources that a constraint or a tag names.
std::vector<std::string> resources_named_by(const cluster::XmlElement& element)
{
    std::vector<std::string> names;
    for (const auto* attribute : {"rsc", "with-rsc", "first", "then"}) {
        add_new(names, split(element.text(attribute)));
    }
    for (const auto& member : element.children("obj_ref")) {
        names.push_back(member.text("id"));
    }
    for (const auto& set : element.children("resource_set")) {
        for (const auto& member : set.children("resource_ref")) {
            names.push_back(member.text("id"));
        }
    }
    return names;
}

std::string own_endpoint(const LeavePlan& plan, const std::string& host)
{
    const auto settings = mysql::configured_settings(plan.database);
    return cat(
        host,
        " (",
        mysql::host_address(settings, host).value_or(host),
        ", port ",
        settings.port,
        ")");
}

std::vector<std::string> leave_changes(const LeavePlan& plan)
{
    std::vector<std::string> lines;
    if (plan.stage != LeaveStage::handing_over) {
        lines.emplace_back(
            "~ all servers stop; clients can neither write nor read until systemd "
            "has started them");
        lines.push_back(
            cat("- resources ",
                join(plan.resources, ", "),
                ", with their constraints and the alerts and the lease fencing of mmm-ha"));
    }
    if (!plan.addresses.empty()) {
        lines.push_back(cat("- addresses ", join(plan.addresses, ", ")));
    }
    if (const auto options = model::value_of(plan.database.parameters, "additional_parameters");
        !options.empty()) {
        lines.push_back(
            cat("- server options, unless you have put them into an option file: ", options));
    }
    for (const auto& host : plan.hosts) {
        lines.push_back(
            cat("+ ",
                own_endpoint(plan, host),
                " runs under systemd, and ",
                host == plan.writer ? "is writable" : cat("replicates from ", plan.writer)));
    }
    return lines;
}

std::string advice_after_leaving(const LeavePlan& plan)
{
    auto text =
        cat("the servers run under systemd, with asynchronous replication and without "
            "failover\nclients must now write to ",
            own_endpoint(plan, plan.writer),
            "\n");
    for (const auto& host : plan.hosts) {
        text += host == plan.writer ? ""
                                    : cat("clients can read from ", own_endpoint(plan, host), "\n");
    }
    return cat(
        text,
        "Pacemaker still runs, and can fence hosts; if nothing else needs it: pcs cluster destroy "
        "--all\n");
}

class Departure {
public:
    Departure(ThisHost& host, ConfigCluster& cluster)
        : host_(host)
        , cluster_(cluster)
    {
    }

    /// Reads the cluster anew.
    Result<> look()
    {
        const auto cib = cluster_.read_cib();
        const auto configuration = cib ? cluster::parse_cib(*cib) : cib.error();
        RETURN_IF_ERROR(configuration);
        const auto status = cluster_.read_status();
        RETURN_IF_ERROR(status);
        cib_ = *cib;
        view_ = {*status, *configuration};
        return {};
    }

    [[nodiscard]] bool is_over() const
    {
        return model::databases_in(view_.configuration).empty() &&
               find_hand_over(view_.configuration) == nullptr;
    }

    /// Errors: also the plan's obstacles.
    [[nodiscard]] Result<LeavePlan> plan() const
    {
        auto found = plan_leave(view_);
        RETURN_IF_ERROR(found);
        if (!found->obstacles.empty()) {
            return Error{Errc::refused, join(found->obstacles, "; ")};
        }
        RETURN_IF_ERROR(without_resources(cib_, found->resources));
        return found;
    }

    Result<> carry_out(const LeavePlan& agreed)
    {
        if (agreed.stage == LeaveStage::running) {
            host_.tell("check each host");
            RETURN_IF_ERROR(look());
            const auto checked = ask_hosts(agreed, leave_check);
            RETURN_IF_ERROR(drop_requests(cluster_));
            RETURN_IF_ERROR(checked);
            RETURN_IF_ERROR(set_meta(agreed, leave_name, agreed.writer));
            RETURN_IF_ERROR(set_meta(agreed, "target-role", "Stopped"));
        }
        if (agreed.stage != LeaveStage::handing_over) {
            host_.tell("wait until Pacemaker has stopped the servers");
        }
        RETURN_IF_ERROR(wait_for_stop(agreed));
        host_.tell("start the servers under systemd");
        RETURN_IF_ERROR(ask_hosts(agreed, leave_hand_over));
        for (const auto& alert : view_.configuration.alerts) {
            RETURN_IF_ERROR(host_.run(
                {"cibadmin", "--delete", "--xml-text", cat("<alert id='", alert.id, "'/>")}));
        }
        RETURN_IF_ERROR(host_.run(
            {"crm_attribute",
             "--delete",
             "--name",
             model::attribute_name("mmm-term-R", agreed.database.id)}));
        RETURN_IF_ERROR(drop_requests(cluster_));
        for (const auto& device : view_.configuration.resources) {
            if (model::is_lease_device(device)) { // pcs takes it out of the fencing levels too
                RETURN_IF_ERROR(host_.run({"pcs", "stonith", "delete", device.id}));
            }
        }
        // The agents must not be purged before Pacemaker has stopped what was removed.
        return cluster_.wait_until_settled();
    }

private:
    Result<std::string>
    set_meta(const LeavePlan& agreed, std::string_view name, const std::string& value)
    {
        return host_.run(
            {"crm_resource",
             "--resource",
             agreed.database.clone,
             "--meta",
             "--set-parameter",
             std::string(name),
             "--parameter-value",
             value});
    }

    Result<> wait_for_stop(const LeavePlan& agreed)
    {
        const auto plan_anew = [&]() -> Result<LeavePlan> {
            RETURN_IF_ERROR(look());
            return plan();
        };
        RETURN_IF_ERROR(ask_until(
            Deadline::after(leave_restart_limit), leave_pause, plan_anew, [](const auto& now) {
                return !now || now->stage != LeaveStage::stopping;
            }));
        // These records are read after the last server has stopped, so no later writer is missing.
        const auto now = plan_anew();
        RETURN_IF_ERROR(now);
        if (now->stage < LeaveStage::stopped || now->writer != agreed.writer) {
            return Error{Errc::timeout, "the servers have not stopped; see mmm_control why"};
        }
        return {};
    }

    /// Has each host do that work, and waits for all.
    Result<> ask_hosts(const LeavePlan& agreed, std::string_view work)
    {
        const auto rest = work == leave_check ? cib_ : without_resources(cib_, agreed.resources);
        RETURN_IF_ERROR(rest);
        HostRequest request{
            leave_name,
            work,
            agreed.database,
            agreed.hosts,
            work == leave_check ? leave_check_limit : leave_restart_limit};
        request.database.parameters["writer"] = agreed.writer;
        return send_request(cluster_, request, cib_, *rest);
    }

    ThisHost& host_;
    ConfigCluster& cluster_;
    std::string cib_;
    model::ClusterView view_;
};

} // namespace

Result<std::string>
without_resources(const std::string& cib, const std::vector<std::string>& resources)
{
    const auto document = cluster::XmlDocument::parse(cib);
    RETURN_IF_ERROR(document);
    const auto is_ours = [&](const std::string& id) { return contains(resources, id); };
    model::ClusterDifference difference;
    for (const auto& section :
         document->root().child("configuration").value_or(document->root()).children()) {
        for (const auto& element : section.children()) {
            const auto names = resources_named_by(element);
            if (std::ranges::none_of(names, is_ours)) {
                continue;
            }
            if (element.name() == "tag" || !std::ranges::all_of(names, is_ours)) {
                return Error{
                    Errc::refused,
                    cat(element.text("id"),
                        " ties ",
                        join(names, " to "),
                        "; first: pcs ",
                        element.name() == "tag" ? "tag" : "constraint",
                        " delete ",
                        element.text("id"))};
            }
            difference.removed_constraints.push_back(element.text("id"));
        }
    }
    const auto changed = cluster::change_cib(cib, difference);
    RETURN_IF_ERROR(changed);
    return cluster::remove_temporary(*changed, resources);
}

Outcome leave(const Leave& command, ThisHost& host, ConfigCluster& cluster, const Confirm& confirm)
{
    Departure departure(host, cluster);
    if (const auto seen = departure.look(); !seen) {
        return failed(seen.error());
    }
    if (departure.is_over()) {
        return {.text = "the cluster has no database; nothing to do\n"};
    }
    auto plan = departure.plan();
    if (!plan) {
        return failed(std::move(plan).error().during("could not leave"));
    }
    const auto changes = leave_changes(*plan);
    std::ranges::for_each(changes, confirm.note);
    const auto text = cat(join(changes, "\n"), "\n");
    if (command.dry_run) {
        return {.text = text};
    }
    if (!command.yes && !confirm(text)) {
        return failed({Errc::refused, "nothing was changed"});
    }
    if (const auto done = departure.carry_out(*plan); !done) {
        return {
            .messages =
                {cat("could not leave: ", done.error().message),
                 "fix the cause, then type \"mmm_config leave\" again to resume from this step"},
            .exit_status = exit_failed};
    }
    return {.text = cat(command.yes ? text : "", advice_after_leaving(*plan))};
}

} // namespace mmm::config_tool
