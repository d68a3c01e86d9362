// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/mmm_tools_file.h"

#include "lib/base/cat.h"
#include "lib/base/private_memory.h"
#include "lib/base/whole_file.h"
#include "lib/tools/adapters/mmm_config_file.h"
#include "lib/tools/model/mmm_files/mmm_config.h"

#include <sys/stat.h>

namespace mmm::copies {

namespace {

constexpr int deepest_include = 8;

std::string find_file(std::string_view name)
{
    std::string file = name.ends_with(".conf") ? std::string(name) : cat(name, ".conf");
    if (file.starts_with('/')) {
        return file;
    }
    for (const auto& directory : config::mmm_config_directories()) {
        auto path = cat(directory, "/", file);

        struct stat status{};

        if (::stat(path.c_str(), &status) == 0) {
            return path;
        }
    }
    return {};
}

void read_into(
    std::string_view name,
    int depth,
    config::MmmFileContents& contents,
    std::vector<std::string>& warnings)
{
    const auto path = find_file(name);

    struct stat status{};

    if (path.empty() || depth > deepest_include || ::stat(path.c_str(), &status) != 0 ||
        !S_ISREG(status.st_mode)) {
        return;
    }
    if ((status.st_mode & (S_IROTH | S_IWOTH)) != 0) {
        warnings.push_back(
            cat(path, " has passwords, and everybody may read it: chmod 640 ", path));
    }
    leave_no_core();
    config::parse_mmm_config(
        read_whole_file(path),
        path,
        [&](std::string_view included, const std::string&, int, config::MmmFileContents& into) {
            read_into(included, depth + 1, into, warnings);
        },
        contents);
}

} // namespace

MmmToolsFile read_mmm_tools_file(const std::string& name, std::string_view host)
{
    MmmToolsFile file;
    config::MmmFileContents contents;
    read_into(name.empty() ? "mmm_tools.conf" : name, 0, contents, file.warnings);
    const auto config = model::mmm_config_of(contents.assignments);
    if (const auto* values = config.host(host)) {
        file.backup_directory = values->text("backup_dir");
        file.restore_directory = values->text("restore_dir");
    }
    return file;
}

} // namespace mmm::copies
