// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/client_account.h"

#include "lib/base/cat.h"
#include "lib/config/option_file.h"
#include "lib/model/cluster/cluster_view.h"

#include <algorithm>

namespace mmm::mysql {

Result<ClientAccount> read_client_account(const std::string& file, const std::string& resource)
{
    auto groups = config::read_secret_option_file(file);
    RETURN_IF_ERROR(groups);
    const auto own_group = cat("client-", resource);
    const auto& options = (*groups)[groups->contains(own_group) ? own_group : "client"];
    const auto option = [&options](std::string name) {
        auto value = model::value_of(options, name);
        std::ranges::replace(name, '-', '_');
        return value.empty() ? model::value_of(options, name) : value;
    };
    db::Endpoint endpoint;
    endpoint.tls_ca = option("ssl-ca");
    endpoint.tls_certificate = option("ssl-cert");
    endpoint.tls_key = option("ssl-key");
    endpoint.tls = endpoint.tls_ca.empty() ? db::Tls::preferred : db::Tls::required;
    return ClientAccount{
        .account = {option("user"), option("password")},
        .database = option("database"),
        .endpoint = endpoint,
        .host = option("host"),
        .port = option("port"),
        .statement = option("statement"),
        .public_key_file = option("server-public-key-path")};
}

} // namespace mmm::mysql
