// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads and writes the records of terms. No other code does.
#pragma once

#include "lib/base/deadline.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/term/record_epoch.h"
#include "lib/model/term/terms.h"
#include "lib/node/settings.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Errors of all calls: those of Pacemaker's tools, and malformed_input for a record that was
/// changed by hand. A record that cannot be read never counts as "no term".
class TermStore {
public:
    explicit TermStore(const Settings& settings);

    /// Reads the records of the masters and of `others`, which may have been masters before.
    [[nodiscard]] Result<model::Terms>
    read(Deadline deadline, const std::vector<std::string>& others = {}) const;

    /// Terms::last() of the masters.
    [[nodiscard]] Result<std::optional<model::WriterRecord>> read_last(Deadline deadline) const;

    /// Reads one host's last term from the configuration. Empty if the host has had no term.
    [[nodiscard]] Result<std::optional<model::WriterRecord>>
    read_record(const std::string& host, Deadline deadline) const;

    /// Puts the record into the configuration, which aborts the cluster's transition.
    [[nodiscard]] Result<> record(
        const model::WriterRecord& term,
        Deadline deadline,
        model::EpochStep step = model::EpochStep::amendment) const;

    /// Puts the term of an external source into the configuration, at the node of `master`.
    [[nodiscard]] Result<> record_source(
        const model::WriterRecord& term, const std::string& master, Deadline deadline) const;

    /// Changes the record of the host's last term. Writes nothing when the record stays the same.
    [[nodiscard]] Result<> amend(
        const std::string& host,
        const std::function<void(model::WriterRecord&)>& change,
        Deadline deadline) const;

    /// Returns the term for which the host last announced that its server is writable.
    [[nodiscard]] Result<std::optional<model::WriterRecord>>
    read_opening(const std::string& host, Deadline deadline) const;

    /// Announces that the server is writable; replicas wait for this. Uses a private attribute,
    /// which disturbs no transition.
    [[nodiscard]] Result<> tell_opening(const model::WriterRecord& term, Deadline deadline) const;

    /// Deletes every term of the host, after the data of all hosts was replaced. A host that is not
    /// a member has no announcement to delete.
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
