// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mariadb_source.h"

#include "lib/model/server/privileges.h"
#include "lib/model/server/server_version.h"

namespace mmm::db {

namespace {

constexpr std::chrono::milliseconds time_for_version{1000};

bool knows_proof(std::string_view version)
{
    return model::version_has(version, model::Capability::certificate_proved_by_password);
}

} // namespace

std::string tls_options(std::string_view replica, std::string_view source)
{
    std::string options = ", MASTER_SSL=1";
    if (knows_proof(replica) && !source.empty()) {
        options += ", MASTER_SSL_VERIFY_SERVER_CERT=";
        options += knows_proof(source) ? "1" : "0";
    }
    return options;
}

std::string version_of_source(std::string_view replica, const Source& source)
{
    if (!knows_proof(replica)) {
        return {};
    }
    Endpoint endpoint;
    endpoint.address = source.address;
    endpoint.port = source.port;
    endpoint.tls = Tls::if_demanded;
    endpoint.connect_limit = time_for_version;
    const auto connection =
        Connection::open(endpoint, source.account, Deadline::after(time_for_version));
    return connection ? connection->server_version() : std::string{};
}

} // namespace mmm::db
