// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A binary log as a file, for a server that does not run. Pure: works on the bytes.
// Layout: MariaDB Knowledge Base, "Binlog event header", "GTID_EVENT", "Format description event".
#pragma once

#include "lib/model/gtid/transactions.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::db {

/// The server that wrote the file has not closed it: it runs, or has crashed.
bool is_in_use(std::string_view binlog);

/// The server that wrote the file has closed it. False as well for a file that does not tell.
bool was_closed(std::string_view binlog);

/// Only its first event can be read: the second one says that the rest is encrypted
/// (encrypt_binlog of MariaDB).
bool is_encrypted(std::string_view binlog);

/// MySQL wrote it, not MariaDB.
bool is_of_mysql(std::string_view binlog);

/// The GTIDs of the transactions that begin at or behind an offset of the file, in their order.
/// What is torn or unreadable ends the list, and so does a transaction of MySQL with a tag.
std::vector<std::string> transactions_from(std::string_view binlog, std::size_t offset);

/// The GTID of the file's last transaction; empty when the file has none, or does not tell.
std::string last_transaction(std::string_view binlog);

/// Of a crashed MySQL: where the transactions at the end of the file begin that a server with
/// `theirs` lacks. Nothing when there are none, or when crash recovery would not roll them all back
/// if the file ended there: it does so with transactions of InnoDB, not with definitions. What this
/// server has fetched from another stays: nobody waited here for that. So does maintenance,
/// which sets no host apart.
std::optional<std::size_t>
end_to_roll_back(std::string_view binlog, const model::Transactions& theirs);

/// The offsets at which the transactions begin that this server wrote, in their order; on MariaDB
/// those of its closed domain (closed_domain.h). A server of MySQL whose server_id is not known (0)
/// is found by its UUID. Nothing when the file does not tell.
std::optional<std::vector<std::uint64_t>>
transactions_of(std::string_view binlog, const model::ServerIdentity& server);

} // namespace mmm::db
