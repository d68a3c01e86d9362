// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Without ssh, a new host does not inherit plugins or files that it lacks, nor options that SHOW
// VARIABLES does not show.
#include "lib/tools/setup/inherited_settings.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/data_directory.h"
#include "lib/model/server/secret_settings.h"
#include "lib/model/server/shown_value.h"
#include "lib/tools/model/mmm_files/mmm_directives.h"
#include "lib/tools/setup/site_settings.h"

#include <algorithm>
#include <set>

namespace mmm::config_tool {

namespace {

/// The beginnings of the names. docs/installation.md sums up this list.
constexpr std::string_view of_one_host =
    "hostname report_ admin_address extra_port mysqlx_bind_address mysqlx_port mysqlx_socket "
    "basedir plugin_dir lc_messages_dir character_sets_dir log_bin_basename log_bin_index "
    "relay_log_basename relay_log_index relay_log_info_file master_info_file "
    "innodb_data_home_dir innodb_data_file_path innodb_log_group_home_dir innodb_undo_directory "
    "innodb_undo_tablespaces innodb_directories innodb_doublewrite_dir aria_log_dir_path "
    "ssl_ca ssl_cert ssl_key ssl_crl admin_ssl_ mysqlx_ssl_ replicate_ wsrep_ group_replication_ "
    "innodb_buffer_pool_size_ ignore_db_dirs init_file init_replica replica_exec_mode "
    "persisted_globals_load innodb_force_recovery";

/// Options without a variable that belong to one host, or that are passed on in another way.
constexpr std::string_view not_passed_on =
    "plugin_load plugin_load_add log_basename console daemonize chroot skip_grant_tables ssl "
    "skip_ssl "
    "disable_ssl log_bin_index relay_log_index master_info_file verbose";

std::uint64_t bytes_of(const model::ServerOptions& variables, const std::string& name)
{
    const auto found = variables.find(name);
    return found == variables.end() ? 0 : parse_number<std::uint64_t>(found->second).value_or(0);
}

bool has_its_file(const std::string& option, const std::string& value, const Inheritance& from)
{
    return std::ranges::all_of(paths_needed_by(option, value), from.exists);
}

bool is_shown_by_variable(const std::string& option, const model::ServerOptions& variables)
{
    return option != "innodb_monitor_enable" && option != "early_plugin_load" &&
           !model::switched_variable(option, variables).name.empty();
}

bool is_wanted_by_site(
    const std::string& variable, const std::string& option, const Inheritance& from)
{
    const auto origin = from.origins.find(variable);
    // A primary that was taken over has its old values for our options, until it restarts.
    if (contains(from.ours, option)) {
        return origin != from.origins.end() && origin->second != "statement";
    }
    return origin != from.origins.end() || from.in_files.contains(option);
}

} // namespace

bool belongs_to_one_host(std::string_view variable)
{
    const auto option = model::option_of_variable(std::string(variable));
    return model::is_clusters_option(variable) || model::is_clusters_option(option) ||
           option == "log_error" || std::ranges::contains(model::data_options, option) ||
           std::ranges::any_of(split(of_one_host), [&](const auto& beginning) {
               return option.starts_with(beginning);
           });
}

std::vector<std::string> paths_needed_by(std::string_view option, std::string_view value)
{
    constexpr std::string_view key_in_file = "FILE:";
    value.remove_prefix(value.starts_with(key_in_file) ? key_in_file.size() : 0);
    const auto words = split(option, "_");
    const bool is_created =
        !option.ends_with("dir") &&
        (contains(words, "log") || contains(words, "audit") || contains(words, "keyring"));
    auto paths = split(value.starts_with('/') && !option.starts_with("init_") ? value : "", ":");
    for (auto& path : paths) {
        path.resize(is_created ? path.rfind('/') + 1 : path.size());
    }
    return paths;
}

WritersOptions options_to_pass_on(
    const model::OptionList& options,
    const model::ServerOptions& variables,
    const std::vector<std::string>& described)
{
    WritersOptions found;
    for (const auto& [name, value, spelling] : options) {
        if (belongs_to_one_host(name) || contains(split(not_passed_on), name) ||
            contains(described, model::option_of_variable(name))) {
            continue;
        }
        const auto text = value.value_or("");
        // A secret may look like a path. A report has none.
        const bool may_be_secret =
            model::has_secret_name(name) && !name.contains("file") && !name.contains("keyring");
        for (const auto& path :
             may_be_secret || (name.ends_with("filekey") && !text.starts_with("FILE:"))
                 ? split("")
                 : paths_needed_by(name, text)) {
            found.paths.push_back(cat(name, " ", path));
        }
        const bool is_plain = !value || model::is_harmless_setting(name, text) ||
                              name.starts_with("performance_schema_") ||
                              name.starts_with("ignore_db_dir") || name.ends_with("plugin_load") ||
                              name.ends_with("_monitor_enable") || text.starts_with("FORCE");
        // An empty value may look like the default, and yet mean something else.
        if (value == "" || (!is_shown_by_variable(name, variables) && is_plain)) {
            // Before the name of a key cache, "loose_" would become a part of that name.
            const auto option = cat(name.contains('.') ? "" : "loose_", name);
            found.lines.push_back(value ? option_line(option, text) : option);
        }
    }
    return found;
}

std::uint64_t size_of_caches(const model::ServerOptions& variables)
{
    std::uint64_t total = 0;
    for (const auto& name : split(cache_sizes)) {
        total += bytes_of(variables, name);
    }
    return total;
}

model::ServerOptions caches_that_fit(const model::ServerOptions& variables, std::uint64_t memory)
{
    constexpr std::uint64_t most_percent = 85;
    constexpr std::uint64_t scaled_percent = 70;
    constexpr std::uint64_t chunk = 128U << 20U; // InnoDB rounds up to this
    const auto size_of = [&](const std::string& name) { return bytes_of(variables, name); };
    const auto total = size_of_caches(variables);
    model::ServerOptions smaller;
    for (const auto& name :
         split(memory != 0 && total > memory / 100 * most_percent ? cache_sizes : "")) {
        const auto share = static_cast<double>(size_of(name)) / static_cast<double>(total);
        const auto bytes =
            static_cast<std::uint64_t>(share * static_cast<double>(memory) * scaled_percent / 100);
        if (const auto size = std::max(bytes / chunk * chunk, chunk); size < size_of(name)) {
            smaller[name] = cat(size);
        }
    }
    return smaller;
}

std::uint64_t memory_in(std::string_view meminfo)
{
    const auto words = split(meminfo);
    const auto total = std::ranges::find(words, "MemTotal:");
    return words.end() - total < 2 ? 0
                                   : parse_number<std::uint64_t>(*(total + 1)).value_or(0) << 10U;
}

InheritedSettings tuning_of_writer(const Inheritance& from)
{
    InheritedSettings settings;
    std::set<std::string> done; // a variable may have an older name, too
    for (const auto& [variable, value] : from.variables) {
        const auto option = model::option_of_variable(variable);
        const auto usual = from.defaults.find(option);
        const auto own = from.in_files.find(option);
        // MySQL's components are loaded from the data, so the help lacks their options.
        const bool is_option = usual != from.defaults.end() || option.contains('.');
        if (!is_option || belongs_to_one_host(variable) || contains(from.apart, option) ||
            !is_wanted_by_site(variable, option, from) || !done.insert(option).second) {
            continue;
        }
        const bool is_same =
            own != from.in_files.end()
                ? model::shown_value(own->second) == model::shown_value(value)
                : usual != from.defaults.end() &&
                      model::shown_value(usual->second) == model::shown_value(value);
        if (!is_same && has_its_file(option, value, from)) {
            // "loose": no value may keep the server from starting.
            settings.lines.push_back(
                option_line(cat("loose_", variable == "time_zone" ? option : variable), value));
        } else if (!is_same) {
            settings.without_file.push_back(option);
        }
    }
    return settings;
}

} // namespace mmm::config_tool
