// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The description of a new cluster, in the grammar of MMM's files, out of what its operator knows:
// names and addresses. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/durability.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

struct NamedHost {
    std::string name;
    std::string address;

    bool operator==(const NamedHost&) const = default;
};

struct NewCluster {
    std::vector<NamedHost> masters;
    std::vector<NamedHost> slaves;
    std::string writer;               ///< the address for writes; empty for none
    std::vector<std::string> readers; ///< the addresses for reads
    /// None if the operator has not chosen.
    std::optional<model::Durability> durability;
    std::optional<NamedHost> quorum_device = {};
    std::optional<NamedHost> voter = {};
    std::string watchdog = {}; ///< its device; empty for fencing by devices
    std::optional<int> watchdog_timeout = {};
    std::string source = {}; ///< that the cluster follows as a standby; empty for none
    bool is_without_gtid = false;
    std::string places = {}; ///< lines_for_places()
    std::string name = {};   ///< of the cluster; empty for the default, "mmm"
    std::optional<int> max_silence = {};
    std::string rebuild = {}; ///< "manual" or "auto"; empty if the operator has not chosen
    std::optional<model::WithoutReplica> without_replica = {};
};

/// "M1=192.168.0.65". Errors: bad_parameter, with the form that is right.
Result<NamedHost> parse_named_host(const std::string& text);

/// With three hosts a commit can wait for a replica though one host is away. With two the writer
/// has to go on alone, which needs GTIDs.
struct DurabilityChoice {
    model::Durability durability = model::Durability::lossless;
    bool continues_alone = false;
};

DurabilityChoice suitable_durability(const NewCluster& cluster, std::size_t hosts);

/// Returns the choice that the operator has to make himself; empty if there is none.
std::string open_choice_of_durability(const NewCluster& cluster, std::size_t hosts);

/// Of the two accounts, and of the user by which pcs gets to the hosts.
struct NewPasswords {
    std::string agent;
    std::string replication;
    std::string cluster;
    std::string tls = {};        ///< the directive tls_secret
    std::string monitoring = {}; ///< empty for no such account
};

/// The directive tls_secret with its comment; empty without a secret.
std::string tls_secret_text(const NewPasswords& passwords);

/// "mmm-M1", with a hyphen for each character that cluster_name does not allow. At most 32
/// characters, which every pcs accepts.
std::string cluster_name_after(std::string_view first_master);

/// The directive cluster_name; empty without a name, so that older versions can read the file.
std::string cluster_name_text(const NewCluster& cluster);

/// The directives of the timing, the third vote and the watchdog; empty without them.
std::string votes_and_fencing_text(const NewCluster& cluster);

/// The directive rebuild, as a comment unless the operator has chosen.
std::string rebuild_text(const NewCluster& cluster);

/// The directives of a standby cluster; empty without a source.
std::string source_text(const NewCluster& cluster);

std::string description_text(const NewCluster& cluster, const NewPasswords& passwords);

} // namespace mmm::config_tool
