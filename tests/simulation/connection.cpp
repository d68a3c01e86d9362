// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// lib/db/connection.h: connections to simulated servers.
#include "lib/db/connection.h"

#include "lib/base/cat.h"
#include "lib/db/late_acknowledgement.h"
#include "tests/simulation/statements.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <utility>

namespace mmm::db {

using simulation::millisecond;
using simulation::Session;
using simulation::Time;
using simulation::world;

struct Connection::Handle {
    Session session;
    std::string version =
        world().rules.server == model::ServerFamily::mysql ? "8.4.6" : "10.11.11-MariaDB-log";
};

std::string Endpoint::to_text() const
{
    return socket.empty() ? cat(address, ":", port) : socket;
}

Connection::Connection(std::unique_ptr<Handle> handle)
    : handle_(std::move(handle))
{
}

Connection::Connection(Connection&& other) noexcept = default;
Connection& Connection::operator=(Connection&& other) noexcept = default;
Connection::~Connection() = default;

namespace {

/// The agent's start tries again and again (wait_until_ready()). Here it does so in the same
/// rhythm, without the long way through its code each time.
void wait_for_start(const simulation::Database& database, Deadline deadline)
{
    constexpr simulation::Time poll_interval = 10 * millisecond;
    auto& now = world();
    for (const auto pid = database.pid();
         pid != 0 && database.pid() == pid && !database.listens() && !deadline.passed();) {
        now.scheduler.wait(poll_interval);
        now.scheduler.wait(now.delay(200, 2 * millisecond));
    }
}

} // namespace

Result<Connection>
Connection::open(const Endpoint& endpoint, const Account& /*account*/, Deadline deadline)
{
    auto& now = world();
    const auto& here = now.here();
    auto* host = endpoint.socket.empty() ? now.host_at(endpoint.address) : &now.here();
    now.scheduler.wait(now.delay(200, 2 * millisecond));
    if (host == nullptr || !now.reaches_server(here, *host)) {
        // Nobody answers, not even with a refusal.
        const auto limit = std::min(endpoint.connect_limit, deadline.remaining());
        now.scheduler.wait(limit.count() * millisecond);
        return Error{
            Errc::timeout, cat("could not connect to ", endpoint.to_text(), ": timed out")};
    }
    if (&here == host && now.scheduler.current()->name == "start") {
        wait_for_start(host->database, deadline);
    }
    const bool is_parked =
        endpoint.socket.empty() && now.scheduler.find(host->port_closer) != nullptr;
    if (!host->database.listens() || is_parked) {
        return Error{
            Errc::unreachable, cat("could not connect to ", endpoint.to_text(), ": refused")};
    }
    auto handle = std::make_unique<Handle>();
    handle->session.from = &here;
    handle->session.database = &host->database;
    handle->session.life = host->database.life();
    handle->session.deadline = deadline;
    return Connection(std::move(handle));
}

Result<Rows> Connection::query(const std::string& sql)
{
    auto& session = handle_->session;
    // What the agent takes back in a destructor is no moment for anything else to happen.
    if (!sql.starts_with("SET GLOBAL max_connections")) {
        world().scheduler.wait(world().delay(50, millisecond));
    }
    auto rows = session.is_alive() ? simulation::run_statement(session, sql) : Rows();
    if (!session.is_alive()) {
        return Error{Errc::timeout, "the connection to the server was lost"};
    }
    if (session.error_number != 0) {
        return Error{Errc::query_failed, cat(session.error, " (", session.error_number, ")")};
    }
    return rows;
}

Result<> Connection::execute(const std::string& sql)
{
    auto rows = query(sql);
    return rows ? Result<>() : Result<>(std::move(rows).error());
}

unsigned Connection::last_error_number() const
{
    return handle_->session.error_number;
}

std::string Connection::quoted(std::string_view text) const
{
    return cat("'", text, "'");
}

std::uint64_t Connection::id() const
{
    return 0;
}

const std::string& Connection::server_version() const
{
    return handle_->version;
}

bool Connection::is_encrypted() const
{
    return false;
}

int Connection::socket() const
{
    return -1;
}

Result<> acknowledge_up_to(
    const Endpoint& endpoint,
    const Account& account,
    const model::LogPlace& place,
    Deadline deadline)
{
    const auto connection = Connection::open(endpoint, account, deadline);
    if (!connection) {
        return connection.error();
    }
    auto& database = world().host_at(endpoint.address)->database;
    const auto* file = database.log.find(place.file);
    if (file != nullptr) {
        const auto in_file =
            (place.position - simulation::first_transaction_at) / simulation::transaction_size;
        database.acknowledged_up_to(file->first + static_cast<std::size_t>(in_file));
    }
    return {};
}

/// A simulated server has no session that fails to leave.
Result<>
stand_in_for_replica(const Endpoint&, const Account&, const std::function<bool()>&, Deadline)
{
    return {};
}

} // namespace mmm::db
