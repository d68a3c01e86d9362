// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/cluster/setting_advice.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/fence_devices.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>

namespace mmm::model {

namespace {

using Missing = std::vector<SettingAdvice>;

bool is_address(const ResourceDefinition& resource)
{
    return resource.agent == "ocf:mmm:vip";
}

/// "0", "0s" and nothing are the same to Pacemaker: a time-out, delay or priority that is not set.
bool is_set(std::string_view value)
{
    const auto digits = value.substr(0, value.find_first_not_of("0123456789"));
    return !value.empty() && parse_number<long>(digits).value_or(1) != 0;
}

void advise_on_load(const ClusterConfiguration& configuration, Missing& advice)
{
    constexpr std::string_view property = "load-threshold";
    if (value_of(configuration.properties, property).empty()) {
        advice.push_back(
            {"while a host is under load, Pacemaker runs only one action at a time in the whole "
             "cluster, which slows a failover (load-threshold is not set; its default is 80 %)",
             property_command(property, documented_load_threshold)});
    }
}

void advise_on_transitions(const ClusterConfiguration& configuration, Missing& advice)
{
    constexpr std::string_view property = "transition-delay";
    if (value_of(configuration.properties, property).empty()) {
        advice.push_back(
            {"when a host is lost, the cluster often takes one or two seconds longer than "
             "necessary to react (no transition-delay)",
             property_command(property, documented_transition_delay)});
    }
}

void advise_on_fence_devices(const ClusterConfiguration& configuration, Missing& advice)
{
    const auto& properties = configuration.properties;
    if (std::ranges::any_of(configuration.resources, is_fence_device) &&
        !properties.contains("stonith-max-attempts") &&
        !properties.contains("fencing-max-attempts")) {
        advice.push_back(
            {"if a fencing device is away for a while, Pacemaker gives up after ten attempts, and "
             "there is no failover when it is back (no stonith-max-attempts)",
             property_command("stonith-max-attempts", documented_fencing_attempts)});
    }
    for (const auto& device : configuration.resources) {
        for (const auto& [name, value, otherwise] : device_settings) {
            if (is_fence_device(device) && value_of(device.meta, name).empty()) {
                advice.push_back(
                    {cat("if the fencing device ", device.id, " ", otherwise, " (no ", name, ")"),
                     cat("crm_resource --resource ",
                         device.id,
                         " --meta --set-parameter ",
                         name,
                         " --parameter-value ",
                         value)});
            }
        }
        if (waits_for_ever(device)) {
            advice.push_back(
                {cat("the fencing device ",
                     device.id,
                     " would wait without limit for a broken host to come on again, and there "
                     "would be no failover"),
                 cat("pcs stonith update ", device.id, " disable_timeout=false")});
        }
    }
}

void advise_on_failed_servers(const ClusterConfiguration& configuration, Missing& advice)
{
    for (const auto& resource : configuration.resources) {
        if (resource.agent != "ocf:mmm:mysql") {
            continue;
        }
        if (value_of(resource.meta, "migration-threshold").empty()) {
            advice.push_back(
                {cat("after a failure of the writer Pacemaker may restart its server instead of "
                     "failing over (",
                     resource.id,
                     " has no migration-threshold)"),
                 cat("pcs resource meta ", resource.id, " migration-threshold=1")});
        }
        if (value_of(resource.meta, "failure-timeout").empty()) {
            advice.push_back(
                {cat("a server that has failed may stay down until somebody cleans the failure up "
                     "(",
                     resource.id,
                     " has no failure-timeout)"),
                 cat("pcs resource meta ", resource.id, " failure-timeout=5s")});
        }
    }
}

void advise_on_failed_starts(const ClusterConfiguration& configuration, Missing& advice)
{
    for (const auto& resource : configuration.resources) {
        if (is_address(resource) && !is_set(value_of(resource.meta, "failure-timeout"))) {
            advice.push_back(
                {cat("if ",
                     resource.id,
                     " fails to start on a host once (say, while a network switch restarts), that "
                     "host never gets the address again automatically (no failure-timeout)"),
                 cat("pcs resource meta ",
                     resource.id,
                     " failure-timeout=",
                     resource.clone.empty() ? writer_failure_timeout : reader_failure_timeout)});
        }
    }
}

/// Pacemaker starts what follows a promotion after it has told all hosts of it, and heard from
/// them.
void advise_on_late_addresses(const ClusterConfiguration& configuration, Missing& advice)
{
    const auto find = [&](const std::string& name) {
        return std::ranges::find_if(configuration.resources, [&](const ResourceDefinition& one) {
            return one.is_named(name);
        });
    };
    for (const auto& order : configuration.orderings) {
        const auto address = find(order.then);
        const auto database = find(order.first);
        const auto none = configuration.resources.end();
        if (order.first_action != "promote" || order.then_action != "start" || address == none ||
            database == none || !is_address(*address)) {
            continue;
        }
        const bool waits_by_itself = value_of(address->parameters, writer_of) == database->id;
        const auto update =
            cat("pcs resource update ", address->id, " ", writer_of, "=", database->id, " && ");
        advice.push_back(
            {cat("after each promotion clients wait until Pacemaker has notified all hosts (the "
                 "constraint ",
                 order.id,
                 ")"),
             cat(waits_by_itself ? "" : update, "pcs constraint delete ", order.id)});
    }
}

/// Pacemaker cannot stop the address when the demotion was done in an earlier transition.
void advise_on_blocked_addresses(const ClusterConfiguration& configuration, Missing& advice)
{
    for (const auto& order : configuration.orderings) {
        const bool is_of_address =
            std::ranges::any_of(configuration.resources, [&](const ResourceDefinition& resource) {
                return resource.is_named(order.then) && is_address(resource);
            });
        if (is_of_address && order.mandatory && order.first_action == "demote") {
            advice.push_back(
                {cat("\"pcs cluster stop --all\" may hang on the writer's node (the constraint ",
                     order.id,
                     " is mandatory)"),
                 cat("cibadmin --modify --xml-text '<rsc_order id=\"",
                     order.id,
                     "\" kind=\"Optional\"/>'")});
        }
    }
}

/// The delay spares the host whose resources have the highest sum of priorities. The database adds
/// one more where it is promoted, so nothing else may differ between the hosts.
void advise_on_fencing_delay(const ClusterConfiguration& configuration, Missing& advice)
{
    if (!is_set(value_of(configuration.properties, "priority-fencing-delay"))) {
        return;
    }
    for (const auto& resource : configuration.resources) {
        const auto priority = value_of(resource.meta, "priority");
        if (is_address(resource) && !resource.clone.empty() && is_set(priority)) {
            advice.push_back(
                {cat("priority-fencing-delay spares the host with the most addresses of ",
                     resource.id,
                     ", and the writer's host may be fenced (each address counts ",
                     priority,
                     ")"),
                 cat("pcs resource meta ", resource.id, " priority=0")});
        } else if (resource.agent == "ocf:mmm:mysql" && !is_set(priority)) {
            advice.push_back(
                {cat("priority-fencing-delay does not spare the writer's host: ",
                     resource.id,
                     " has no priority"),
                 cat("pcs resource meta ", resource.id, " priority=1")});
        }
    }
}

} // namespace

std::string property_command(std::string_view name, std::string_view value)
{
    return cat("pcs property set ", value.ends_with("ms") ? "--force " : "", name, "=", value);
}

std::vector<SettingAdvice> setting_advice(const ClusterConfiguration& configuration)
{
    Missing advice;
    advise_on_load(configuration, advice);
    advise_on_transitions(configuration, advice);
    advise_on_failed_servers(configuration, advice);
    advise_on_failed_starts(configuration, advice);
    advise_on_late_addresses(configuration, advice);
    advise_on_blocked_addresses(configuration, advice);
    advise_on_fencing_delay(configuration, advice);
    advise_on_fence_devices(configuration, advice);
    return advice;
}

std::vector<std::string> unselected_attributes(const Alert& alert, std::string_view database)
{
    std::vector<std::string> names;
    for (const auto& value : stored::table) {
        auto name = whole_name(value, database);
        if (value.use == stored::alerts && !alert.has_all_attributes &&
            !contains(alert.attributes, name)) {
            names.push_back(std::move(name));
        }
    }
    return names;
}

} // namespace mmm::model
