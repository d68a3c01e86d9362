// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/mmm_files.h"

#include "lib/base/cat.h"
#include "lib/tools/adapters/mmm_config_file.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

namespace mmm::config_tool {

namespace {

using model::MmmPrograms;

constexpr const char* own_directory = "/etc/mmm-ha";
constexpr MmmPrograms monitor_side = model::mmm_monitor | model::mmm_control;

/// A file as one of MMM's programs names it.
struct ProgramFile {
    std::string name;
    MmmPrograms programs = 0;
};

std::vector<std::string> search_path(const std::string& directory)
{
    return directory.empty() ? config::mmm_config_directories()
                             : std::vector<std::string>{directory};
}

/// What one program reads.
LoadedFiles load(const ProgramFile& file, const std::vector<std::string>& directories)
{
    auto contents = config::read_mmm_config(file.name, directories);
    LoadedFiles loaded{
        .config = model::mmm_config_of(contents.assignments),
        .errors = std::move(contents.errors),
        .warnings = std::move(contents.warnings),
        .files = std::move(contents.files),
        .text = std::move(contents.text)};
    // What a file lacks that is wrong or not there needs not be told.
    if (loaded.errors.empty()) {
        const auto found = model::mmm_refusals(
            contents.assignments, loaded.config, file.programs, loaded.files.front());
        add_new(loaded.errors, found.errors);
        add_new(loaded.warnings, found.warnings);
    }
    return loaded;
}

/// Whose files have to be right.
enum class Judge {
    every_program,
    one, ///< enough to know the cluster: MMM's monitor never read what its agents refuse
};

/// Not what is meant as an address: a name service would ask others for "10.0.0.999".
std::optional<std::string> look_up(const std::string& word, const NameService& names)
{
    constexpr std::string_view letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    constexpr std::string_view others = "0123456789.-_";
    const bool is_name = word.find_first_of(letters) != std::string::npos &&
                         word.find_first_not_of(cat(letters, others)) == std::string::npos;
    return is_name && names ? names(word) : std::nullopt;
}

LoadedFiles load_all(
    const std::vector<ProgramFile>& files,
    const std::vector<std::string>& directories,
    const NameService& names,
    Judge judge)
{
    LoadedFiles loaded;
    std::vector<model::MmmProgramConfig> programs;
    bool known = false;
    for (const auto& file : files) {
        const auto one = load(file, directories);
        const bool counts = one.errors.empty() || !known;
        add_new(counts ? loaded.errors : loaded.warnings, one.errors);
        add_new(loaded.warnings, one.warnings);
        add_new(loaded.files, one.files);
        loaded.text += one.text;
        if (counts) {
            programs.push_back({file.name, one.config});
        } else {
            add_new(
                loaded.warnings,
                {cat(
                    file.name,
                    " is ignored: it has errors for which MMM's agent would refuse it")});
        }
        known = known || (judge == Judge::one && one.errors.empty());
    }
    std::vector<std::string> faults;
    loaded.config = model::merge_mmm_configs(programs, faults);
    model::resolve_names(
        loaded.config, [&names](const std::string& word) { return look_up(word, names); });
    add_new(loaded.errors, faults);
    add_new(loaded.errors, model::mmm_faults(loaded.config));
    return loaded;
}

/// Those of the files that are there. Without any the first one, to be told that it is missing.
std::vector<ProgramFile>
present(const std::vector<ProgramFile>& candidates, const std::vector<std::string>& directories)
{
    std::vector<ProgramFile> found;
    for (const auto& file : candidates) {
        if (config::mmm_config_exists(file.name, directories)) {
            found.push_back(file);
        }
    }
    if (!found.empty()) {
        return found;
    }
    const ProgramFile common{"mmm_common.conf", 0};
    return {config::mmm_config_exists(common.name, directories) ? common : candidates.front()};
}

std::string file_name(std::string_view program, const std::string& cluster)
{
    return cat(program, cluster.empty() ? "" : "_", cluster, ".conf");
}

/// Who needs something of a file of that name. MMM's tools did; those of today do not.
MmmPrograms readers_of(const std::string& name)
{
    if (name.starts_with("mmm_mon")) {
        return monitor_side;
    }
    if (name.starts_with("mmm_agent")) {
        return model::mmm_agent;
    }
    return model::is_description(name) ? model::mmm_description : MmmPrograms{0};
}

std::vector<ProgramFile> files_of(const std::string& cluster)
{
    return {
        {file_name("mmm_mon", cluster), monitor_side},
        {file_name("mmm_agent", cluster), model::mmm_agent}};
}

std::vector<LoadedFiles> check_directory(const std::string& directory, const NameService& names)
{
    const auto directories = search_path(directory);
    std::vector<LoadedFiles> all;
    if (config::mmm_config_exists(
            "cluster.conf", {directory.empty() ? own_directory : directory})) {
        all.push_back(load_cluster_files({.directory = directory}, names));
    }
    for (const auto& cluster : config::mmm_cluster_names(directories)) {
        all.push_back(load_all(
            present(files_of(cluster), directories), directories, names, Judge::every_program));
    }
    auto candidates = files_of("");
    candidates.push_back({"mmm_tools.conf", readers_of("mmm_tools.conf")});
    const bool any = std::ranges::any_of(candidates, [&](const auto& file) {
        return config::mmm_config_exists(file.name, directories);
    });
    if (any || all.empty()) {
        all.push_back(
            load_all(present(candidates, directories), directories, names, Judge::every_program));
    }
    return all;
}

LoadedFiles check_file(const std::filesystem::path& file, const NameService& names)
{
    const auto directory = file.has_parent_path() ? file.parent_path().string() : std::string(".");
    const auto name = file.filename().string();
    return load_all({{name, readers_of(name)}}, {directory}, names, Judge::every_program);
}

/// Never the cluster that has no name.
Error no_files_of(const std::string& cluster, const std::vector<std::string>& directories)
{
    const auto known = config::mmm_cluster_names(directories);
    return Error{
        Errc::bad_parameter,
        cat("No readable config file ",
            file_name("mmm_mon", cluster),
            " or ",
            file_name("mmm_agent", cluster),
            " in ",
            join(directories, ", "),
            known.empty() ? "" : cat("; there are files for the clusters ", join(known, ", ")))};
}

} // namespace

void add_new(std::vector<std::string>& list, const std::vector<std::string>& more)
{
    for (const auto& line : more) {
        if (!std::ranges::contains(list, line)) {
            list.push_back(line);
        }
    }
}

LoadedFiles load_cluster_files(const MmmFiles& files, const NameService& names)
{
    const ProgramFile description{"cluster.conf", model::mmm_description};
    const auto own_place = search_path(files.directory.empty() ? own_directory : files.directory);
    if (files.cluster.empty() && config::mmm_config_exists(description.name, own_place)) {
        return load_all({description}, own_place, names, Judge::one);
    }
    const auto directories = search_path(files.directory);
    const auto candidates = files_of(files.cluster);
    const bool any = std::ranges::any_of(candidates, [&](const auto& file) {
        return config::mmm_config_exists(file.name, directories);
    });
    if (!any && !files.cluster.empty()) {
        LoadedFiles nothing;
        nothing.errors = {no_files_of(files.cluster, directories).message};
        return nothing;
    }
    return load_all(present(candidates, directories), directories, names, Judge::one);
}

LoadedFiles load_monitors_files(const MmmFiles& files, const NameService& names)
{
    const auto directories = search_path(files.directory);
    for (const auto& name :
         {file_name("mmm_mon", files.cluster), file_name("mmm_common", files.cluster)}) {
        if (config::mmm_config_exists(name, directories)) {
            return load_all({{name, readers_of(name)}}, directories, names, Judge::one);
        }
    }
    return {};
}

std::vector<LoadedFiles>
check_files(const std::vector<std::string>& paths, const NameService& names)
{
    if (paths.empty()) {
        return check_directory("", names);
    }
    std::vector<LoadedFiles> all;
    for (const std::filesystem::path path : paths) {
        std::error_code ignored;
        if (std::filesystem::is_directory(path, ignored)) {
            std::ranges::move(check_directory(path, names), std::back_inserter(all));
        } else if (!config::is_mmm_log_file(path.filename().string())) {
            all.push_back(check_file(path, names));
        }
    }
    return all;
}

} // namespace mmm::config_tool
