// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Files of the binary log as the disk has them, as far as the agent reads them
// (lib/model/binlog/binlog_file.h): each transaction begins with its GTID, and takes the same room.
#pragma once

#include "tests/simulation/binary_log.h"

#include <cstdint>
#include <span>
#include <string>

namespace simulation {

/// The event that every file begins with; it says whose it is, and whether a server has it open.
std::string first_log_event(std::uint32_t server, bool in_use);

std::string mariadb_log_bytes(std::uint32_t server, std::span<const Transaction> transactions);
std::string mysql_log_bytes(std::uint32_t server, std::span<const Transaction> transactions);

} // namespace simulation
