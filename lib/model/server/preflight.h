// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The check of a server's settings, privileges and place in the topology before it is trusted with
// data. Pure: finds every fault at once.
#pragma once

#include "lib/model/server/server_facts.h"

#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// What a preflight reads from one server: system variables by name, and the granted privileges.
struct ServerSettings {
    std::map<std::string, std::string, std::less<>> variables;
    /// Global privileges of the agent's account, upper case; "ALL PRIVILEGES" stands for all.
    std::vector<std::string> privileges;
    /// "schema.table" of those with ENGINE=MEMORY, as far as the agent's account may see them.
    std::vector<std::string> memory_tables = {};
    /// The names of schemas, and "schema.table" of tables, but for the server's own. Nothing when
    /// it does not tell.
    std::optional<std::vector<std::string>> tables = std::nullopt;
    /// What SET PERSIST has stored, by name. MySQL prefers that to the agent's options.
    std::map<std::string, std::string, std::less<>> persisted = {};
    /// What the server did not let the agent read, each with the server's reason.
    std::vector<std::string> unread = {};
};

/// One host as a preflight sees it; facts and settings are missing when it did not answer.
struct PreflightHost {
    std::string name;
    std::string address;
    bool is_master = false;
    std::optional<ServerFacts> facts;
    std::optional<ServerSettings> settings;
    /// Why its server cannot be reached by way of `address`, as clients and replicas come; empty
    /// when it can.
    std::string unreachable = {};
};

/// What a preflight has to know besides the servers.
struct PreflightSetup {
    std::size_t replication_password_length = 0;
    /// systemd's units of a database server that are enabled on this host.
    std::vector<std::string> enabled_units = {};
};

/// A fault: on which host, what, and what to do, as one line.
struct Fault {
    std::string host;
    std::string text;
    /// The cluster works as it is, until something else happens as well.
    bool is_warning = false;

    bool operator==(const Fault&) const = default;
};

/// Judges `self` in full, and its peers as far as they matter to it (server ids, replication
/// sources, auto-increment steps, the way to them).
std::vector<Fault> preflight_faults(
    const PreflightHost& self,
    const std::vector<PreflightHost>& peers,
    const PreflightSetup& setup = {});

/// The part of these faults on which the promise rests that no acknowledged write is lost. The
/// monitor looks for them again and again.
std::vector<Fault> promise_faults(const PreflightHost& self);

/// Why the binary log does not have all data that the server gets; empty when the log has.
std::string log_fault(const ServerSettings& settings);

/// What to say of tables ("schema.table") whose engine has no transactions.
std::string engines_fault(const std::vector<std::string>& tables);

} // namespace mmm::model
