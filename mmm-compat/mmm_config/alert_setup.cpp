// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/alert_setup.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/xml_text.h"
#include "lib/cluster/cib_description.h"
#include "lib/config/option_file.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/cluster/setting_advice.h"
#include "lib/tools/setup/file_commands.h"
#include "lib/tools/setup/machine_look.h"

namespace mmm::config_tool {

namespace {

constexpr const char* alert_agent = "/usr/lib/mmm-ha/mmm_alert";

/// One step, or none if nothing is missing. cibadmin merges the XML into an alert that exists.
Result<> complete_alert(
    const model::Alert& alert,
    const std::vector<std::string>& databases,
    std::string& used_ids,
    std::vector<MachineStep>& steps)
{
    const auto groups = config::read_secret_option_file(alert.settings, config::SecretFor::group);
    RETURN_IF_ERROR(groups);
    if (groups->empty()) {
        return Error{
            Errc::bad_on_this_host, cat(alert.settings, " has no recipient; see man mmm_alert")};
    }
    std::vector<std::string> added;
    const auto element = [&](std::string_view start, const std::string& value) {
        auto id = cat(alert.id, "-1");
        for (int n = 2; used_ids.contains(cat('"', id, '"')); ++n) {
            id = cat(alert.id, "-", n);
        }
        used_ids += cat('"', id, '"');
        added.push_back(value);
        return cat("<", start, "=\"", xml_escaped(value), "\" id=\"", id, "\"/>");
    };
    auto xml =
        cat("<configuration><alerts><alert id=\"", alert.id, "\" path=\"", alert_agent, "\">");
    xml += "<select><select_nodes/><select_resources/><select_attributes>";
    for (const auto& database : databases) {
        for (const auto& name : model::unselected_attributes(alert, database)) {
            xml += element("attribute name", name);
        }
    }
    xml += "</select_attributes></select>";
    for (const auto& [name, options] : *groups) {
        xml += contains(alert.recipients, name) ? "" : element("recipient value", name);
    }
    if (!added.empty()) {
        steps.push_back(
            {cat("add to Pacemaker's alert ", alert.id, ": ", join(added, ", ")),
             {"cibadmin", "--modify", "--xml-pipe"},
             cat(xml, "</alert></alerts></configuration>")});
    }
    return {};
}

Result<std::vector<MachineStep>> plan_alerts(ThisHost& host, ConfigCluster& cluster)
{
    if (!host.exists(alert_agent)) {
        return Error{Errc::missing_software, "install the package mmm-ha-snmp on each node first"};
    }
    auto cib = cluster.read_cib();
    const auto configuration = cib ? cluster::parse_cib(*cib) : cib.error();
    RETURN_IF_ERROR(configuration);
    const auto databases = model::databases_in(*configuration);
    if (databases.empty()) {
        return Error{Errc::bad_on_this_host, "create the database's resource first"};
    }
    std::vector<MachineStep> steps;
    if (!host.exists("/run/mmm-ha-alert")) {
        steps.push_back(
            {"create /run/mmm-ha-alert",
             making_directory("/run/mmm-ha-alert", "750", "hacluster:haclient")});
    }
    // Pacemaker 2.1.7 and 2.1.8 overlook an alert that arrives together with its section.
    if (!cib->contains("<alerts")) {
        steps.push_back(
            {"create the section for alerts in Pacemaker's configuration",
             {"cibadmin", "--modify", "--xml-pipe"},
             "<configuration><alerts/></configuration>"});
    }
    auto alerts = configuration->alerts;
    alerts.resize(std::max<std::size_t>(alerts.size(), 1));
    for (const auto& alert : alerts) {
        RETURN_IF_ERROR(complete_alert(alert, databases, *cib, steps));
        if (!host.run({"runuser", "-u", "hacluster", "--", "test", "-r", alert.settings})) {
            const auto& file = alert.settings;
            return Error{
                Errc::no_permission,
                cat("hacluster cannot read the recipients: chgrp haclient ",
                    file,
                    "; chmod 640 ",
                    file)};
        }
    }
    steps.push_back({"watch the findings on this node", split("systemctl enable --now mmm-alert")});
    return steps;
}

} // namespace

Outcome set_up_alerts(
    const SetUpAlerts& command, ThisHost& host, ConfigCluster& cluster, const Confirm& confirm)
{
    const auto steps = plan_alerts(host, cluster);
    if (!steps) {
        return failed(steps.error());
    }
    const bool watches = is_enabled_and_active(host, "mmm-alert");
    std::string text;
    for (const auto& step : *steps) {
        text += cat("+ ", step.what, "\n");
        if (!watches || &step != &steps->back()) { // the last step starts that unit
            confirm.note(step.what);
        }
    }
    if (command.dry_run) {
        return {.text = text};
    }
    if (!command.yes && !confirm(text)) {
        return failed({Errc::refused, "nothing was changed"});
    }
    for (const auto& step : *steps) {
        if (auto done = host.run(step.argv, step.input); !done) {
            return failed(std::move(done).error().during(cat("could not ", step.what)));
        }
    }
    return {
        .text = cat(command.yes ? text : "", "done; each node needs alert.cnf and this command\n")};
}

} // namespace mmm::config_tool
