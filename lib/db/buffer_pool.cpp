// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/buffer_pool.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/model/server/server_version.h"

#include <filesystem>

namespace mmm::db {

namespace {

constexpr std::chrono::milliseconds pool_status_interval{200};
constexpr std::chrono::seconds pool_task_begin_limit{10};

/// The servers tell the state of a dump or load in words only.
bool is_pool_task_running(std::string_view status)
{
    return status.starts_with("Dumping buffer pool") || status.starts_with("Loading buffer pool") ||
           status.starts_with("Loaded ");
}

/// "90.000000" is "90".
std::string without_empty_fraction(std::string number)
{
    if (const auto point = number.find('.');
        point != std::string::npos && number.find_last_not_of('0') == point) {
        number.resize(point);
    }
    return number;
}

} // namespace

Result<bool> is_warming_ordered(Connection& connection)
{
    const auto rows =
        connection.query(cat("SELECT IS_USED_LOCK('", model::warming_lock, "') IS NOT NULL"));
    RETURN_IF_ERROR(rows);
    return rows->first_text(0) == "1";
}

Result<BufferPool>
BufferPool::open(const Endpoint& endpoint, const Account& account, std::chrono::milliseconds limit)
{
    Opener opener = [=] { return Connection::open(endpoint, account, Deadline::after(limit)); };
    auto connection = opener();
    RETURN_IF_ERROR(connection);
    return BufferPool(std::move(opener), *std::move(connection));
}

Result<model::PoolCounts> BufferPool::count()
{
    const auto rows = connection_.query(
        "SHOW GLOBAL STATUS WHERE Variable_name IN ('Innodb_buffer_pool_pages_total', "
        "'Innodb_buffer_pool_pages_data', 'Innodb_buffer_pool_pages_dirty', 'Innodb_pages_read', "
        "'Innodb_data_written')");
    RETURN_IF_ERROR(rows);
    std::map<std::string, std::uint64_t> values;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        if (const auto value = parse_number<std::uint64_t>(rows->text(row, "Value"))) {
            values[to_lower(rows->first_text(row))] = *value;
        }
    }
    if (values.size() != 5) {
        return Error{Errc::unsupported, "the server does not count the pages of a buffer pool"};
    }
    return model::PoolCounts{
        .size = values["innodb_buffer_pool_pages_total"],
        .used = values["innodb_buffer_pool_pages_data"],
        .dirty = values["innodb_buffer_pool_pages_dirty"],
        .read = values["innodb_pages_read"],
        .written = values["innodb_data_written"] / 16384};
}

Result<model::Tablespaces> BufferPool::read_tablespaces()
{
    // MariaDB's INNODB_SYS_TABLESPACES lacks the tables that nobody has used since the start.
    const auto rows = connection_.query(
        cat("SELECT NAME AS name, SPACE AS number FROM information_schema.",
            model::version_has(connection_.server_version(), model::Capability::data_dictionary)
                ? "INNODB_TABLESPACES"
                : "INNODB_SYS_TABLES"));
    RETURN_IF_ERROR(rows);
    model::Tablespaces spaces;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        const auto& name = rows->text(row, "name");
        const auto number = parse_number<std::uint32_t>(rows->text(row, "number")).value_or(0);
        if (number != 0 && (!name.starts_with("innodb_") || name.contains('/'))) {
            spaces[name] = number;
        }
    }
    return spaces;
}

Result<> BufferPool::order_warming()
{
    // The server would notice the loss of the caller's host only after hours.
    RETURN_IF_ERROR(connection_.execute("SET SESSION wait_timeout = 60"));
    const auto rows = connection_.query(cat("SELECT GET_LOCK('", model::warming_lock, "', 0)"));
    RETURN_IF_ERROR(rows);
    if (rows->first_text(0) != "1") {
        return Error{
            Errc::conflict,
            cat("another session holds the lock '",
                model::warming_lock,
                "', probably a second mmm_control")};
    }
    return {};
}

Result<std::string> BufferPool::read_list_path()
{
    const auto rows = connection_.query(
        "SELECT @@datadir AS data, @@innodb_data_home_dir AS home, "
        "@@innodb_buffer_pool_filename AS file");
    RETURN_IF_ERROR(rows);
    const std::filesystem::path data(rows->text(0, "data"));
    return (data / rows->text(0, "home") / rows->text(0, "file")).string();
}

