// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/writers_settings.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/login_keeper.h"
#include "lib/node/read_options.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/setup/inherited_settings.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/settings_files.h"
#include "lib/tools/setup/site_settings.h"

namespace mmm::transfer {

namespace {

using namespace config_tool;

struct WritersConfiguration {
    model::ServerOptions variables;
    std::optional<model::ServerOptions> origins; ///< unknown before MySQL 8.0
    std::vector<std::string> plugins;            ///< libraries
    std::vector<std::string> installed;          ///< those that come with the data
};

Result<std::vector<std::string>>
first_column(db::Connection& connection, std::string_view statement)
{
    std::vector<std::string> values;
    RETURN_IF_ERROR(connection.for_each_row(std::string(statement), [&](const db::Rows::Row& row) {
        values.push_back(row.front().value_or(""));
        return Result<>();
    }));
    return values;
}

Result<WritersConfiguration>
read_configuration_of(const std::string& writer, const mysql::Settings& database, Deadline deadline)
{
    auto connection = mysql::log_in(database, writer, deadline);
    RETURN_IF_ERROR(connection);
    const auto variables = mysql::read_global_variables(*connection);
    RETURN_IF_ERROR(variables);
    const auto plugins = first_column(*connection, site_plugins_statement);
    RETURN_IF_ERROR(plugins);
    WritersConfiguration found{
        *variables,
        std::nullopt,
        *plugins,
        first_column(*connection, "SELECT dl FROM mysql.plugin").value_or({})};
    const auto series =
        model::series_of_version(connection->server_version()).value_or(model::ServerSeries{});
    const auto statement = model::origins_statement(series);
    // The answer is empty without the performance schema.
    if (const auto rows =
            statement.empty() ? db::Rows() : connection->query(statement).value_or({});
        !rows.empty()) {
        auto& origins = found.origins.emplace();
        for (std::size_t row = 0; row < rows.size(); ++row) {
            origins[rows.text(row, "name")] = rows.text(row, "origin");
        }
    }
    return found;
}

/// The writer's plugins whose library this host has, and the help of its program with them.
struct OwnProgram {
    std::vector<std::string> plugins;
    std::string help;
};

Result<OwnProgram> ask_own_program(
    const std::string& binary,
    const model::ServerOptions& in_files,
    const WritersConfiguration& writer)
{
    RealHost host;
    const auto ask = [&](std::vector<std::string> options) {
        options.insert(options.end(), {"--verbose", "--help"});
        return host.run(model::command_without_files(binary, options), {});
    };
    const auto plain = ask({});
    RETURN_IF_ERROR(plain);
    auto defaults = model::values_in_help(*plain);
    if (defaults.empty()) {
        return Error{Errc::tool_failed, cat(binary, " --verbose --help names no defaults")};
    }
    const auto directory =
        in_files.contains("plugin_dir") ? in_files.at("plugin_dir") : defaults["plugin_dir"];
    OwnProgram program{{}, *plain};
    std::vector<std::string> options{
        cat("--plugin-dir=", directory), "--loose-plugin-maturity=unknown"};
    for (const auto& library : writer.plugins) {
        if (host.exists(cat(directory, "/", library))) {
            program.plugins.push_back(library);
            options.push_back(cat("--plugin-load-add=", library));
        } else {
            log::warning(formatted(
                "the writer uses the plugin {}, which is not installed on this host", library));
        }
    }
    program.help = program.plugins.empty() ? *plain : ask(options).value_or(*plain);
    return program;
}

/// The plugins, and the options that "mmm_config apply" has brought from the writer's option files.
std::vector<std::string> lines_without_variable(
    const WritersConfiguration& writer, const OwnProgram& program, model::ServerOptions in_files)
{
    auto lines =
        split(RealHost().read(model::stored_path("settings-of-writer")).value_or(""), "\n");
    auto loaded =
        cat(in_files["plugin_load"],
            ",",
            in_files["plugin_load_add"],
            ",",
            in_files["early_plugin_load"]);
    for (const auto& line : lines) {
        loaded += line.contains("early_plugin_load") ? line : "";
    }
    for (const auto& library : program.plugins) {
        if (!contains(writer.installed, library) &&
            !loaded.contains(library.substr(0, library.rfind('.')))) {
            lines.push_back(option_line("plugin_load_add", library));
        }
    }
    return lines;
}

Result<std::vector<std::string>> lines_to_inherit(
    WritersConfiguration writer, const mysql::Settings& database, const std::string& own_file)
{
    RealHost host;
    const auto options = mysql::read_server_options(
        database.binary, database.config, database.additional_parameters);
    RETURN_IF_ERROR(options);
    model::ServerOptions in_files;
    for (const auto& [name, value] : model::by_name(*options)) {
        in_files[model::option_of_variable(name)] = value;
    }
    const auto program = ask_own_program(database.binary, in_files, writer);
    RETURN_IF_ERROR(program);
    for (const auto& [name, size] :
         caches_that_fit(writer.variables, memory_in(host.read("/proc/meminfo").value_or("")))) {
        log::warning(formatted(
            "{}: {} -> {}, because this host has less memory than the writer",
            name,
            writer.variables[name],
            size));
        writer.variables[name] = size;
    }
    model::RunningSettings changed{writer.variables};
    for (const auto& [name, value] : writer.variables) {
        changed.origins[name] = "statement";
    }
    changed = model::without_defaults(std::move(changed), program->help);
    auto apart = split(host.read(model::stored_path("settings-apart")).value_or(""));
    auto lines = lines_like_writer(changed, in_files, apart);
    apart.append_range(model::options_named_in(join(lines, "\n")));

    lines.append_range(lines_without_variable(writer, *program, in_files));
    auto defaults = model::values_in_help(program->help);
    defaults["plugin_maturity"] = "gamma"; // the help was asked with another
    const auto tuning = tuning_of_writer(
        {.variables = writer.variables,
         .origins = writer.origins.value_or(changed.origins),
         .defaults = std::move(defaults),
         .in_files = in_files,
         .ours = model::options_named_in(with_site_settings(own_file, {})),
         .apart = std::move(apart),
         .exists = [&](const std::string& path) { return host.exists(path); }});
    for (const auto& option : tuning.without_file) {
        log::warning(formatted(
            "the writer's {} is not taken over, because this host lacks that file or directory",
            option));
    }
    lines.append_range(tuning.lines);
    return lines;
}

} // namespace

Result<> take_writers_settings(const Order& order)
{
    const auto deadline = Deadline::after(std::chrono::seconds(60));
    const auto& database = order.database;
    const auto joins = cluster::PacemakerTools().read_permanent_attribute(
        model::attribute_name("mmm-joining"), order.to, deadline);
    RETURN_IF_ERROR(joins);
    RealHost host;
    const auto installation = joins->empty() ? Error{} : find_installation(host);
    const auto path = installation ? find_settings_path(host, *installation) : installation.error();
    const auto text = path ? read_settings(host, *path) : "";
    if (text.empty()) {
        return {};
    }
    const auto cluster = copies::read_this_host(database.resource, deadline);
    RETURN_IF_ERROR(cluster);
    const auto writer = cluster->roles.writer().empty() ? order.from : cluster->roles.writer();
    const auto theirs = read_configuration_of(writer, database, deadline);
    if (!theirs) {
        return Error(theirs.error()).during(cat("could not read the settings of ", writer));
    }
    const auto lines = lines_to_inherit(*theirs, database, text);
    RETURN_IF_ERROR(lines);
    auto site = site_settings_in(text);
    const auto before = site.kept;
    site.keep(*lines);
    if (site.kept == before) {
        return {};
    }
    log::notice(cat("this host takes over settings of ", writer, "; see ", *path));
    return write_settings(host, *path, with_site_settings(text, site), database.user);
}

} // namespace mmm::transfer
