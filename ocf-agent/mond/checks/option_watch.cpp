// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/option_watch.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/guarded_path.h"
#include "lib/base/process_facts.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/server/waiting_settings.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/login_keeper.h"
#include "lib/node/read_options.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>

namespace mmm::mond {

namespace {

constexpr std::chrono::seconds option_reading_limit{5};
constexpr std::string_view started_option_prefix = "option.";
constexpr std::string_view started_variable_prefix = "variable.";

/// None when the server does not tell: every changed setting waits then.
model::ServerOptions variables_of_server(const mysql::Settings& settings)
{
    auto connection = mysql::log_in(settings, "", Deadline::after(option_reading_limit));
    auto variables =
        (connection ? mysql::read_global_variables(*connection) : connection.error()).value_or({});
    // These options have other names than their variables.
    for (const auto& [option, variable] :
         {std::pair{"transaction_isolation", "tx_isolation"},
          {"transaction_read_only", "tx_read_only"},
          {"default_time_zone", "time_zone"}}) {
        if (variables.contains(variable)) {
            variables.try_emplace(option, variables.at(variable));
        }
    }
    return variables;
}

/// Notes the options in `memory` when they are those that the server has started with.
model::WaitingSettings compare_options(
    const mysql::Settings& settings,
    const Result<model::OptionList>& options,
    bool are_older,
    StateValues& memory)
{
    if (!options) {
        return {.is_unreadable = true};
    }
    model::SettingsSeen seen{{}, model::by_name(*options), {}};
    for (const auto& [name, digest] : memory) {
        if (name.starts_with(started_option_prefix)) {
            seen.digests_at_start[name.substr(started_option_prefix.size())] = digest;
        } else if (name.starts_with(started_variable_prefix)) {
            seen.variable_digests_at_start[name.substr(started_variable_prefix.size())] = digest;
        }
    }
    if (!seen.digests_at_start.empty()) {
        seen.variables = variables_of_server(settings);
        return model::find_waiting_settings(seen);
    }
    if (are_older) {
        for (const auto& [name, digest] : model::digests_of(seen.in_files)) {
            memory[cat(started_option_prefix, name)] = digest;
        }
        for (const auto& [name, digest] : model::digests_of(variables_of_server(settings))) {
            if (seen.in_files.contains(name)) {
                memory[cat(started_variable_prefix, name)] = digest;
            }
        }
    }
    return {.is_unknown = !are_older};
}

} // namespace

std::int64_t last_change_of(const std::string& path)
{
    struct stat status{};

    return ::stat(path.c_str(), &status) != 0
               ? 0
               : std::int64_t{status.st_ctim.tv_sec} * 1000 + status.st_ctim.tv_nsec / 1000000;
}

std::int64_t last_change_of_options(const std::string& config)
{
    constexpr std::size_t most_files = 200; // they may include each other
    std::vector<std::string> files{config};
    std::int64_t last = 0;
    for (std::size_t i = 0; i < std::min(files.size(), most_files); ++i) {
        last = std::max(last, last_change_of(files[i]));
        const auto included = model::includes_in(read_guarded(files[i]));
        files.append_range(included.files);
        for (const auto& directory : included.directories) {
            last = std::max(last, last_change_of(directory));
            std::error_code failed;
            for (std::filesystem::directory_iterator each(directory, failed), end;
                 !failed && each != end;
                 each.increment(failed)) {
                if (each->path().extension() == ".cnf") {
                    files.push_back(each->path());
                }
            }
        }
    }
    return last;
}

Result<model::Checked> check_option_files(const mysql::Settings& settings, const ocf::Call& call)
{
    const auto pid = mysql::find_server(settings);
    const auto started_ms = pid ? stat_of_process(*pid).started_ms.value_or(0) : 0;
    if (!call.environment.promotable || started_ms == 0) {
        return model::Checked();
    }
    const auto path = model::stored_path("mysql-R.options", settings.resource);
    auto memory = read_state_file(path);
    if (const auto server = cat(*pid, "-", started_ms); memory["server"] != server) {
        memory = {{"server", server}, {"told", memory["told"]}};
    }
    const auto changed_ms = last_change_of_options(settings.config);
    if (memory["files"] == cat(changed_ms) && memory["told"].empty()) {
        return model::Checked();
    }
    const auto options = mysql::read_server_options(settings.binary, settings.config);
    if (!options && options.error().code != Errc::tool_failed) {
        return options.error();
    }
    if (last_change_of_options(settings.config) != changed_ms) {
        return model::Checked(); // the next run tries again
    }
    const bool are_older = changed_ms <= wall_clock_ms() - uptime_ms() + started_ms;
    const auto waiting = to_text(compare_options(settings, options, are_older, memory));
    const auto& node = call.environment.node;
    const auto name = model::attribute_name("settings", settings.resource);
    const cluster::PacemakerTools tools;
    // The same value again disturbs nothing, and comes back after a restart of Pacemaker.
    if (!waiting.empty()) {
        RETURN_IF_ERROR(tools.set_node_attribute(name, waiting, call.deadline, node));
    } else if (!memory["told"].empty()) {
        RETURN_IF_ERROR(tools.delete_node_attribute(name, call.deadline, node));
    }
    memory["files"] = cat(changed_ms);
    memory["told"] = waiting;
    RETURN_IF_ERROR(write_state_file(path, memory));
    return model::Checked();
}

} // namespace mmm::mond
