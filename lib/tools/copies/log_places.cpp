// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/log_places.h"

#include "lib/base/cat.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/steps.h"

#include <algorithm>
#include <filesystem>

namespace mmm::copies {

namespace {

namespace fs = std::filesystem;

std::string directory_of(const std::string& log)
{
    return fs::path(log).parent_path().string();
}

std::string name_of(const std::string& log)
{
    return fs::path(log).filename().string();
}

/// Where the old files of this log are kept.
std::string aside(const std::string& log)
{
    return cat(directory_of(log), "/.mmm-old-", name_of(log));
}

/// "mysql-bin.000001", "mysql-bin.index", "mysql-bin.state"
auto files_of(const std::string& log)
{
    return [prefix = cat(name_of(log), ".")](std::string_view name) {
        return name.starts_with(prefix);
    };
}

/// To another file system as a rule, for the same owner.
Result<> move_state(const std::string& from, const std::string& to)
{
    RETURN_IF_ERROR(remove_tree(to));
    RETURN_IF_ERROR(copy_tree(from, to));
    RETURN_IF_ERROR(sync_file(to));
    return remove_tree(from);
}

Result<> move_aside(const std::string& log)
{
    if (!is_there(directory_of(log))) {
        return {};
    }
    RETURN_IF_ERROR(make_directory(aside(log)));
    return move_entries(directory_of(log), aside(log), files_of(log));
}

} // namespace

Result<> set_logs_aside(const LogBases& logs)
{
    return for_each_step(logs, move_aside);
}

Result<> place_log_states(const LogBases& logs, const std::string& data)
{
    return for_each_step(logs, [&](const std::string& log) {
        const auto state = cat(data, "/", name_of(log), ".state");
        return is_there(state) ? move_state(state, cat(log, ".state")) : Result<>();
    });
}

Result<> remove_old_logs(const LogBases& logs)
{
    return for_each_step(logs, [](const std::string& log) { return remove_tree(aside(log)); });
}

std::vector<std::string> places_of_old_logs(const LogBases& logs)
{
    auto places = logs;
    std::ranges::transform(logs, places.begin(), aside);
    return places;
}

} // namespace mmm::copies
