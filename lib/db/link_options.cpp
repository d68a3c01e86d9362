// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/link_options.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/server/filters.h"

namespace mmm::db {

bool skips_missing_rows(const Rows& variables)
{
    return variables.text(0, "init_slave").starts_with(model::refill_mark);
}

std::string parse_filter(const Rows& status, std::size_t row, const Rows& variables)
{
    for (const std::string_view column :
         {"Replicate_Do_DB",
          "Replicate_Ignore_DB",
          "Replicate_Do_Table",
          "Replicate_Ignore_Table",
          "Replicate_Wild_Do_Table",
          "Replicate_Wild_Ignore_Table",
          "Replicate_Rewrite_DB",
          "Replicate_Do_Domain_Ids",
          "Replicate_Ignore_Domain_Ids"}) {
        if (const auto& value = status.text(row, column); !value.empty()) {
            if (auto filter = model::filter_of_data(to_lower(column), value); !filter.empty()) {
                return filter;
            }
        }
    }
    for (const std::string_view name :
         {"slave_skip_errors", "slave_exec_mode", "replicate_events_marked_for_skip"}) {
        if (auto setting = model::skipping_of_rows(name, variables.text(0, name));
            !setting.empty() && !(name == "slave_exec_mode" && skips_missing_rows(variables))) {
            return setting;
        }
    }
    return {};
}

model::TlsFiles parse_tls(const Rows& status, std::size_t row, std::string_view source)
{
    const auto text = [&](std::string_view name) {
        return status.text(row, cat(source, "_SSL_", name));
    };
    model::TlsFiles files{text("CA_File"), text("CA_Path"), text("Cert"), text("Key")};
    // Without files, MariaDB's verification is the one by password, which the agent sets.
    files.verifies = !files.empty() && text("Verify_Server_Cert") == "Yes";
    // Nor is the cluster's authority a choice of the site: it depends on the source.
    const bool is_ours = files.ca == trusted_authorities && files.certificate.empty();
    return is_ours ? model::TlsFiles() : files;
}

std::optional<model::TlsFiles> tls_files_for(const Source& source)
{
    constexpr std::chrono::milliseconds time_for_login{1000};
    if (!source.tls.empty() || source.is_for_outside_server) {
        return source.tls;
    }
    const Endpoint plain{
        .socket = {},
        .address = source.address,
        .port = source.port,
        .connect_limit = time_for_login};
    const auto endpoint = with_cluster_authority(plain);
    if (endpoint.tls_ca.empty()) {
        return std::nullopt;
    }
    if (endpoint.tls == Tls::preferred) { // a login finds out whether it has a certificate by now
        static_cast<void>(
            Connection::open(endpoint, source.account, Deadline::after(time_for_login)));
    }
    return with_cluster_authority(plain).tls == Tls::required
               ? model::TlsFiles{.ca = trusted_authorities, .verifies = true}
               : model::TlsFiles();
}

std::string renewed_tls_options(
    Server& server, const Connection& connection, std::string_view prefix, const Account& account)
{
    if (!version_of(trusted_authorities)) {
        return {};
    }
    const auto facts = server.read_facts();
    if (!facts || !facts->link || !facts->link->tls.empty()) {
        return {};
    }
    const auto files = tls_files_for(
        {.address = facts->link->source_host,
         .port = facts->link->source_port,
         .account = account});
    return files ? tls_file_options(connection, prefix, *files) : "";
}

std::string tls_file_options(
    const Connection& connection, std::string_view prefix, const model::TlsFiles& files)
{
    const auto option = [&](std::string_view name, const std::string& file) {
        return cat(", ", prefix, "SSL_", name, "=", connection.quoted(file));
    };
    return cat(
        option("CA", files.ca),
        option("CAPATH", files.ca_path),
        option("CERT", files.certificate),
        option("KEY", files.key),
        ", ",
        prefix,
        "SSL_VERIFY_SERVER_CERT=",
        files.verifies ? 1 : 0);
}

} // namespace mmm::db
