// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads the text of corosync.conf. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mmm::cluster {

struct CorosyncNode {
    std::string name;                   ///< without one of its own, its first address
    std::vector<std::string> addresses; ///< of its links, ring0_addr first
};

/// What the file does not say is empty.
struct CorosyncFile {
    std::string cluster_name;
    std::vector<CorosyncNode> nodes;
    std::string quorum_device; ///< the host of a device of the model "net"

    [[nodiscard]] const CorosyncNode* find_node(std::string_view name) const;

    /// Whether a link of a node has it.
    [[nodiscard]] bool has_address(std::string_view address) const;
};

/// A key counts only in its own section. Lines that make no sense are passed over.
CorosyncFile parse_corosync_file(std::string_view text);

} // namespace mmm::cluster
