// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What statements of both families consist of.
#pragma once

#include "tests/simulation/statements.h"

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

namespace simulation {

struct Cell {
    std::string_view column;
    mutable std::optional<std::string> value; ///< is moved out of the constant list
};

mmm::db::Rows one_row(std::initializer_list<Cell> cells);

/// What SHOW STATUS and SHOW VARIABLES answer.
mmm::db::Rows names_and_values(std::initializer_list<Cell> variables);

/// "1" or "0"
std::string text_of(bool value);

/// The statement ends with that error.
mmm::db::Rows fail(Session& session, unsigned number, std::string error);

/// The text between quotes behind a name.
std::string quoted_behind(std::string_view sql, std::string_view name);
/// 0 when there is none.
std::uint64_t number_behind(std::string_view sql, std::string_view name);
/// "0.510" seconds behind a name.
Time seconds_behind(std::string_view sql, std::string_view name);

/// False when the limit, the patience of the client library, or the connection has come to its end.
bool wait_until(const Session& session, Time limit, const std::function<bool()>& is_done);

/// One of the replica's threads runs: its source cannot be changed.
bool replicates(const Replica& replica);
mmm::db::Rows runs_already(Session& session);

mmm::db::Rows start_replication(Session& session, std::string_view sql);
mmm::db::Rows stop_replication(Session& session, std::string_view sql);
mmm::db::Rows forget_source(Session& session, std::string_view sql);

/// Commits under way end first, and new ones wait meanwhile.
mmm::db::Rows close_for_writes(Session& session, std::string_view sql);

/// Of SHOW BINLOG EVENTS and SHOW RELAYLOG EVENTS.
mmm::db::Rows fail_to_show(Session& session, bool is_file_there);

/// For what nothing simulated depends on.
mmm::db::Rows do_nothing(Session& session, std::string_view sql);

} // namespace simulation
