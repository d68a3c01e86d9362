// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads and writes the records of terms: the only place that does.
#pragma once

#include "lib/base/deadline.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/term/terms.h"
#include "lib/node/settings.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Errors of all calls: those of Pacemaker's tools, and malformed_input for a record that somebody
/// has changed by hand. What cannot be read is never taken for "no term".
class TermStore {
public:
    explicit TermStore(const Settings& settings);

    /// The records of the masters and of `others`, which may have been masters before.
    [[nodiscard]] Result<model::Terms>
    read(Deadline deadline, const std::vector<std::string>& others = {}) const;

    /// Terms::last() of the masters.
    [[nodiscard]] Result<std::optional<model::WriterRecord>> read_last(Deadline deadline) const;

    /// The last term of one host in the configuration; nothing when the host has had none.
    [[nodiscard]] Result<std::optional<model::WriterRecord>>
    read_record(const std::string& host, Deadline deadline) const;

    /// Puts the record into the configuration, which aborts the cluster's transition.
    [[nodiscard]] Result<> record(const model::WriterRecord& term, Deadline deadline) const;

    /// Puts the term of a source outside into the configuration, at the node of this master.
    [[nodiscard]] Result<> record_source(
        const model::WriterRecord& term, const std::string& master, Deadline deadline) const;

    /// Changes the record of the host's last term. Writes nothing when the record stays the same.
    [[nodiscard]] Result<> amend(
        const std::string& host,
        const std::function<void(model::WriterRecord&)>& change,
        Deadline deadline) const;

    /// The term in which a host has last told the others that its server is open.
    [[nodiscard]] Result<std::optional<model::WriterRecord>>
    read_opening(const std::string& host, Deadline deadline) const;

    /// Replicas wait for this word. A private attribute carries it, which disturbs no transition.
    [[nodiscard]] Result<> tell_opening(const model::WriterRecord& term, Deadline deadline) const;

    /// Forgets every term of the host, when all hosts have got other data. A host that is away has
    /// told nothing.
    [[nodiscard]] Result<> forget(const std::string& host, bool is_member, Deadline deadline) const;

private:
    [[nodiscard]] Result<std::vector<model::WriterRecord>> read_openings(Deadline deadline) const;

    [[nodiscard]] Result<std::vector<model::WriterRecord>> read_sources(Deadline deadline) const;

    cluster::PacemakerTools tools_;
    std::string resource_;
    std::vector<std::string> masters_;
    bool has_source_;
};

} // namespace mmm::mysql
