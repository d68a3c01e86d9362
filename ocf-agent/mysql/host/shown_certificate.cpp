// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/shown_certificate.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/cluster_authority.h"
#include "lib/node/host_address.h"
#include "lib/node/site_store.h"

#include <unistd.h>

namespace mmm::mysql {

namespace {

constexpr std::string_view other_certificate = "other";

} // namespace

void tell_of_certificate(const Settings& settings, Deadline deadline)
{
    if (!version_of(db::trusted_authorities)) {
        return;
    }
    auto connection = log_in(settings, "", deadline);
    const auto shown =
        connection ? connection->query("SELECT @@global.ssl_cert AS file") : connection.error();
    if (!shown) {
        log::info(shown.error().message);
        return;
    }
    log::failure(
        cluster::PacemakerTools().set_private_attribute(
            model::attribute_name("certificate", settings.resource),
            std::string(
                shown->text(0, "file") == db::certificate_path ? "cluster" : other_certificate),
            deadline));
}

void hear_of_certificates(const Settings& settings, Deadline deadline)
{
    if (!version_of(db::trusted_authorities)) {
        return;
    }
    const auto told = cluster::PacemakerTools().read_attribute_of_all(
        model::attribute_name("certificate", settings.resource), deadline);
    for (const auto& [host, certificate] : told.value_or({})) {
        if (certificate != other_certificate) {
            continue;
        }
        const auto address = host_address(settings, host);
        if (address && ::unlink(model::stored_path("verified-R", *address).c_str()) == 0) {
            log::warning(
                cat("the server of ",
                    host,
                    " no longer has the cluster's certificate; to verify its own, set tls_ca"));
        }
    }
}

} // namespace mmm::mysql
