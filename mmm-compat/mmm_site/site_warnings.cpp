// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/site_warnings.h"

#include "lib/base/cat.h"
#include "lib/node/observe.h"
#include "lib/node/site_store.h"
#include "lib/tools/model/control/site_differences.h"

#include <algorithm>

namespace mmm::site {

namespace {

void warn(const std::vector<std::string>& lines)
{
    for (const auto& line : lines) {
        say(cat("# warning: ", line));
    }
}

model::SiteServer read_server(const ThisSite& site, const std::string& name)
{
    const auto server = mysql::connect_host(site.settings, name, soon());
    const auto read = server ? (*server)->read_variables() : server.error();
    if (!read) {
        warn({cat("the settings of ", name, " were not compared: ", read.error().message)});
    }
    return {name, read ? read->variables : model::ServerVariables()};
}

Result<> add_replicas_and_events(const ThisSite& site, model::ForeignSource& source)
{
    const auto server = mysql::connect_host(site.settings, source.server.name, soon());
    const auto readers = server ? (*server)->read_log_readers() : server.error();
    const auto events = readers ? (*server)->read_scheduled_events() : readers.error();
    auto connection =
        events ? mysql::log_in(site.settings, source.server.name, soon()) : events.error();
    const auto scheduler = connection
                               ? connection->query("SELECT @@GLOBAL.event_scheduler AS state")
                               : connection.error();
    RETURN_IF_ERROR(scheduler);
    source.replicas = *readers;
    std::erase_if(source.replicas, [&](const std::string& reader) {
        return std::ranges::any_of(site.host.roles.hosts, [&](const model::Host& host) {
            return host.address == reader || host.name == reader;
        });
    });
    source.has_idle_events = scheduler->text(0, "state") != "ON" &&
                             std::ranges::any_of(*events, &model::EventState::enabled);
    return {};
}

} // namespace

void warn_of_cut_over(const ThisSite& site, const model::CutOverSituation& seen)
{
    const auto& facts = seen.source.facts;
    if (!facts) {
        return;
    }
    model::ForeignSource source{read_server(site, site.settings.source)};
    std::vector<model::SiteServer> masters;
    for (const auto& host : seen.hosts) {
        if (host.is_master && host.facts) {
            masters.push_back(read_server(site, host.name));
        }
    }
    warn(model::settings_that_change(source.server, masters));
    if (seen.is_of_cluster) {
        return;
    }
    source.upstream = facts->link ? facts->link->source_host : "";
    if (const auto added = add_replicas_and_events(site, source); !added) {
        warn({cat("the source's replicas and events were not checked: ", added.error().message)});
    }
    warn(model::effects_of_cut_over(source));
}

void warn_of_hand_back(const ThisSite& site, const std::string& writer)
{
    warn(
        model::settings_that_change(
            read_server(site, writer), {read_server(site, site.settings.source)}));
}

} // namespace mmm::site
