// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Fencing by sbd without a disk: a lost host resets itself, and the others wait until that is
// certain. The properties that say so, and the time-outs that must fit each other. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// How long the cluster waits before it takes a lost host for reset.
constexpr std::string_view watchdog_wait_property = "stonith-watchdog-timeout";
/// Its name from Pacemaker 3.0.2 on, which counts where both are set.
constexpr std::string_view newer_watchdog_wait_property = "fencing-watchdog-timeout";

/// The one of the two names that counts in this cluster; the older one when neither is set.
std::string_view watchdog_wait_name(const NameValues& properties);

/// Pacemaker has found sbd running.
bool has_sbd(const NameValues& properties);

/// sbd runs, and the cluster waits for its watchdog.
bool fences_by_watchdog(const NameValues& properties);

/// Those of sbd and Corosync are unknown where they could not be read.
struct WatchdogTimes {
    std::chrono::milliseconds wait; ///< until the cluster takes a lost host for reset
    std::optional<std::chrono::milliseconds> watchdog; ///< SBD_WATCHDOG_TIMEOUT
    /// sync_timeout of the quorum device; zero without such a device.
    std::optional<std::chrono::milliseconds> device_sync;
};

/// Why a lost host might still run when the cluster takes it for reset, or why a healthy one might
/// be reset; a line each, with the next step.
std::vector<std::string> watchdog_faults(const WatchdogTimes& times);

} // namespace mmm::model
