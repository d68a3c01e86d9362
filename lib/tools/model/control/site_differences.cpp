// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/site_differences.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <map>

namespace mmm::model {

std::vector<std::string>
settings_that_change(const SiteServer& from, const std::vector<SiteServer>& to)
{
    std::map<std::pair<std::string, std::string>, std::vector<std::string>> hosts_with;
    for (const auto& server : to) {
        for (const auto& name : differing_variables(from.variables, server.variables)) {
            hosts_with[{name, server.variables.at(name)}].push_back(server.name);
        }
    }
    std::vector<std::string> lines;
    for (const auto& [setting, hosts] : hosts_with) {
        const auto& [name, value] = setting;
        // That one is a statement, which may have secrets.
        lines.push_back(
            name == "init_connect"
                ? cat("applications get another init_connect on ", join(hosts, " and "))
                : cat("applications get ",
                      name,
                      "=\"",
                      value,
                      "\" on ",
                      join(hosts, " and "),
                      ", and have \"",
                      from.variables.at(name),
                      "\" on ",
                      from.name));
    }
    return lines;
}

std::vector<std::string> effects_of_cut_over(const ForeignSource& source)
{
    const auto& name = source.server.name;
    const auto is_on = [&](std::string_view variable) {
        const auto found = source.server.variables.find(variable);
        return found != source.server.variables.end() && found->second == "ON";
    };
    std::vector<std::string> lines;
    if (!source.upstream.empty()) {
        lines.push_back(
            cat(name,
                " replicates from ",
                source.upstream,
                ": a link to this cluster may replace that one, and mmm_site hand-back does not "
                "restore it"));
    }
    if (!source.replicas.empty() && !is_on("log_slave_updates") && !is_on("log_replica_updates")) {
        lines.push_back(
            cat(name,
                " has log_slave_updates=OFF, so its replicas (",
                join(source.replicas, ", "),
                ") miss all writes of this cluster, also after mmm_site hand-back"));
    }
    if (source.has_idle_events) {
        lines.push_back(cat(
            "the event scheduler of ", name, " is off, but this cluster runs the enabled events"));
    }
    return lines;
}

} // namespace mmm::model
