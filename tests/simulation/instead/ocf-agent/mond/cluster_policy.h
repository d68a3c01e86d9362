// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A simulated cluster is never in maintenance, and has the default no-quorum-policy.
#pragma once

namespace mmm::mond {

class ClusterPolicy {
public:
    [[nodiscard]] static bool in_force() { return false; }

    [[nodiscard]] static bool unmanaged() { return false; }

    [[nodiscard]] static bool stops_without_quorum() { return true; }
};

} // namespace mmm::mond
