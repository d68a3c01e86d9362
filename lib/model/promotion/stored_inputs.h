// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes the inputs of a promotion from the stored values and the servers' answers, for the agent
// and for the forecasts of the tools. They only read; what a value means is decided here. Pure.
#pragma once

#include "lib/model/notes/host_notes.h"
#include "lib/model/promotion/decide.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/term/record_epoch.h"
#include "lib/model/term/terms.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace mmm::model {

/// The node attributes that have been read. An empty text is an attribute that is not set.
class StoredAttributes {
public:
    using ByHost = std::map<std::string, std::string, std::less<>>;

    /// `host` is empty for all hosts.
    struct Key {
        Stored what;
        std::string host = {};
    };

    /// With a key for all hosts, the attribute is not set where `texts` has none.
    void add(const Key& key, ByHost texts) { read_[{key.what.row, key.host}] = std::move(texts); }

    /// Null unless the attribute was read, of that host or of all.
    [[nodiscard]] const ByHost* find(const Key& key) const;

private:
    std::map<std::pair<std::size_t, std::string>, ByHost> read_;
};

/// What the candidate keeps in its own files, which only its agent can read.
struct OwnMemory {
    HostNotes notes;
    std::string boot;      ///< the present one
    std::string data_mark; ///< of its data directory now
    bool is_quarantined = false;
    /// The last promotion that the cluster announced to this host; empty if there was none.
    std::string promoted;
    std::int64_t promoted_at_ms = 0; ///< since the epoch
};

/// What the cluster's configuration, its nodes and the candidate keep about one database.
struct StoredValues {
    std::string resource;
    Durability durability = Durability::available;
    bool is_durability_default = false; ///< the parameter is not set
    bool continues_alone = false;       ///< without_replica=continue, by name or by default
    std::vector<std::string> masters = {};
    std::vector<std::string> voters = {};
    std::vector<std::string> nodes = {};   ///< all of the cluster, in it or not
    std::vector<std::string> running = {}; ///< those on which the cluster runs a server
    std::vector<std::string> demoted = {}; ///< together with this promotion
    Terms terms = {};
    RecordEpoch epoch = {};
    StoredAttributes attributes = {};
    /// Without it the candidate counts with what it has reported, like any other host.
    std::optional<OwnMemory> own = std::nullopt;
};

struct MadeInputs {
    PromotionInputs inputs;
    /// Attributes that matter in this situation, and were not read. While there are any, `inputs`
    /// allow no promotion: read them, and make the inputs again.
    std::vector<StoredAttributes::Key> unread = {};
};

/// True if the host was away when the term began, and has not announced its return since. `back`
/// is its attribute of that name.
bool has_stayed_away(const std::string& host, const WriterRecord& term, std::string_view back);

/// Makes what is enough in the normal case. `self` is the candidate, and `peers` are the other
/// hosts that were asked. The source of a standby cluster is left to the caller.
MadeInputs
make_promotion_inputs(const StoredValues& stored, HostFacts self, std::vector<HostFacts> peers);

/// Adds what may still allow a refused promotion, or show more exactly what is missing: which hosts
/// are quarantined, the most that silent hosts can have had, and whether an operator accepts a
/// loss. `now` is in seconds since the epoch.
MadeInputs complete_promotion_inputs(
    const std::string& resource,
    const StoredAttributes& attributes,
    PromotionInputs inputs,
    std::int64_t now);

} // namespace mmm::model
