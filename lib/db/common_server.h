// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The methods of Server whose SQL is the same in all dialects.
#pragma once

#include "lib/db/applier_workers.h"
#include "lib/db/buffer_pool.h"
#include "lib/db/connection.h"
#include "lib/db/held_commits.h"
#include "lib/db/hold_ups.h"
#include "lib/db/log_events.h"
#include "lib/db/memory_tables.h"
#include "lib/db/named_connections.h"
#include "lib/db/preflight_queries.h"
#include "lib/db/prepared_xa.h"
#include "lib/db/relay_log_scan.h"
#include "lib/db/scheduled_events.h"
#include "lib/db/server.h"
#include "lib/db/sessions.h"
#include "lib/db/site_statements.h"

#include <string>
#include <utility>
#include <vector>

namespace mmm::db {

class CommonServer : public Server {
public:
    Result<BinaryLog> read_binary_log() override { return db::read_binary_log(connection_); }

    Result<> read_relay_log(model::ServerFacts& facts, Deadline deadline) final
    {
        if (long_relay_log_.restore(facts)) {
            return {};
        }
        const auto before = facts;
        const auto is_long = Deadline::after(LongRelayLog::least_reading_time);
        RETURN_IF_ERROR(scan_stopped_relay_log(facts, deadline));
        if (is_long.passed()) {
            long_relay_log_.keep(before, facts);
        }
        return {};
    }

    Result<model::ServerOptions> read_applier_variables() override
    {
        return db::read_applier_variables(connection_);
    }

    Result<model::Workers> read_workers() override { return db::read_workers(connection_); }

    Result<> restart_applier(const model::WorkerDecision& decision) override
    {
        return db::restart_applier(connection_, decision);
    }

    Result<std::vector<std::string>> read_prepared_xa() override
    {
        return db::read_prepared_xa(connection_);
    }

    Result<> repeat_xa(const model::XaRepetition& statement) override
    {
        return db::repeat_xa(connection_, statement);
    }

    Result<model::VolatileTables> read_volatile_tables() override
    {
        return db::read_volatile_tables(connection_);
    }

    Result<bool> has_memory_rows() override { return db::has_memory_rows(connection_); }

    Result<> skip_missing_rows(bool is_on) override
    {
        return db::skip_missing_rows(connection_, is_on);
    }

    Result<>
    truncate_memory_tables(bool keeps_filled, const std::function<Result<>()>& when_locked) override
    {
        return db::truncate_memory_tables(connection_, keeps_filled, when_locked);
    }

    Result<> ask_for_log_end() override
    {
        return connection_.execute(std::string(log_end_statement(connection_.server_version())));
    }

    Result<model::ApplierHoldUp> read_applier_hold_up() override
    {
        return db::read_applier_hold_up(connection_);
    }

    Result<model::StalledWrites> read_stalled_writes() override
    {
        return db::read_stalled_writes(connection_);
    }

    Result<model::ClientLook> read_client_look() override
    {
        return db::read_client_look(connection_);
    }

    Result<std::vector<std::string>> read_log_readers() override
    {
        return db::read_log_readers(connection_);
    }

    Result<std::vector<std::uint16_t>> read_ports_of_log_readers() override
    {
        return db::read_ports_of_log_readers(connection_);
    }

    Result<int> end_log_readers(const std::vector<std::string>& hosts) override
    {
        return db::end_log_readers(connection_, hosts);
    }

    Result<std::vector<std::uint32_t>> read_replica_ids() override
    {
        return db::read_replica_ids(connection_);
    }

    Result<std::vector<std::string>> read_named_appliers() override
    {
        return db::read_named_appliers(connection_);
    }

    Result<> start_named_applier(const std::string& name) override
    {
        return db::start_named_applier(connection_, name);
    }

    Result<bool> has_unfinished_dump() override { return db::has_unfinished_dump(connection_); }

    Result<std::vector<model::ClientSession>> read_client_sessions() override
    {
        return db::read_client_sessions(connection_);
    }

    Result<> end_sessions(const std::vector<model::ClientSession>& sessions) override
    {
        return db::end_sessions(connection_, sessions);
    }

    Result<int> end_client_sessions() override { return db::end_client_sessions(connection_); }

    Result<std::vector<model::UnfinishedTransaction>> read_unfinished_transactions() override
    {
        return db::read_unfinished_transactions(connection_);
    }

    Result<model::ShortTransactions> read_short_transactions() override
    {
        return db::read_short_transactions(connection_);
    }

    Result<> hold_commits(std::chrono::milliseconds time) override
    {
        return db::hold_commits(connection_, time);
    }

    Result<> refuse_new_writers() override { return db::refuse_new_writers(connection_); }

    Result<> release_commits() override { return db::release_commits(connection_); }

    Result<model::ApplierWork> read_applier_work() override
    {
        return db::read_applier_work(connection_);
    }

    Result<bool> is_warming_ordered() override { return db::is_warming_ordered(connection_); }

    Result<> change_connection_limit(int by) override
    {
        return db::change_connection_limit(connection_, by);
    }

    Result<std::vector<model::Blocker>> read_blockers() override
    {
        return db::read_blockers(connection_);
    }

    Result<std::vector<model::EventState>> read_scheduled_events() override
    {
        return db::read_scheduled_events(connection_);
    }

    Result<> run_scheduled_events(bool run) override
    {
        return db::run_scheduled_events(connection_, run);
    }

    Result<std::vector<model::LogEvent>>
    read_log_events(model::LogKind kind, const model::LogPlace& from, std::size_t limit) override
    {
        return db::read_log_events(connection_, kind, from, limit);
    }

protected:
    explicit CommonServer(Connection connection)
        : connection_(std::move(connection))
    {
    }

    Connection& connection() { return connection_; }

private:
    /// read_relay_log(), from the server.
    virtual Result<> scan_stopped_relay_log(model::ServerFacts& facts, Deadline deadline) = 0;

    Connection connection_;
    LongRelayLog long_relay_log_;
};

} // namespace mmm::db
