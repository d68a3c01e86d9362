// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/host_files.h"

#include "lib/base/cat.h"
#include "lib/base/confinement.h"
#include "lib/base/guarded_path.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/node/half_exchange.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/model/copies/data_files.h"

#include <algorithm>
#include <filesystem>

namespace mmm::copies {

namespace {

constexpr std::string_view keyring_settings = "component_keyring_file.cnf";

bool is_file_or_link(const std::string& path)
{
    std::error_code gone;
    const auto status = std::filesystem::symlink_status(path, gone);
    return std::filesystem::is_regular_file(status) ||
           (std::filesystem::is_symlink(status) && std::filesystem::is_regular_file(path, gone));
}

/// MySQL loads the component of a keyring only by a manifest beside its program.
bool has_manifest(const LocalServer& server)
{
    std::error_code failed;
    return is_there(cat(server.binary, ".my")) ||
           is_there(cat(std::filesystem::canonical(server.binary, failed).string(), ".my"));
}

/// The settings of MySQL's component are JSON, with the plugins or with the data, and have no other
/// path than that of the keyring.
Result<std::vector<std::string>> keyrings_of(const LocalServer& server, const ServerFiles& files)
{
    const auto plugins = files.plugin_directory.empty() && has_manifest(server)
                             ? read_plugin_directory(server)
                             : files.plugin_directory;
    RETURN_IF_ERROR(plugins);
    auto keyrings = files.keyrings;
    for (const auto& directory : {server.datadir, *plugins}) {
        const auto settings =
            directory.empty() ? "" : read_guarded(cat(directory, "/", keyring_settings));
        for (const auto& text : split(settings, "\"")) {
            if (text.starts_with('/')) {
                keyrings.push_back(within_datadir(text, server.datadir));
            }
        }
    }
    return keyrings;
}

} // namespace

Result<std::vector<std::string>> files_needed_to_start(const LocalServer& server)
{
    const auto files = read_server_files(server);
    RETURN_IF_ERROR(files);
    const auto keyrings = keyrings_of(server, *files);
    RETURN_IF_ERROR(keyrings);
    auto needed = names_in(server.datadir).value_or({});
    std::erase_if(needed, [](const std::string& name) { return !model::is_needed_to_start(name); });
    for (const auto& more : {files->keys, *keyrings}) {
        needed.append_range(more);
    }
    needed.push_back(within_datadir(server.config, server.datadir));
    std::erase_if(needed, [&](const std::string& path) {
        return path.starts_with('/') || path.contains("..") ||
               !is_file_or_link(cat(server.datadir, "/", path));
    });
    return needed;
}

Result<> lend_host_files(const LocalServer& server, const std::string& directory)
{
    const auto needed = files_needed_to_start(server);
    RETURN_IF_ERROR(needed);
    return for_each_step(*needed, [&](const std::string& path) {
        const auto copy = cat(directory, "/", path);
        if (is_there(copy)) {
            return Result<>();
        }
        const auto made = make_directories_in(directory, std::filesystem::path(path).parent_path());
        return made ? copy_tree(cat(server.datadir, "/", path), copy) : made;
    });
}

Result<> keep_host_files(const std::string& datadir, const std::string& directory)
{
    const auto names = names_in(datadir);
    RETURN_IF_ERROR(names);
    return for_each_step(*names, [&](const std::string& name) {
        const auto own = cat(datadir, "/", name);
        const auto kept = cat(directory, "/", name);
        const bool wins = name.ends_with(".pem") || name == "mysqld-auto.cnf";
        if (!model::belongs_to_host(name) || !is_file_or_link(own) || (is_there(kept) && !wins)) {
            return Result<>();
        }
        const auto removed = remove_tree(kept);
        return removed ? link_file(own, kept) : removed;
    });
}

std::string place_in_sandbox(const LocalServer& server, const std::string& directory)
{
    std::error_code failed;
    const auto datadir = resolve_datadir(server.datadir);
    return std::filesystem::is_directory(datadir, failed)
               ? datadir
               : std::filesystem::weakly_canonical(directory, failed).string();
}

Result<Sandbox> sandbox_for(const LocalServer& server, const std::string& directory)
{
    const auto files = read_server_files(server);
    RETURN_IF_ERROR(files);
    const auto keyrings = keyrings_of(server, *files);
    RETURN_IF_ERROR(keyrings);
    Sandbox sandbox;
    for (const auto& keyring : *keyrings) {
        std::error_code failed;
        const auto folder =
            std::filesystem::canonical(std::filesystem::path(keyring).parent_path(), failed);
        if (keyring.starts_with('/') && !failed) {
            sandbox.writable.push_back({folder, folder});
        }
    }
    sandbox.writable.push_back({directory, place_in_sandbox(server, directory)});
    // For a server that SELinux confines. A file system of backups may have no labels.
    if (const auto labelled = label_like(server.datadir, directory); !labelled) {
        log::info(labelled.error().message);
    }
    return sandbox;
}

} // namespace mmm::copies
