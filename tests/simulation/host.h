// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A simulated machine: its power and network, the files that the agent keeps on it, and its server.
#pragma once

#include "lib/base/state_file.h"
#include "lib/model/history/move_history.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/agent_state.h"
#include "tests/simulation/chance.h"
#include "tests/simulation/database.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace simulation {

class Mond;

/// What was written so long ago is on the disk, whether or not it was synced.
constexpr Time written_back_after = 5 * second;

/// A file that is replaced at once, and perhaps not on the disk yet.
struct KeptFile {
    mmm::StateValues values;
    mmm::StateValues on_disk;
    Time written = 0;
    bool is_durable = true;
};

/// A copy of a file of the binary log, as binlog_archive.h keeps it.
struct CopiedLog {
    std::vector<Transaction> transactions;
    std::uint64_t size = 0;
};

struct Host {
    Host(
        std::string its_name,
        std::string its_address,
        std::uint32_t its_server_id,
        std::uint64_t its_luck,
        mmm::model::ServerFamily family);

    std::string name;
    std::string address;
    std::uint32_t server_id;
    std::string data_mark = name + ":1"; ///< changes with the data files
    Chance luck;                         ///< how long its server and its network take

    bool powered = true;
    bool is_lost = false;           ///< for good
    bool is_removed = false;        ///< from the cluster's nodes
    bool is_being_serviced = false; ///< an administrator keeps it off
    Time off_until = 0;
    bool connected = true; ///< to the network
    Time booted_at = 0;
    unsigned boot = 1;
    bool runs_cluster = true; ///< Corosync and Pacemaker
    Time frozen_until = 0;    ///< Pacemaker's executor
    Time unfenced_until = 0;  ///< neither its fencing device nor its watchdog works before that

    Time tools_fail_until = 0; ///< some calls of Pacemaker's tools
    Time notes_fail_until = 0; ///< each write below /var/lib
    Time full_until = 0;       ///< the history and the archive cannot be written either
    Time holds_clients_until = 0;
    std::optional<Time> answers_until;  ///< by its lease
    std::vector<std::string> keeps_out; ///< the addresses of fenced hosts
    int start_lease = 0;                ///< the process that renews the lease before mmm_mond runs
    int port_closer = 0;                ///< the process that keeps the server parked
    bool is_fenced = false;             ///< by its lease, in this boot
    Time ended_connections_at = 0;      ///< those of all clients
    Time clock_ahead = 0;               ///< of the calendar; negative: behind

    [[nodiscard]] bool executor_works(Time now) const
    {
        return runs_cluster && frozen_until <= now;
    }

    std::map<std::string, KeptFile> files;
    /// What agent_state.h keeps below /run, as it is: its text takes too long.
    std::optional<mmm::mysql::AgentState> agent_state;
    std::map<std::string, std::vector<mmm::model::HistoryEntry>> histories;
    std::map<std::string, std::string> history_texts;
    std::map<std::string, CopiedLog> copied_logs;

    /// Who holds the lock of a path: the number of the file that it is open as, and its process.
    struct Lock {
        int file;
        int process;
    };

    std::map<std::string, Lock> locks;

    std::shared_ptr<Mond> mond; ///< none while it does not run
    Time slow_start = 0;        ///< so much longer takes the server's next recovery
    Time slow_commit = 0;       ///< the same for its next own commit, once that is acknowledged
    std::unique_ptr<Database> server;
    Database& database;
};

} // namespace simulation
