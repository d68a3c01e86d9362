// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reading and changing the CIB as a whole, with Pacemaker's own tools.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/tools/model/configuration/cluster_difference.h"

#include <string>
#include <string_view>

namespace mmm::cluster {

class CibTools {
public:
    /// Only tests pass a directory other than /usr/sbin.
    explicit CibTools(std::string directory = "/usr/sbin");

    /// The whole CIB. Errors: unreachable, timeout, no_permission, missing_software, tool_failed.
    [[nodiscard]] Result<std::string> read(Deadline deadline) const;

    /// Applies the difference between `original` and `changed` to the CIB in one atomic
    /// transaction. Changes that others made meanwhile are kept. Errors: as read(), with the tool's
    /// message.
    [[nodiscard]] Result<>
    change(std::string_view original, std::string_view changed, Deadline deadline) const;

    /// Creates a cluster property unless it exists. When hosts race, the first value stays. The
    /// name and the value must need no escaping in XML. Errors: as change().
    [[nodiscard]] Result<>
    propose_property(std::string_view name, std::string_view value, Deadline deadline) const;

    /// Removes what propose_property() has created, if it is still there. Errors: as change().
    [[nodiscard]] Result<> remove_proposal(std::string_view name, Deadline deadline) const;

private:
    std::string directory_;
};

/// Returns the whole CIB with the difference applied, and nothing else changed.
/// Errors: malformed_input, conflict when a needed id is already in use.
Result<std::string> change_cib(std::string_view xml, const model::ClusterDifference& difference);

} // namespace mmm::cluster
