// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A writer that is cut off from the other hosts cannot tell them of new connections. So it keeps
// those waiting, and ends them itself (lib/model/writer/cut_off_writer.h).
#pragma once

#include "lib/net/known_clients.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/cluster_contact.h"

#include <string>
#include <vector>

namespace mmm::mond {

class UntoldClients {
public:
    UntoldClients(const mysql::Settings& settings, std::string node);

    /// Call this after each attempt to send the list of `clients` to the `others`. If the writer is
    /// cut off, this returns only when that has ended, and new connections wait until then.
    /// False if the list may not have arrived.
    bool follow_up(
        const std::vector<net::Client>& clients,
        bool was_sent,
        const std::vector<std::string>& others);

private:
    [[nodiscard]] bool has_answer_of(const std::vector<std::string>& others) const;
    void outlast_cut(const std::vector<std::string>& others);

    const mysql::Settings& settings_;
    std::string node_;
    ClusterContact contact_;
    std::vector<net::Client> told_;
};

} // namespace mmm::mond
