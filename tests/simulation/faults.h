// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What goes wrong in a history, and when: chosen by its seed beforehand, so that a fault can be
// left out and all others stay.
#pragma once

#include "lib/base/result.h"
#include "tests/simulation/chance.h"
#include "tests/simulation/scheduler.h"

#include <string>
#include <string_view>
#include <vector>

namespace simulation {

/// Who is hit is known when it happens. For an act, the writer is the host that opened last.
enum class Target { writer, other_master, slave, all };

struct Fault {
    enum class Kind {
        kill_server,
        cut_power,
        lose_host, ///< its power is cut for good; once in a history
        cut_network,
        stand_by,       ///< an operator takes the host out for a while
        move_writer,    ///< an operator's planned move: no fault, but what makes faults worse
        kill_program,   ///< the next one of the agent's with that name, at one of its waits
        stop_receiver,  ///< STOP SLAVE IO_THREAD by hand
        long_statement, ///< a write that replicas take long to apply
        write_by_hand,  ///< an administrator's write, which read_only does not stop
        flush_by_hand,  ///< the same without a change of data
        open_by_hand,   ///< read_only=OFF, and a write
        start_slowly,   ///< the next crash recovery takes long
        kill_cluster,   ///< Corosync and Pacemaker die there, and for a while fencing does not work
        freeze_executor, ///< SIGSTOP to the part of Pacemaker that runs the agents
        kill_mond,
        fail_tools, ///< one call in five of Pacemaker's tools
        fail_notes, ///< the file system of the host's durable notes is full
        set_clock,  ///< by as much as the fault lasts: back on the other master, else ahead

        // Only the seeds of choose_unseen_changes() have these.
        slow_commit,   ///< the next own commit takes so long after its acknowledgement
        skip_syncs,    ///< SET GLOBAL switches the syncs of commits off
        start_by_hand, ///< start_by_hand.h

        // The acts of administrator.h; README.md has their details.
        switch_off,
        restart_cluster,
        delete_attributes,
        remove_node,
        reinstall,
        rename_host,
        rename_resource,
        restore_cib,
        empty_notes,
        fill_disk,
        delete_row,
        set_back,
        accept_loss,
        expect_writer
    };

    Time at = 0; ///< since the cluster was set up
    Kind kind = Kind::kill_server;
    Target target = Target::writer;
    Time lasts = 0;
    std::string program = {};
    int wait = 0;
    std::vector<std::string> details = {}; ///< of an act, or of start_by_hand

    [[nodiscard]] bool is_act() const { return kind >= Kind::switch_off; }

    bool operator==(const Fault&) const = default;

    /// "3573 writer cut_network 7359", times in milliseconds; "10278 slave kill_program start 14".
    [[nodiscard]] std::string to_text() const;

    /// Text of to_text(). Errors: malformed_input.
    static mmm::Result<Fault> parse(std::string_view text);
};

std::vector<Fault> choose_faults(Chance& chance, Time first_at);

/// A server changes in a way that the cluster is not told of. Then, as a rule, few hosts get the
/// last commits, and the writer fails.
std::vector<Fault> choose_unseen_changes(Chance& chance, Time first_at);

/// Faults with so many acts among them that make the cluster forget something.
std::vector<Fault> choose_faults_and_acts(Chance& chance, Time first_at, unsigned acts);

void let_happen(const Fault& fault);

} // namespace simulation