Result<> BufferPool::dump_list(int percent)
{
    RETURN_IF_ERROR(change("innodb_buffer_pool_dump_pct", cat(percent)));
    return run("dump");
}

Result<> BufferPool::load_list()
{
    // Loaded pages enter the old part of the pool. In a full pool they would displace each other.
    RETURN_IF_ERROR(change("innodb_old_blocks_pct", "95"));
    RETURN_IF_ERROR(raise_io_capacity());
    auto loaded = run("load");
    if (!loaded) {
        static_cast<void>(connection_.execute("SET GLOBAL innodb_buffer_pool_load_abort = ON"));
    }
    return loaded;
}

Result<> BufferPool::hurry_writing()
{
    // The server would lower the first by itself, and not raise it again.
    RETURN_IF_ERROR(change("innodb_max_dirty_pages_pct_lwm", "0"));
    RETURN_IF_ERROR(change("innodb_max_dirty_pages_pct", "0"));
    return raise_io_capacity();
}

Result<> BufferPool::put_back()
{
    const auto undo = [this]() -> Result<> {
        for (; !undo_.empty(); undo_.pop_back()) {
            RETURN_IF_ERROR(connection_.execute(undo_.back()));
        }
        return {};
    };
    auto done = undo();
    if (!done) {
        if (auto again = opener_()) {
            connection_ = *std::move(again);
            done = undo();
        }
    }
    if (done) {
        return {};
    }
    return Error{
        done.error().code,
        cat("could not restore the server's settings: ",
            done.error().message,
            ". Next, unless the server has restarted: ",
            join(std::vector(undo_.rbegin(), undo_.rend()), "; "))};
}

Result<std::string> BufferPool::show(std::string_view what, std::string_view name)
{
    const auto rows = connection_.query(cat("SHOW GLOBAL ", what, " LIKE '", name, "'"));
    RETURN_IF_ERROR(rows);
    return rows->empty() ? std::string() : rows->text(0, "Value");
}

Result<> BufferPool::change(std::string_view variable, std::string_view number)
{
    const auto shown = show("VARIABLES", variable);
    RETURN_IF_ERROR(shown);
    const auto before = without_empty_fraction(*shown);
    if (before.empty() || before == number) {
        return {};
    }
    // Noted first: the statement may take effect although its answer is lost.
    undo_.push_back(cat("SET GLOBAL ", variable, " = ", before));
    return connection_.execute(cat("SET GLOBAL ", variable, " = ", number));
}

/// Background work keeps to innodb_io_capacity, by default 3 MB a second.
Result<> BufferPool::raise_io_capacity()
{
    const auto most = show("VARIABLES", "innodb_io_capacity_max");
    RETURN_IF_ERROR(most);
    return most->empty() ? Result<>() : change("innodb_io_capacity", *most);
}

Result<> BufferPool::run(std::string_view task)
{
    const auto before =
        wait_for_status(task, [](const std::string& now) { return !is_pool_task_running(now); });
    RETURN_IF_ERROR(before);
    // Two ends differ only by their time, which is in whole seconds.
    wait_for(Deadline::after(std::chrono::seconds(1)), pool_status_interval, [then = wall_clock()] {
        return wall_clock() != then;
    });
    RETURN_IF_ERROR(connection_.execute(cat("SET GLOBAL innodb_buffer_pool_", task, "_now = ON")));
    const auto begin_by = Deadline::after(pool_task_begin_limit);
    const auto after = wait_for_status(task, [&](const std::string& now) {
        return !is_pool_task_running(now) && (now != *before || begin_by.passed());
    });
    RETURN_IF_ERROR(after);
    if (*after == *before || !after->contains(" completed at ")) {
        return Error{
            Errc::query_failed,
            cat("the server has not completed the ", task, " of its pages, and says: ", *after)};
    }
    return {};
}

Result<std::string> BufferPool::wait_for_status(
    std::string_view task, const std::function<bool(const std::string&)>& is_final)
{
    for (;; pause_for(pool_status_interval)) {
        auto status = show("STATUS", cat("Innodb_buffer_pool_", task, "_status"));
        if (!status || is_final(*status)) {
            return status;
        }
        const auto ordered = is_warming_ordered();
        RETURN_IF_ERROR(ordered);
        if (!*ordered) {
            return Error{Errc::refused, "mmm_control no longer waits for it"};
        }
    }
}

} // namespace mmm::db
