// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/parameter_change.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/xml_text.h"
#include "lib/model/server/waiting_settings.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/settings.h"
#include "lib/tools/adapters/temporary_resources.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

constexpr std::string_view prefix_of_sets = "mmm-new-parameters-";

const model::ResourceSpec* database_among(const std::vector<model::ResourceSpec>& resources)
{
    const auto found = std::ranges::find(resources, model::database_id, &model::ResourceSpec::id);
    return found == resources.end() ? nullptr : &*found;
}

model::OrderedPairs values_that_restart(const ParameterChange& seen)
{
    const auto* now = database_among(seen.current.resources);
    const auto* wanted = database_among(seen.difference.resources);
    model::OrderedPairs values;
    for (const auto& row : mysql::parameter_table()) {
        const auto* old = now == nullptr ? nullptr : model::find_pair(now->parameters, row.name);
        const auto* value =
            wanted == nullptr ? nullptr : model::find_pair(wanted->parameters, row.name);
        if (!row.reloadable && value != nullptr && (old == nullptr || *old != *value)) {
            values.emplace_back(row.name, *value);
        }
    }
    return values;
}

std::string set_of_values(
    const std::string& id, const std::string& attribute, const model::OrderedPairs& values)
{
    auto text =
        cat(R"(<primitive id=")",
            model::database_id,
            R"("><instance_attributes id=")",
            id,
            R"(" score="INFINITY"><rule id=")",
            id,
            R"(-rule" score="0"><expression id=")",
            id,
            R"(-host" attribute=")",
            attribute,
            R"(" operation="eq" value=")",
            id,
            R"("/></rule>)");
    for (const auto& [name, value] : values) {
        text +=
            cat(R"(<nvpair id=")",
                id,
                "-",
                name,
                R"(" name=")",
                name,
                R"(" value=")",
                xml_escaped(value),
                R"("/>)");
    }
    return text + "</instance_attributes></primitive>";
}

/// Nothing for a host whose server does not run.
std::optional<model::InstanceRole>
role_on(const model::ClusterStatus& status, const std::string& host)
{
    const auto found = std::ranges::find_if(status.instances, [&](const auto& instance) {
        return instance.id == model::database_id && contains(instance.nodes, host);
    });
    return found == status.instances.end() ? std::nullopt : std::optional(found->role);
}

} // namespace

bool has_new_parameters(std::string_view cib)
{
    return cib.contains(cat(" id=\"", prefix_of_sets));
}

Result<std::string> without_new_parameters(const std::string& cib)
{
    return has_new_parameters(cib) ? cluster::remove_parameter_sets(
                                         cib, cat(model::database_id, "-clone"), prefix_of_sets)
                                   : cib;
}

model::ClusterDescription with_defaults_that_restart(
    model::ClusterDescription wanted,
    const model::ClusterDescription& current,
    const std::vector<std::string_view>& ours)
{
    const auto* now = database_among(current.resources);
    auto& parameters = wanted.resources.front().parameters;
    for (const auto& row : mysql::parameter_table()) {
        if (now != nullptr && !row.reloadable && std::ranges::contains(ours, row.name) &&
            model::find_pair(now->parameters, row.name) != nullptr &&
            model::find_pair(parameters, row.name) == nullptr) {
            parameters.emplace_back(row.name, row.default_value);
        }
    }
    return wanted;
}

void plan_parameter_change(const ParameterChange& seen, HostChange& change)
{
    const auto values = values_that_restart(seen);
    auto nodes = seen.status.nodes;
    const auto runs = [&](const auto& node) { return role_on(seen.status, node.name).has_value(); };
    if ((values.empty() && !has_new_parameters(seen.cib)) ||
        database_among(seen.current.resources) == nullptr || std::ranges::none_of(nodes, runs)) {
        return;
    }
    const auto attribute = model::attribute_name("parameters", model::database_id);
    const auto id = cat(prefix_of_sets, model::digest_of(set_of_values("", "", values)));
    const bool has_set = seen.cib.contains(cat(" id=\"", id, "\""));
    const auto step = [&](std::string what, const std::string& words, std::string input = {}) {
        const bool takes_long = words.starts_with("mmm_control"); // and resumes when it is repeated
        change.before.push_back({std::move(what), {split(words), std::move(input)}, takes_long});
    };
    const auto mark = [&](const std::string& host) {
        return cat("crm_attribute --node ", host, " --name ", attribute);
    };
    change.lines.emplace_back("~ restart the servers one at a time, with one switchover");
    if (!has_set) {
        for (const auto& node : nodes) {
            if (model::value_of(node.attributes, attribute) == id) {
                step(cat("forget an earlier change on ", node.name), mark(node.name) + " --delete");
            }
        }
        step(
            "add the new parameters",
            "cibadmin --modify --scope resources --xml-pipe",
            set_of_values(id, attribute, values));
    }
    std::ranges::stable_sort(nodes, {}, [&](const model::ClusterNode& node) {
        return std::pair(
            runs(node), role_on(seen.status, node.name) == model::InstanceRole::promoted);
    });
    for (const auto& node : nodes) {
        const bool is_done = has_set && model::value_of(node.attributes, attribute) == id;
        const bool is_paused =
            node.standby && has_new_parameters(seen.cib) &&
            node.attributes.contains(model::attribute_name("restart", model::database_id));
        const auto restart = cat("mmm_control @", model::database_id, " --strict restart ");
        if (runs(node) && !is_done) {
            step(cat("stop the server of ", node.name), cat(restart, "--pause ", node.name));
        }
        step(
            cat("give ", node.name, " the new parameters"), cat(mark(node.name), " --update ", id));
        if ((runs(node) && !is_done) || is_paused) {
            step(cat("start the server of ", node.name), restart + node.name);
        }
    }
}

} // namespace mmm::config_tool
