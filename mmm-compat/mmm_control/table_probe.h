// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The drill's probe: rows into a table of its own, with an account like an application's.
#pragma once

#include "lib/model/writer/host_facts.h"
#include "mmm-compat/mmm_control/rehearsal.h"

#include <memory>
#include <string>

namespace mmm::control {

/// The group [client] of the option file has user, password and database, and perhaps host, port,
/// ssl-ca, ssl-cert and ssl-key; `address` and `port` count where it has none.
/// Errors: those of the file and of the login; refused for an account that could write to a closed
/// server, and for a way that does not lead to `writer`.
Result<std::unique_ptr<WriteProbe>> prepare_table_probe(
    const std::string& account_file,
    const std::string& address,
    unsigned port,
    const model::HostFacts& writer);

} // namespace mmm::control
