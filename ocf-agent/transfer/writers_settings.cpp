// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/writers_settings.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/login_keeper.h"
#include "lib/node/read_options.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/settings_files.h"
#include "lib/tools/setup/site_settings.h"

namespace mmm::transfer {

namespace {

/// Each variable that has an option, and not its default, gets an origin.
Result<model::RunningSettings>
read_settings_of(const std::string& writer, const mysql::Settings& database, Deadline deadline)
{
    auto connection = mysql::log_in(database, writer, deadline);
    const auto variables =
        connection ? mysql::read_global_variables(*connection) : connection.error();
    RETURN_IF_ERROR(variables);
    const auto help = config_tool::RealHost().run(
        model::command_without_files(database.binary, {"--verbose", "--help"}), {});
    RETURN_IF_ERROR(help);
    model::RunningSettings running{*variables};
    for (const auto& [name, value] : *variables) {
        running.origins[name] = "statement";
    }
    running = model::without_defaults(std::move(running), *help);
    if (running.origins.size() == variables->size()) {
        return Error{
            Errc::tool_failed, cat(database.binary, " --verbose --help names no defaults")};
    }
    return running;
}

} // namespace

Result<> take_writers_settings(const Order& order)
{
    using namespace config_tool;
    const auto deadline = Deadline::after(std::chrono::seconds(60));
    const auto& database = order.database;
    const auto joins = cluster::PacemakerTools().read_permanent_attribute(
        model::attribute_name("mmm-joining"), order.to, deadline);
    RETURN_IF_ERROR(joins);
    RealHost host;
    const auto installation = joins->empty() ? Error{} : find_installation(host);
    const auto path = installation ? find_settings_path(host, *installation) : installation.error();
    const auto text = path ? read_settings(host, *path) : "";
    if (text.empty()) {
        return {};
    }
    const auto cluster = copies::read_this_host(database.resource, deadline);
    RETURN_IF_ERROR(cluster);
    const auto writer = cluster->roles.writer().empty() ? order.from : cluster->roles.writer();
    const auto theirs = read_settings_of(writer, database, deadline);
    const auto own = mysql::read_server_options(
        database.binary, database.config, database.additional_parameters);
    if (!theirs) {
        return Error(theirs.error()).during(cat("could not read the settings of ", writer));
    }
    RETURN_IF_ERROR(own);
    auto site = site_settings_in(text);
    const auto before = site.kept;
    site.keep(lines_like_writer(
        *theirs,
        model::by_name(*own),
        split(host.read(model::stored_path("settings-apart")).value_or(""))));
    if (site.kept == before) {
        return {};
    }
    log::notice(cat("this host takes over settings of ", writer, "; see ", *path));
    return write_settings(host, *path, with_site_settings(text, site), database.user);
}

} // namespace mmm::transfer
