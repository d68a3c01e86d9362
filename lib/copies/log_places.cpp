// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/copies/log_places.h"

#include "lib/base/cat.h"
#include "lib/copies/file_moves.h"
#include "lib/copies/steps.h"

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

std::string returning(const std::string& log)
{
    return cat(aside(log), ".returning");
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
    return run_steps(
        {[&] { return remove_tree(to); },
         [&] { return copy_tree(from, to); },
         [&] { return sync_file(to); },
         [&] { return remove_tree(from); }});
}

Result<> move_aside(const std::string& log)
{
    if (!is_there(directory_of(log))) {
        return {};
    }
    auto made = make_directory(aside(log));
    return made ? move_entries(directory_of(log), aside(log), files_of(log)) : made;
}

Result<> bring_back(const std::string& log)
{
    if (is_there(aside(log))) {
        const auto discarded = cat(aside(log), ".discarded");
        auto cleared = run_steps(
            {[&] { return make_directory(discarded); },
             [&] { return move_entries(directory_of(log), discarded, files_of(log)); },
             [&] { return remove_tree(discarded); },
             [&] { return rename_file(aside(log), returning(log)); }});
        if (!cleared) {
            return cleared;
        }
    }
    if (!is_there(returning(log))) {
        return {};
    }
    auto moved = move_entries(returning(log), directory_of(log), files_of(log));
    return moved ? remove_tree(returning(log)) : moved;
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

Result<> bring_logs_back(const LogBases& logs)
{
    return for_each_step(logs, bring_back);
}

Result<> remove_old_logs(const LogBases& logs)
{
    return for_each_step(logs, [](const std::string& log) { return remove_tree(aside(log)); });
}

} // namespace mmm::copies
