// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/packed_clone.h"

#include "lib/base/cat.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/finish_copy.h"
#include "lib/tools/copies/mysql_clone.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/table_inventory.h"

#include <filesystem>

namespace mmm::copies {

namespace {

constexpr std::chrono::seconds lock_answer_limit{120};

/// CLONE LOCAL writes nothing into the server's own data directory, and where that is the root of a
/// file system nothing else is on the same disk; AppArmor lets the server write nowhere else
/// either. A second server there may fetch the data, and can do so at a limited rate.
Result<> clone_beside(
    const LocalServer& server,
    const std::string& directory,
    std::uint64_t limit_rate,
    const Stopped& stopped)
{
    const auto places = places_of(server);
    RETURN_IF_ERROR(places);
    if ((!places->inside && limit_rate == 0) || server.address.empty()) {
        auto cloned = clone_locally(server, directory, stopped);
        if (cloned || cloned.error().code != Errc::query_failed || server.address.empty()) {
            return cloned;
        }
    }
    const CloneDonor itself{
        "its own server", server.address, server.port, server.account, limit_rate};
    return fetch_clone(server, itself, directory, {}, stopped);
}

/// Without a commit between the two, the files of the other engines are of the clone's position.
Result<> clone_with_others(
    const LocalServer& server,
    const std::string& directory,
    const std::string& others,
    const Stopped& stopped)
{
    auto lock = server.connect(Deadline::after(lock_answer_limit));
    auto locked = !lock ? lock.error()
                        : run_statements(
                              *lock,
                              {"SET SESSION lock_wait_timeout=60, SESSION wait_timeout=31536000",
                               "FLUSH TABLES WITH READ LOCK"});
    if (!locked) {
        return std::move(locked).error().during(
            "blocking commits for the copy (FLUSH TABLES WITH READ LOCK)");
    }
    const auto inventory = read_inventory(server.datadir);
    RETURN_IF_ERROR(inventory);
    const auto copy_file = [&](const std::string& file) {
        const auto made = make_directories_in(others, std::filesystem::path(file).parent_path());
        return made ? copy_tree(cat(server.datadir, "/", file), cat(others, "/", file)) : made;
    };
    return run_steps(
        {[&] { return make_directory_of(server.user, others); },
         [&] { return for_each_step(inventory->not_innodb(), copy_file); },
         [&] { return clone_beside(server, directory, 0, stopped); },
         [&] {
             auto held = lock->execute("UNLOCK TABLES");
             return held ? held
                         : Error{
                               Errc::tool_failed,
                               "the session that blocked commits during the copy was ended"};
         }});
}

/// The first server that starts on a clone makes those tables empty, so their files come after
/// that.
Result<> fill_others(
    const LocalServer& server,
    const std::string& others,
    const std::string& directory,
    const Stopped& stopped)
{
    auto first = ScratchServer::start(server, directory, stopped);
    RETURN_IF_ERROR(first);
    RETURN_IF_ERROR(first->end());
    const auto inventory = read_inventory(others);
    RETURN_IF_ERROR(inventory);
    return for_each_step(inventory->all(), [&](const std::string& file) {
        return rename_file(cat(others, "/", file), cat(directory, "/", file));
    });
}

} // namespace

Result<model::CopyPosition> make_whole_clone(
    const LocalServer& server,
    const std::string& directory,
    std::uint64_t limit_rate,
    const Stopped& stopped)
{
    const auto inventory = read_inventory(server.datadir);
    RETURN_IF_ERROR(inventory);
    const bool has_others = !inventory->not_innodb().empty();
    const auto others = cat(directory, "-others");
    Result<model::CopyPosition> position;
    auto done = run_steps(
        {[&] { return remove_tree(others); },
         [&] {
             return has_others ? clone_with_others(server, directory, others, stopped)
                               : clone_beside(server, directory, limit_rate, stopped);
         },
         [&] { return has_others ? fill_others(server, others, directory, stopped) : Result<>(); },
         [&] {
             position = finish_copy(server, model::CopyWay::mysql_clone, directory, {}, stopped);
             return position ? Result<>() : position.error();
         },
         [&] { return has_others ? Result<>() : check_clone_is_whole(directory); }});
    const auto removed = remove_tree(others);
    done = done ? removed : done;
    RETURN_IF_ERROR(done);
    return position;
}

Result<> check_clone_is_whole(const std::string& directory)
{
    const auto inventory = read_inventory(directory);
    if (!inventory || inventory->not_innodb().empty()) {
        RETURN_IF_ERROR(inventory);
        return {};
    }
    return Error{
        Errc::tool_failed,
        cat("the copy is incomplete, because MySQL's CLONE left these non-InnoDB tables empty: ",
            model::tables_text(inventory->not_innodb()))};
}

} // namespace mmm::copies
