// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/config/data_homes.h"

#include "lib/base/text.h"
#include "lib/model/server/data_directory.h"

#include <algorithm>
#include <filesystem>

namespace mmm::config {

std::vector<DataHome> data_homes(const model::ServerOptions& options, std::string_view datadir)
{
    namespace fs = std::filesystem;
    const auto value = [&](std::string_view name, std::string_view otherwise = {}) {
        const auto found = options.find(name);
        return std::string(found == options.end() ? otherwise : found->second);
    };
    std::vector<DataHome> homes;
    const auto add = [&](const fs::path& place, const std::vector<std::string>& patterns) {
        const auto whole = (fs::path(datadir) / place / "").lexically_normal().parent_path();
        auto directory = model::within_datadir(whole.string(), datadir);
        auto home = std::ranges::find(homes, directory, &DataHome::directory);
        if (home != homes.end()) {
            home->patterns.append_range(patterns);
        } else if (!directory.empty()) {
            homes.push_back({std::move(directory), patterns});
        }
    };
    const fs::path of_data = value("innodb_data_home_dir");
    for (const auto& entry : split(value("innodb_data_file_path", "ibdata1"), ";")) {
        const auto file = of_data / entry.substr(0, entry.find(':'));
        add(file.parent_path(), {file.filename()});
    }
    add(of_data, {"ib_buffer_pool"});
    // MySQL takes any other value for the name of a folder, with a "#" in front.
    const auto of_double_writes = value("innodb_doublewrite_dir");
    add(of_double_writes.starts_with('/') ? fs::path(of_double_writes) : of_data, {"#ib_*.dblwr"});
    add(value("innodb_log_group_home_dir"), {"ib_logfile[0-9]*", "#innodb_redo"});
    add(value("innodb_undo_directory"),
        {"undo[0-9][0-9][0-9]", "undo_[0-9][0-9][0-9]", "undo_*_trunc.log", "*.ibu"});
    add(value("aria_log_dir_path"), {"aria_log.*", "aria_log_control"});
    return homes;
}

} // namespace mmm::config
