// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The check of a server's settings, privileges and place in the topology before it is trusted with
// data. Pure: finds every fault at once.
#pragma once

#include "lib/model/server/advice.h"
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
    /// "schema.table" of each MEMORY table that the agent's account can see.
    std::vector<std::string> memory_tables = {};
    /// MariaDB: the tables with an index on a virtual column, which a foreign key's cascade
    /// changes.
    std::vector<std::string> cascades_to_virtual = {};
    /// The schema names and the "schema.table" names, without the system schemas. No value if the
    /// server did not list them.
    std::optional<std::vector<std::string>> tables = std::nullopt;
    /// What SET PERSIST has stored, by name. In MySQL these values override the agent's options.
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
    /// Why the server cannot be reached at `address`, which clients and replicas use; empty if it
    /// can.
    std::string unreachable = {};
    /// True in a standby, and with more than two masters: nobody replicates from some masters.
    bool may_lack_replica = false;
    unsigned error_number = 0; ///< of `unreachable`
};

/// What a preflight has to know besides the servers.
struct PreflightSetup {
    std::size_t replication_password_length = 0;
    /// systemd's units of a database server that are enabled on this host.
    std::vector<std::string> enabled_units = {};
    /// The name and the address of the external source, if the cluster has one.
    std::vector<std::string> source = {};
};

struct Fault : Advice {
    std::string host = {};
    /// True if the cluster works despite the fault, until something else goes wrong too.
    bool is_warning = false;

    bool operator==(const Fault&) const = default;
};

/// Checks `self` in full, and its peers as far as they affect `self` (server ids, replication
/// sources, auto-increment steps, reachability).
std::vector<Fault> preflight_faults(
    const PreflightHost& self,
    const std::vector<PreflightHost>& peers,
    const PreflightSetup& setup = {});

/// Returns only the faults that break the guarantee that no acknowledged write is lost. The monitor
/// checks for them regularly.
std::vector<Fault> promise_faults(const PreflightHost& self);

/// Returns why the binary log misses some of the server's changes; empty if it has them all.
std::string log_fault(const ServerSettings& settings);

/// Returns the message about tables ("schema.table") with a non-transactional engine.
Advice engines_fault(const std::vector<std::string>& tables);

} // namespace mmm::model
