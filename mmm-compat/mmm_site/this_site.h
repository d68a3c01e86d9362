// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The cluster in which mmm_site is typed, and its source.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "lib/tools/copies/own_database.h"

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace mmm::site {

struct ThisSite {
    copies::ThisHost host;
    mysql::Settings settings;
    mysql::Accounts accounts;
    std::string ticket;

    /// The host on which the database is promoted; empty for none.
    [[nodiscard]] std::string promoted() const;
    /// The address by which other servers follow this cluster; empty without one.
    [[nodiscard]] std::string writer_address() const;
};

/// Errors: those of the tools; refused for a cluster without a source, its ticket or quorum.
Result<ThisSite> read_this_site(const std::string& database);

/// For one question to a server or to the cluster.
Deadline soon();

/// A host or the source.
model::HostFacts observe(const ThisSite& site, const std::string& name);

/// The hosts whose servers run.
std::vector<model::HostFacts> observe_running(const ThisSite& site);

Result<std::optional<model::WriterRecord>> last_term(const ThisSite& site);

/// The master that answers as open; empty for none.
std::string open_master(const ThisSite& site);

/// Asks until the answer is yes. False at the deadline. Errors: those of `is_so`; refused after
/// Ctrl-C.
Result<bool> wait_until(
    Deadline deadline,
    const std::function<Result<bool>()>& is_so,
    std::chrono::milliseconds pause = std::chrono::milliseconds(20));

/// Where root's shell would find the program; in /usr/bin when it is nowhere.
std::string program_path(std::string_view name);

/// A line for the operator, at once.
void say(const std::string& line);

Error refusal(std::string reason);

} // namespace mmm::site
