// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/data_directory.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::model {

std::string within_datadir(std::string_view path, std::string_view datadir)
{
    while (datadir.ends_with('/')) {
        datadir.remove_suffix(1);
    }
    if (path.starts_with(datadir) && path.substr(datadir.size()).starts_with('/')) {
        path.remove_prefix(datadir.size());
        path.remove_prefix(std::min(path.find_first_not_of('/'), path.size()));
    } else if (path == datadir) {
        path = {};
    }
    while (path.starts_with("./")) {
        path.remove_prefix(2);
    }
    return std::string(path);
}

std::vector<std::string> data_outside(const ServerOptions& options, std::string_view datadir)
{
    std::vector<std::string> found;
    for (const auto& [name, value] : options) {
        if (std::ranges::contains(data_options, name) &&
            within_datadir(value, datadir).starts_with('/')) {
            found.push_back(cat(name, "=", value));
        }
    }
    return found;
}

std::string without_directories(std::string_view data_file_path)
{
    auto entries = split(data_file_path, ";");
    for (auto& entry : entries) {
        entry.erase(0, entry.rfind('/') + 1);
    }
    return join(entries, ";");
}

std::string why_no_copy(const std::vector<std::string>& outside, std::string_view datadir)
{
    return cat(
        "the server keeps parts of its data outside of ",
        datadir,
        " (",
        join(outside, ", "),
        "): mmm-ha can replace these only inside the data directory; first move those parts "
        "into it, and change my.cnf to match");
}

} // namespace mmm::model
