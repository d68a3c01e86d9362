// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The parameters of ocf:mmm:mysql as values.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/host/host_observation.h"
#include "lib/model/server/durability.h"
#include "lib/node/host_address.h"
#include "lib/node/parameters.h"

#include <chrono>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace mmm::mysql {

/// The characters that may separate host names in a parameter.
constexpr std::string_view host_separators = ", \t\r\n";

struct Settings {
    /// The name of the primitive resource that has these settings.
    std::string resource;
    std::string binary;
    std::string config;
    std::string datadir;
    std::string socket;
    std::string pid_file;
    std::string log;
    std::string user;
    std::vector<std::string> additional_parameters;
    std::vector<std::string> masters;
    /// Slaves that acknowledge nothing, and are no source or donor for others.
    std::vector<std::string> bystanders;
    /// Nodes of the cluster that have no database.
    std::vector<std::string> voters;
    /// The name of the external server that the cluster replicates from while it has no ticket; or
    /// empty.
    std::string source;
    /// Addresses by host, where the host's name does not resolve to the right one.
    std::map<std::string, std::string, std::less<>> host_map;
    unsigned port = 3306;
    std::string credentials;
    std::string agent_user;
    std::string replication_user;
    /// For the agent and for replication; empty when the parameters name no file.
    model::TlsFiles tls;
    /// What makes a host ONLINE, and what does not.
    model::StateRules rules;
    /// How often the monitoring daemon checks the server.
    std::chrono::seconds check_period{1};
    /// How long the server may take to answer over an existing connection.
    std::chrono::seconds check_timeout{2};
    /// How long one write to the server's disk may take; 0: the disk is not checked.
    std::chrono::seconds disk_timeout{10};
    /// Addresses outside the cluster. A host with a working network reaches at least one of them.
    std::vector<std::string> ping_ips;
    std::chrono::seconds ping_interval{1};
    std::chrono::seconds kill_grace{3};
    /// How long the writer stays writable without a sign of a quorate cluster; 0: for ever.
    std::chrono::seconds lease{10};
    model::Durability durability = model::Durability::available;
    /// True if the parameter is not set. A cluster that has run with the earlier default then
    /// changes over when that is safe (lib/model/promotion/change_to_lossless.h).
    bool is_durability_default = false;
    /// True for durability=lossless with without_replica=continue.
    bool continues_alone = false;
    /// The same for a cluster of two hosts, which also continues by default.
    bool continues_in_pair = false;
    bool is_without_replica_default = false;
    /// How long a commit waits for a replica with durability=available.
    std::chrono::milliseconds acknowledgement_timeout{1000};
    /// True if the writer runs the scheduled events.
    bool events = true;
    bool rebuilds = false; ///< rebuild=auto
    /// How long planned work waits for running requests, and then for transactions; 0: no drain.
    std::chrono::milliseconds drain_time{1000};
    /// No parameter: true for work that is repeated all the time (login_keeper.h).
    bool is_routine = false;

    [[nodiscard]] bool is_master(std::string_view host) const;

    /// How long a login may take before the server counts as hung. On an overloaded host a login
    /// takes seconds although the server works.
    [[nodiscard]] std::chrono::seconds login_timeout() const { return 3 * check_timeout; }

    /// How long a server that works may stay silent. A thread that spins also looks like work.
    [[nodiscard]] std::chrono::seconds busy_timeout() const { return 60 * check_timeout; }

    /// How long commits may wait for neither a lock nor a replica, while the logs stand still.
    [[nodiscard]] std::chrono::seconds commit_timeout() const { return 7 * check_timeout; }

    /// How long a statement that makes the writer read-only may take before the server counts as
    /// hung. The statement also waits for clients' locks.
    [[nodiscard]] std::chrono::seconds closing_timeout() const
    {
        return login_timeout() + kill_grace;
    }

    /// Returns the index of a master in `masters`, 0 for the first.
    [[nodiscard]] int rank(std::string_view host) const;
};

/// The parameters of ocf:mmm:mysql, with their defaults and descriptions.
std::span<const ocf::Parameter> parameter_table();

/// Takes the values as they are, without checking that they are usable.
Settings settings_of(const ocf::Parameters& parameters);

/// Returns the endpoint of the server at that address, with the TLS settings of the parameters.
db::Endpoint endpoint_at(const Settings& settings, const std::string& address);

/// For connections that carry rows or password hashes: they use TLS wherever the server offers it.
db::Endpoint encrypted_if_offered(db::Endpoint endpoint);

/// Returns the port of a host's server, or of an external source.
unsigned port_of(const Settings& settings, const std::string& host);

/// The accounts of the agent and of replication with their passwords from the file `credentials`.
struct Accounts {
    db::Account agent;
    db::Account replication;
};

Result<Accounts> read_accounts(const Settings& settings);

} // namespace mmm::mysql
