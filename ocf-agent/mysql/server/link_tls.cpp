// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/link_tls.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/node/note_store.h"

namespace mmm::mysql {

model::TlsFiles remember_link_tls(const Settings& settings, const model::ServerFacts& facts)
{
    auto files = read_host_notes(settings.resource).value_or({}).link_tls;
    // A new link has no files yet; one that works without them does not need them any more.
    const auto& link = facts.link;
    if (link && link->tls != files && (!link->tls.empty() || link->running())) {
        files = link->tls;
        log::failure(change_notes(
            settings.resource, [&](model::HostNotes& notes) { notes.link_tls = files; }));
    }
    return settings.tls.empty() ? files : settings.tls;
}

model::TlsFiles link_tls_files(const Settings& settings)
{
    auto files = settings.tls.empty() ? read_host_notes(settings.resource).value_or({}).link_tls
                                      : settings.tls;
    for (auto* path : {&files.ca, &files.certificate, &files.key}) {
        if (!path->empty() && !path->starts_with('/')) {
            *path = cat(settings.datadir, "/", *path);
        }
    }
    return files;
}

db::Endpoint with_link_tls(db::Endpoint endpoint, const model::TlsFiles& files)
{
    if (!files.empty()) {
        endpoint.tls = db::Tls::required;
        endpoint.tls_ca = files.verifies ? files.ca : "";
        endpoint.tls_certificate = files.certificate;
        endpoint.tls_key = files.key;
    }
    return endpoint;
}

} // namespace mmm::mysql
