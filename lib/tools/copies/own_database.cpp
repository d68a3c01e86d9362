// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/own_database.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"

#include <algorithm>
#include <optional>

namespace mmm::copies {

namespace {

/// Nodes are called as uname(2) says, or as its first part.
const model::Host* find_self(const model::MmmView& roles)
{
    const auto whole = host_name();
    const auto* host = roles.find_host(whole);
    return host != nullptr ? host : roles.find_host(whole.substr(0, whole.find('.')));
}

/// A transfer is a resource for as long as it takes (mmm_clone).
bool gets_transfer(
    const model::ClusterConfiguration& configuration,
    const std::string& database,
    const std::string& host)
{
    return std::ranges::any_of(configuration.resources, [&](const auto& resource) {
        return resource.agent == "ocf:mmm:transfer" &&
               model::value_of(resource.parameters, "database") == database &&
               (model::value_of(resource.parameters, "to") == host ||
                model::value_of(resource.parameters, "work") == "restore");
    });
}

} // namespace

Result<ThisHost> read_this_host(const std::string& database, Deadline deadline)
{
    const auto view = cluster::read_cluster_view(cluster::PacemakerTools(), deadline);
    RETURN_IF_ERROR(view);
    auto roles = model::view_roles(*view, database);
    RETURN_IF_ERROR(roles);
    const auto* self = find_self(*roles);
    if (self == nullptr) {
        return Error{
            Errc::bad_on_this_host,
            cat("this machine is not a host of the database \"", roles->database, "\"")};
    }
    const auto settings = mysql::configured_settings(roles->definition);
    auto accounts = mysql::read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    return ThisHost{
        self->name,
        {.binary = settings.binary,
         .config = settings.config,
         .datadir = settings.datadir,
         .socket = settings.socket,
         .pid_file = settings.pid_file,
         .user = settings.user,
         .additional_parameters = settings.additional_parameters,
         .account = std::move(accounts->agent),
         .address = self->address.empty() ? self->name : self->address,
         .port = settings.port},
        model::value_of(roles->definition.meta, "target-role") != "Stopped",
        gets_transfer(view->configuration, roles->database, self->name),
        std::move(*roles),
        *view};
}

std::optional<model::Transactions> transactions_of_writer(const ThisHost& host, Deadline deadline)
{
    return mysql::transactions_of_writer(
        mysql::configured_settings(host.roles.definition), deadline);
}

bool runs_anywhere(const ThisHost& host)
{
    return std::ranges::any_of(host.view.status.instances, [&](const auto& instance) {
        return instance.id == host.roles.database && !instance.nodes.empty();
    });
}

} // namespace mmm::copies
