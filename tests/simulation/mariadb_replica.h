// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A replica of MariaDB, which goes on behind the last transaction of each domain
// (MariaDB KB, "Global Transaction ID"; check_slave_start_position() in sql/sql_repl.cc).
#pragma once

#include "tests/simulation/replica.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <utility>

namespace simulation {

class MariadbDatabase;

class MariadbReplica : public Replica {
public:
    explicit MariadbReplica(MariadbDatabase& database)
        : database_(database)
    {
    }

    void server_begins() override
    {
        knows_received_ = false;
        until_.reset();
    }

    /// START SLAVE UNTIL master_gtid_pos, or none. It takes effect when the applier is started.
    void set_until(std::optional<Position> until)
    {
        until_ = applier_runs() ? until_ : std::move(until);
    }

    [[nodiscard]] std::string relay_file() const { return relay_file_name(relay_number_); }

    [[nodiscard]] mmm::db::Rows status() const override;

private:
    [[nodiscard]] Database& database() const override;
    void before_start() override;
    void dropped_relay_log() override;
    [[nodiscard]] std::size_t
    index_of(const std::string& file, std::uint64_t position) const override;
    ReplicationError ask(const Database& source) override;
    ReplicationError receive(const Database& source, const Transaction& transaction) override;
    void before_applying() override;
    [[nodiscard]] ReplicationError why_not_to_apply(const Transaction& transaction) const override;
    void applied(const Transaction& transaction) override;

    void note(const Gtid& gtid);
    [[nodiscard]] bool is_wanted(const Gtid& gtid) const;

    MariadbDatabase& database_;
    Position received_;
    /// Asked for in domains of which the source had nothing: it looks again when it gets something.
    Position asked_for_in_vain_;
    std::optional<Position> until_;
    std::optional<Position> until_at_source_; ///< as the receiver has told it when it connected
    bool knows_received_ = true;
    bool has_reached_source_ = false; ///< since the relay log was dropped
    unsigned relay_number_ = 1;
    /// What was received and not kept, as it is this server's own, with how much was kept before:
    /// the applier notes it when it has got there.
    std::deque<std::pair<std::size_t, Gtid>> passed_over_;
};

} // namespace simulation
