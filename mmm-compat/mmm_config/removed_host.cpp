// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/removed_host.h"

#include "lib/base/cat.h"
#include "lib/base/random_word.h"
#include "lib/base/result.h"
#include "lib/base/text.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/adapters/corosync_file.h"
#include "lib/tools/adapters/tls/authority.h"
#include "lib/tools/setup/brought_files.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/machine_look.h"
#include "mmm-compat/mmm_config/host_shell.h"

#include <algorithm>
#include <optional>

namespace mmm::config_tool {

namespace {

/// With these tokens pcs controls the other nodes.
constexpr const char* tokens_of_pcs = "/var/lib/pcsd/known-hosts";

/// The address may belong to another machine by now, or the machine to another cluster.
Result<> check_identity(const std::string& name, HostShell& shell)
{
    const auto called = shell.run(name, "uname -n");
    RETURN_IF_ERROR(called);
    if (!is_called(trim(called->text), name)) {
        return Error{Errc::refused, "a different host answered at its address"};
    }
    const auto theirs = shell.run(name, cat("cat ", corosync_path));
    RETURN_IF_ERROR(theirs);
    const auto own =
        cluster::parse_corosync_file(shell.this_host().read(corosync_path).value_or(""));
    const auto nodes = cluster::parse_corosync_file(theirs->is_ok ? theirs->text : "").nodes;
    const bool knows_us = std::ranges::any_of(nodes, [&](const cluster::CorosyncNode& node) {
        return !node.addresses.empty() && own.has_address(node.addresses.front());
    });
    return nodes.empty() || knows_us ? Result<>()
                                     : Error{Errc::refused, "it is in another cluster"};
}

/// The cluster's certificate is valid for the virtual IPs too. The server does not start without a
/// certificate, so it gets one that nobody trusts.
Result<> replace_certificate(const model::NamedNode& removed, HostShell& shell)
{
    const auto authority = tls::Authority::of_secret(random_word());
    const auto issued =
        authority ? authority->issue({removed.address}, std::nullopt) : authority.error();
    RETURN_IF_ERROR(issued);
    return shell.demand(
        removed.name,
        cat("[ ! -e ", db::certificate_path, " ] || cat >", db::certificate_path),
        *issued);
}

/// Returns the files that remain in shared_directory.
Result<std::vector<std::string>>
delete_files(const std::string& name, const model::MmmConfig& config, HostShell& shell)
{
    const auto listed = shell.run(
        name,
        cat("[ ! -e ",
            shared_directory,
            " ] || find ",
            shared_directory,
            "/ -type f -exec sha256sum --zero {} +"));
    RETURN_IF_ERROR(listed);
    if (!listed->is_ok) {
        return Error{Errc::tool_failed, cat("could not list ", shared_directory)};
    }
    auto files = parse_checksums(listed->text);
    // Without the record of what was brought, the host gets all files anew if it joins again.
    const auto record = model::stored_path("description");
    auto command = cat("rm -f ", tokens_of_pcs, " ", record, " ", record, ".old");
    for (const auto* ending : {"", ".old"}) {
        command += cat(" ", for_shell(cat(passwords_path(config), ending)));
    }
    for (const auto& file :
         files_to_delete(look_at_files(config, shell.this_host()).present, files)) {
        command += cat(" ", for_shell(cat(shared_directory, "/", file)));
        files.by_name.erase(file);
    }
    RETURN_IF_ERROR(shell.demand(name, command));
    std::vector<std::string> kept;
    kept.reserve(files.by_name.size());
    for (const auto& [file, digest] : files.by_name) {
        kept.push_back(file);
    }
    return kept;
}

Result<std::vector<std::string>>
delete_by_ssh(const model::NamedNode& removed, const model::MmmConfig& config, ThisHost& host)
{
    const auto& name = removed.name;
    HostShell shell(config, host);
    shell.add_host(name, removed.address);
    RETURN_IF_ERROR(check_identity(name, shell));
    host.tell(cat("delete the cluster's passwords and keys on ", name));
    // A node that pcs could not reach still has Corosync's key and the CIB.
    RETURN_IF_ERROR(shell.demand(name, cat("[ ! -e ", corosync_path, " ] || pcs cluster destroy")));
    RETURN_IF_ERROR(shell.demand(
        name,
        cat("for unit in ", units_of_a_host, "; do systemctl disable --now $unit || true; done")));
    RETURN_IF_ERROR(replace_certificate(removed, shell));
    return delete_files(name, config, shell);
}

} // namespace

std::vector<std::string> delete_secrets_on(
    const model::NamedNode& removed,
    const model::MmmConfig& config,
    ThisHost& host,
    bool may_use_ssh)
{
    const auto kept = may_use_ssh ? delete_by_ssh(removed, config, host)
                                  : Error{Errc::refused, "--this-host uses no ssh"};
    if (!kept) {
        return {
            cat("warning: ",
                removed.name,
                " still has the cluster's passwords and keys (",
                kept.error().message,
                "). On that host, save any files that exist only there in ",
                shared_directory,
                ", then run: pcs cluster destroy; rm -rf ",
                shared_directory,
                " ",
                passwords_path(config).starts_with(shared_directory)
                    ? ""
                    : cat(passwords_path(config), "* "),
                db::certificate_path,
                " ",
                tokens_of_pcs,
                " ",
                model::stored_path("description"),
                ". If you cannot, change the secrets (docs/runbooks.md, \"Removing a slave\")")};
    }
    if (kept->empty()) {
        return {};
    }
    return {
        cat("warning: ",
            removed.name,
            " keeps these files in ",
            shared_directory,
            ", which this host has no copy of: ",
            join(*kept, ", "),
            "; delete them if they hold secrets that you no longer need")};
}

} // namespace mmm::config_tool
