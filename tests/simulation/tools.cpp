// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// run_program() of lib/base/subprocess.h: Pacemaker's tools, as lib/cluster/pacemaker_tools.h
// calls them. There is no mmm_broker, which only is faster.
#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/cluster/broker_client.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <optional>

namespace simulation {

namespace {

using mmm::cat;
using mmm::ProgramOutput;

constexpr int no_such_attribute = 78;
constexpr int not_connected = 102;
constexpr int no_such_object = 105;
constexpr int no_answer = 124;

class Options {
public:
    explicit Options(const std::vector<std::string>& argv)
        : argv_(argv)
    {
    }

    [[nodiscard]] bool has(std::string_view option) const
    {
        return std::ranges::find(argv_, option) != argv_.end();
    }

    /// Of "--option=value".
    [[nodiscard]] std::optional<std::string> value(std::string_view option) const
    {
        constexpr std::size_t dashes = 2;
        const auto equals = dashes + option.size();
        const auto found = std::ranges::find_if(argv_, [&](const std::string& word) {
            return word.size() > equals && word[equals] == '=' &&
                   word.compare(dashes, option.size(), option) == 0;
        });
        return found == argv_.end() ? std::nullopt : std::optional(found->substr(equals + 1));
    }

private:
    const std::vector<std::string>& argv_;
};

ProgramOutput with_exit_status(int status)
{
    return {status, {}, {}};
}

ProgramOutput answer(const std::string& value)
{
    return value.empty() ? with_exit_status(no_such_object) : ProgramOutput{0, value + "\n", {}};
}

ProgramOutput query_attribute(const Options& options, const std::string& name, const Host& here)
{
    const auto& values = world().attributes.of_all(name);
    if (values.empty()) {
        return with_exit_status(no_such_attribute);
    }
    ProgramOutput output;
    for (const auto& [node, value] : values) {
        if (options.has("--all") || node == options.value("node").value_or(here.name)) {
            output.standard_output +=
                cat("name=\"", name, "\" host=\"", node, "\" value=\"", value, "\"\n");
        }
    }
    return output;
}

ProgramOutput attrd_updater(const Options& options, const Host& here)
{
    if (options.has("--refresh")) {
        return {};
    }
    const auto name = options.value("name").value();
    if (options.has("--query")) {
        return query_attribute(options, name, here);
    }
    Time dampening = -1;
    if (const auto delay = options.value("delay")) {
        dampening =
            mmm::parse_number<Time>(delay->substr(0, delay->size() - 2)).value() * millisecond;
    }
    const auto value = options.value("update");
    world().attributes.update(
        options.value("node").value_or(here.name),
        name,
        value ? *value : options.value("update-both").value_or(""),
        options.has("--private"),
        dampening);
    return {};
}

/// None if the cluster has no such node.
const Host* find_node(std::string_view name)
{
    const auto found = std::ranges::find(world().hosts, name, &Host::name);
    return found == world().hosts.end() || (*found)->is_removed ? nullptr : found->get();
}

ProgramOutput cluster_property(const Options& options, const std::string& name)
{
    auto& attributes = world().attributes;
    if (!options.has("--query")) {
        attributes.set_property(name, options.value("update").value_or(""));
        return {};
    }
    if (attributes.properties().contains(name)) {
        return answer(attributes.properties().at(name));
    }
    return answer(name == "stonith-enabled" ? "true" : "");
}

/// The element cib, and the properties that the path names.
ProgramOutput query_epoch(const std::string& xpath)
{
    auto xml = cat("<cib admin_epoch=\"", world().attributes.admin_epoch(), "\"/>");
    for (const auto& [name, value] : world().attributes.properties()) {
        if (xpath.find(cat("'", name, "'")) != std::string::npos) {
            xml += cat("\n<nvpair id=\"", name, "\" name=\"", name, "\" value=\"", value, "\"/>");
        }
    }
    return answer(xml);
}

/// Without a broker the agent changes only admin_epoch and properties in this way.
ProgramOutput modify_cib(const std::string& xml)
{
    for (const auto& element : mmm::split(xml, "<")) {
        const auto value_of = [&](std::string_view name) {
            const auto begin = element.find('"', element.find(cat(" ", name, "="))) + 1;
            return element.substr(begin, element.find('"', begin) - begin);
        };
        if (element.starts_with("cib admin_epoch=")) {
            world().attributes.set_admin_epoch(value_of("admin_epoch"));
        } else if (element.starts_with("nvpair ")) {
            world().attributes.set_property(value_of("name"), value_of("value"));
        }
    }
    return {};
}

ProgramOutput crm_attribute(const Options& options)
{
    const auto name = options.value("name").value();
    if (options.value("type") == "crm_config") {
        return cluster_property(options, name);
    }
    auto& attributes = world().attributes;
    const auto node = options.value("node").value();
    if (find_node(node) == nullptr) {
        return with_exit_status(no_such_object);
    }
    if (options.has("--query")) {
        return answer(
            options.value("lifetime") == "reboot" ? attributes.in_status(node, name)
                                                  : attributes.permanent(node, name));
    }
    attributes.set_permanent(node, name, options.value("update").value_or(""));
    world().configuration_changed();
    return {};
}

ProgramOutput list_configured_nodes()
{
    std::string xml;
    for (const auto& host : world().hosts) {
        xml += host->is_removed ? "" : cat("<node uname=\"", host->name, "\"/>");
    }
    return answer(xml);
}

/// With the removed ones, as a real controller has done.
ProgramOutput list_nodes()
{
    ProgramOutput output;
    for (const auto& host : world().hosts) {
        output.standard_output +=
            cat(host->server_id,
                " ",
                host->name,
                world().pacemaker.is_member(*host) ? " member\n" : " lost\n");
    }
    return output;
}

ProgramOutput crmadmin(const Options& options, const Host& here)
{
    if (options.has("--dc_lookup")) {
        const auto* coordinator = world().pacemaker.coordinator();
        if (coordinator == nullptr) {
            return with_exit_status(no_answer);
        }
        return {0, cat("Designated Controller is: ", coordinator->name, "\n"), {}};
    }
    const auto& pacemaker = world().pacemaker;
    const auto* node = find_node(options.value("status").value());
    if (node == nullptr || !pacemaker.is_member(*node) || !node->runs_cluster ||
        !world().reaches(here, *node)) {
        return with_exit_status(no_answer);
    }
    if (pacemaker.coordinator() != node) {
        return {0, pacemaker.coordinator() == nullptr ? "S_ELECTION\n" : "S_NOT_DC\n", {}};
    }
    return {0, pacemaker.is_idle() ? "S_IDLE\n" : "S_TRANSITION_ENGINE\n", {}};
}

ProgramOutput run_tool(const std::vector<std::string>& argv, const Host& here)
{
    const Options options(argv);
    const std::string_view program = argv.front();
    if (program.ends_with("/attrd_updater")) {
        return attrd_updater(options, here);
    }
    if (program.ends_with("/crm_attribute")) {
        return crm_attribute(options);
    }
    if (program.ends_with("/cibadmin") &&
        options.value("xpath").value_or("").starts_with("/cib|")) {
        return query_epoch(*options.value("xpath"));
    }
    if (program.ends_with("/cibadmin") &&
        options.value("xpath").value_or("").ends_with("[@expected='down']")) {
        const auto* node = find_node(mmm::split(*options.value("xpath"), "'").at(1));
        return answer(node != nullptr && world().pacemaker.is_down(*node) ? "<node_state/>" : "");
    }
    if (program.ends_with("/cibadmin") && options.value("xpath").value_or("").contains("_last_0")) {
        const auto* node = find_node(mmm::split(*options.value("xpath"), "'").at(1));
        return answer(node == nullptr ? "" : world().pacemaker.history_of(*node));
    }
    if (program.ends_with("/cibadmin") &&
        options.value("xpath") == "/cib/configuration/nodes/node") {
        return list_configured_nodes();
    }
    if (program.ends_with("/cibadmin") &&
        options.value("xpath").value_or("").find("'fence_mmm'") != std::string::npos) {
        return answer("");
    }
    if (program.ends_with("/cibadmin") && options.has("--modify")) {
        return modify_cib(options.value("xml-text").value());
    }
    if (program.ends_with("/crmadmin")) {
        return crmadmin(options, here);
    }
    if (program.ends_with("/crm_node") && options.has("--list")) {
        return list_nodes();
    }
    if (program.ends_with("/crm_node") && options.has("--quorum")) {
        return answer(world().pacemaker.has_quorum(here) ? "1" : "0");
    }
    if (program.ends_with("/crm_resource") && (options.has("--fail") || options.has("--refresh"))) {
        world().pacemaker.server_failed(here);
        return {};
    }
    world().give_up(
        cat("the agent calls a program that nobody has simulated: ", mmm::join(argv, " ")));
}

} // namespace

} // namespace simulation

