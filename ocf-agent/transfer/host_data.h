// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// This host's server and data directory, as a transfer needs them.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/base/result.h"
#include "lib/model/server/server_facts.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/model/copies/kept_copy.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "ocf-agent/transfer/order.h"

#include <string>

namespace mmm::transfer {

/// Errors: the passwords cannot be read.
Result<copies::LocalServer> local_server(const Order& order);

/// What the running server says of itself.
Result<model::ServerFacts> read_local_facts(const copies::LocalServer& server);

/// Errors: refused if the server's replication has failed, which its state tells only after
/// trap_period.
Result<> check_applier(const model::ServerFacts& facts);

/// Where another host of the cluster reaches this one, and this one the other. Errors: it is not
/// known.
Result<net::IpAddress> address_of(const Order& order, const std::string& host);

/// What this host could give, and what room it has.
model::TransferLook look_at_host(const Order& order);

/// Errors: malformed_input when the host has none.
Result<model::KeptCopy> read_kept_copy(const copies::DataPlaces& places);

/// Returns when the copy and the note are on the disk.
Result<> write_kept_copy(const copies::DataPlaces& places, const model::KeptCopy& copy);

} // namespace mmm::transfer
