// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/leave_plan.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"
#include "lib/tools/setup/site_settings.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

constexpr std::string_view plain_heading = "# Plain replication, since \"mmm_config leave\".\n";

/// Empty if there is no record, or one cannot be read.
std::string
last_recorded_writer(const model::ClusterConfiguration& configuration, const std::string& database)
{
    model::WriterRecord last;
    for (const auto& [node, attributes] : configuration.permanent_attributes) {
        const auto text = model::value_of(attributes, model::attribute_name("writer", database));
        const auto record = model::WriterRecord::parse(text);
        if (!text.empty() && !record) {
            return {};
        }
        if (record && record->move > last.move) {
            last = *record;
        }
    }
    return last.writer;
}

/// A site may also use ocf:mmm:vip for an address that has nothing to do with the database.
void add_leaving_roles(
    const model::ClusterConfiguration& configuration, const model::MmmView& roles, LeavePlan& plan)
{
    for (const auto& role : roles.roles) {
        const bool follows_states =
            std::ranges::any_of(configuration.locations, [&](const model::Location& place) {
                return (place.resource == role.resource || place.resource == role.name) &&
                       contains(place.attributes, model::attribute_name("state", roles.database));
            });
        if (role.resource.empty() || !(role.follows_promoted || follows_states)) {
            continue;
        }
        plan.resources.push_back(role.name);
        if (role.resource != role.name) {
            plan.resources.push_back(role.resource);
        }
        for (const auto& each : role.addresses) {
            plan.addresses.push_back(each.address);
        }
    }
    for (const auto& each : configuration.resources) {
        if (!each.group.empty() && contains(plan.resources, each.id)) {
            plan.obstacles.push_back(
                cat(each.id,
                    " is in a group; first: pcs resource group remove ",
                    each.group,
                    " ",
                    each.id));
        }
        if (each.agent == "ocf:mmm:transfer" && !is_host_request(each)) {
            plan.obstacles.push_back(
                cat("a clone or a restore has not finished (", each.id, "); see mmm_control why"));
        }
    }
}

void find_leave_stage(const model::ClusterView& view, const model::MmmView& roles, LeavePlan& plan)
{
    const auto& meta = plan.database.meta;
    plan.writer = model::value_of(meta, leave_name);
    if (plan.writer.empty() || model::value_of(meta, "target-role") != "Stopped") {
        plan.writer = roles.writer();
        if (plan.writer.empty()) {
            plan.obstacles.emplace_back(
                "no host is the writer, so it is unknown which one has all "
                "commits; see mmm_control why");
        }
        return;
    }
    const bool runs =
        std::ranges::any_of(view.status.instances, [&](const model::ResourceInstance& each) {
            return each.id == roles.database && !each.nodes.empty();
        });
    plan.stage = runs ? LeaveStage::stopping : LeaveStage::stopped;
    if (last_recorded_writer(view.configuration, roles.database) != plan.writer) {
        plan.obstacles.push_back(cat(
            "the servers were checked with ",
            plan.writer,
            " as the writer, which is not the last writer on record; first: pcs resource enable ",
            roles.database_clone));
    }
}

} // namespace

bool is_host_request(const model::ResourceDefinition& resource)
{
    return resource.agent == "ocf:mmm:transfer" &&
           (resource.id.starts_with(leave_name) || resource.id.starts_with(model::take_over_pin));
}

const model::ResourceDefinition* find_hand_over(const model::ClusterConfiguration& configuration)
{
    const auto found =
        std::ranges::find_if(configuration.resources, [](const model::ResourceDefinition& each) {
            return each.agent == "ocf:mmm:transfer" &&
                   model::value_of(each.parameters, "work") == leave_hand_over;
        });
    return found == configuration.resources.end() ? nullptr : &*found;
}

Result<LeavePlan> plan_leave(const model::ClusterView& view)
{
    LeavePlan plan;
    if (const auto* begun = find_hand_over(view.configuration)) {
        plan.stage = LeaveStage::handing_over;
        plan.database.id = model::value_of(begun->parameters, "database");
        plan.database.parameters = begun->parameters;
        plan.writer = model::value_of(begun->parameters, "writer");
        plan.hosts = split(model::value_of(begun->parameters, "hosts"));
        std::erase_if(plan.hosts, [&](const std::string& host) {
            return host != plan.writer && view.status.find_node(host) == nullptr;
        });
    } else if (model::databases_in(view.configuration).size() > 1) {
        return Error{
            Errc::unsupported,
            "the cluster has several databases, and systemd's unit runs only one on each host"};
    } else {
        const auto roles = model::view_roles(view, "");
        RETURN_IF_ERROR(roles);
        plan.database = roles->definition;
        plan.resources = {roles->database, roles->database_clone};
        for (const auto& host : roles->hosts) {
            plan.hosts.push_back(host.name);
            if (const auto* node = view.status.find_node(host.name);
                node == nullptr || !node->online || node->standby || node->maintenance) {
                plan.obstacles.push_back(
                    cat(host.name,
                        " is offline, in standby or in maintenance; bring it back, or take it out "
                        "of the cluster"));
            }
        }
        add_leaving_roles(view.configuration, *roles, plan);
        find_leave_stage(view, *roles, plan);
        if (roles->mode == model::MonitorMode::passive || !roles->unmanaged.empty()) {
            plan.obstacles.emplace_back(
                "Pacemaker does not manage the database or an address now, "
                "and would not stop it; see mmm_control why");
        }
    }
    if (!view.status.quorate) {
        plan.obstacles.emplace_back("this part of the cluster has no quorum");
    }
    return plan;
}

Result<> check_plain_role(const model::ServerFacts& facts, const std::string& source)
{
    if (facts.read_only == source.empty()) {
        return Error{
            Errc::refused,
            cat("its server is ",
                facts.read_only ? "read-only" : "writable",
                "; look for read_only in its option files and persisted variables")};
    }
    if (source.empty() ||
        (facts.link && facts.link->running() && facts.link->source_host == source)) {
        return {};
    }
    const auto why = facts.link ? model::broken_link(*facts.link) : std::nullopt;
    return Error{
        Errc::refused,
        cat("it does not replicate from the writer at ", source, why ? cat(": ", *why) : "")};
}

std::string plain_settings(std::string_view settings, bool is_writer, bool runs_events)
{
    std::string text(plain_heading);
    text += "[mysqld]\n";
    const std::vector<std::string> replaced{
        "[mysqld]", "read_only", "skip_slave_start", "skip_replica_start"};
    for (const auto& line : split(settings, "\n")) {
        const auto name = line.substr(0, line.find_first_of(" ="));
        if ((!line.starts_with('#') || is_heading_of_site_settings(line)) &&
            !contains(replaced, name) && !(is_writer && name == "super_read_only")) {
            text += cat(line, "\n");
        }
    }
    // A host that was set up by hand has the opposite in an earlier file.
    return cat(
        text,
        "loose_skip_slave_start = 0\nloose_skip_replica_start = 0\n",
        is_writer ? "# The writer. Change these lines before you let another host "
                    "write.\nread_only = 0\nloose_super_read_only = 0\n"
                  : "# A replica.\nread_only = 1\n",
        "event_scheduler = ",
        is_writer && runs_events ? "ON" : "OFF",
        "\n");
}

bool is_plain_replication(std::string_view settings)
{
    return settings.starts_with(plain_heading);
}

} // namespace mmm::config_tool