namespace mmm {

Result<ProgramOutput>
run_tool_that_may_spin(const std::vector<std::string>& argv, Deadline deadline)
{
    return run_program(argv, deadline);
}

Result<ProgramOutput>
run_program(const std::vector<std::string>& argv, Deadline deadline, std::string_view /*input*/)
{
    if (argv.front().ends_with(
            "/corosync-cmapctl")) { // only the history asks, and decides nothing by it
        return simulation::answer("token = 750\nconsensus = 2750");
    }
    auto& now = simulation::world();
    auto& scheduler = now.scheduler;
    const auto& here = now.here();
    // What it says or does takes effect somewhere on the way.
    const auto duration = now.delay(
        simulation::Time{7} * simulation::millisecond,
        simulation::Time{16} * simulation::millisecond);
    const auto left = deadline.remaining().count() * simulation::millisecond;
    scheduler.wait(std::min(duration / 2, left));
    if (duration > left) {
        scheduler.wait(std::max<simulation::Time>(left - duration / 2, 0));
        return Error{Errc::timeout, cat("\"", argv.front(), "\" did not finish in time")};
    }
    constexpr int share_of_failures = 20;
    const bool fails =
        here.tools_fail_until > scheduler.now() && now.chance.percent(share_of_failures);
    // A call that fails may have taken effect all the same.
    const bool arrives =
        here.runs_cluster && now.pacemaker.is_member(here) && (!fails || now.chance.percent(50));
    auto output = arrives ? simulation::run_tool(argv, here) : ProgramOutput();
    if (!arrives || fails) {
        output = simulation::with_exit_status(simulation::not_connected);
    }
    scheduler.wait(duration - duration / 2);
    return output;
}

std::optional<cluster::BrokerAnswer>
cluster::ask_broker(const BrokerRequest& /*request*/, Deadline /*deadline*/)
{
    return std::nullopt;
}

} // namespace mmm
