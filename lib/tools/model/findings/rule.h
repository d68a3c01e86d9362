// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A rule makes the findings of one code. A new one is a function and a row in its file's table.
// Pure.
#pragma once

#include "lib/base/text.h"
#include "lib/tools/model/control/prospects.h"
#include "lib/tools/model/findings/finding.h"

#include <variant>

namespace mmm::model {

struct Review;

struct Rule {
    std::string_view code; ///< a label of metrics and events, so a released one never changes
    Weight weight;
    /// The second kind is called for each host. No rule compares a host's time with another's.
    std::variant<void (*)(Review&), void (*)(Review&, const Host&)> check;
    std::string_view meaning = {}; ///< for docs/troubleshooting.md; notes need none
};

std::vector<Rule> cluster_rules();
std::vector<Rule> reach_rules();
std::vector<Rule> client_rules();
std::vector<Rule> disk_rules();
std::vector<Rule> host_rules();
std::vector<Rule> data_rules();
std::vector<Rule> drift_rules();
std::vector<Rule> writer_rules();
std::vector<Rule> address_rules();
std::vector<Rule> last_rules();

/// In the order in which they run: causes before their consequences.
std::vector<Rule> all_rules();

/// What the rules look at, and where they put their findings.
struct Review {
    const Observation& seen;
    LocalTime local_time;
    const ClusterView& view = seen.cluster;
    const MmmView& roles = seen.roles;
    Assessment made = {};
    const Rule* rule = nullptr; ///< that is running
    std::string host = {};      ///< for which it is running

    /// The reference lasts until the next call.
    Finding& add(Remark remark);
    /// Adds plain information, whatever the rule's weight is.
    Finding& inform(Remark remark);

    /// The first finding so far that has one of these subjects or codes, is no advice, and has at
    /// least
    /// this weight; otherwise null.
    [[nodiscard]] const Finding*
    cause(const std::vector<std::string>& names, Weight weight = Weight::warning) const;
    /// "M1 is the writer, but TROUBLE."; empty unless there is exactly one writer.
    [[nodiscard]] std::string writer_but(std::string_view trouble) const;
    /// The cluster has an external source, and neither a writer nor the ticket for one.
    [[nodiscard]] bool lacks_ticket() const;
    /// There is no quorum here, and a master that is out of sight may be the writer of the others.
    [[nodiscard]] bool may_miss_writer() const;
    /// ": start failed on M1: REASON" for a resource's newest failure on a node (empty: any).
    [[nodiscard]] std::string
    why_failed(std::string_view resource, std::string_view node = {}) const;
};

} // namespace mmm::model
