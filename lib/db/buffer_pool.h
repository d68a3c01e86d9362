// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// InnoDB's buffer pool of one server: its counts, the list of its pages, and the settings that make
// it read or write faster for a while.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/cached_pages.h"

#include <chrono>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::db {

/// True while any session holds model::warming_lock.
Result<bool> is_warming_ordered(Connection& connection);

/// Has a connection of its own. Each method's errors are those of a query.
class BufferPool {
public:
    /// `limit` is for the login, and for each statement.
    static Result<BufferPool>
    open(const Endpoint& endpoint, const Account& account, std::chrono::milliseconds limit);

    Result<model::PoolCounts> count();

    /// Without InnoDB's own: the system tablespace, undo logs and temporary tables.
    Result<model::Tablespaces> read_tablespaces();

    /// Takes model::warming_lock, until this object ends or is not used for a minute.
    /// Errors: also conflict, if another session has the lock.
    Result<> order_warming();

    Result<bool> is_warming_ordered() { return db::is_warming_ordered(connection_); }

    /// The path of the file ib_buffer_pool, on the server's host.
    Result<std::string> read_list_path();

    /// Has the server write the most recently used `percent` of its pages into that file, and
    /// waits for the end while warming is ordered. Errors: also the server's own words.
    Result<> dump_list(int percent);

    /// The same for reading the pages that the file names. Without the order the load is aborted.
    Result<> load_list();

    /// Makes the server write its changed pages from now on.
    Result<> hurry_writing();

    /// Restores the settings that the last three methods have changed, also after their failure.
    /// The error names the statements that are left to the operator.
    Result<> put_back();

private:
    using Opener = std::function<Result<Connection>()>;

    BufferPool(Opener opener, Connection connection)
        : opener_(std::move(opener))
        , connection_(std::move(connection))
    {
    }

    /// `what` is STATUS or VARIABLES. Empty for a name that the server lacks.
    Result<std::string> show(std::string_view what, std::string_view name);
    Result<> change(std::string_view variable, std::string_view number);
    Result<> raise_io_capacity();
    /// `task` is "dump" or "load".
    Result<> run(std::string_view task);
    Result<std::string>
    wait_for_status(std::string_view task, const std::function<bool(const std::string&)>& is_final);

    Opener opener_;
    Connection connection_;
    std::vector<std::string> undo_; ///< statements, to be run from the last to the first
};

} // namespace mmm::db
