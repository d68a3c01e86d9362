// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a transfer was ordered to do: the parameters of ocf:mmm:transfer as values.
#pragma once

#include "lib/node/settings.h"
#include "lib/tools/copies/restored_data.h"
#include "lib/tools/model/copies/cluster_restore_plan.h"
#include "ocf-agent/runtime/agent.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::transfer {

struct Order {
    std::string resource; ///< of the transfer
    std::string self;     ///< this host
    bool look = false;    ///< only look, and tell
    std::string transfer; ///< tells one transfer from the next one
    std::string to;
    std::string from;
    std::string database_clone;   ///< what is kept off the host that gets the data
    bool discard = false;         ///< the old data goes before the new one comes
    bool from_standby = false;    ///< the host was in standby, and is again if the transfer fails
    std::uint64_t limit_rate = 0; ///< bytes a second; 0: as fast as it goes
    std::uint16_t port = 0;       ///< 0: the usual one, else a free one
    bool packed = false;          ///< the host that gets the data cannot fetch it by CLONE
    std::string cause = {};       ///< why the cluster itself has asked; empty if an operator has
    bool keeps_old = false;
    bool resumes = false; ///< with the copy that an earlier transfer has left; nobody sends
    model::CopyEffort effort = {};
    /// Of a restore of the cluster, in which `to` and `from` mean nothing.
    std::optional<model::RestoreStep> restore_step = std::nullopt;
    Result<copies::RestoreOrder> restore = {};
    std::string backups = {};         ///< their directory; empty: as the settings say
    std::string backup_settings = {}; ///< their file; empty: the usual one
    /// For "mmm_config leave": leave_check or leave_hand_over, and who stays writable. For the
    /// other direction: take_over_check or take_over_host. Else empty.
    std::string leave_work = {};
    std::string writer = {};
    std::vector<std::string> addresses = {};
    std::vector<std::string> writer_addresses = {};
    /// The parameters of the database, which the transfer's resource has, too.
    mysql::Settings database;
};

Order order_of(const ocf::Call& call);

} // namespace mmm::transfer
