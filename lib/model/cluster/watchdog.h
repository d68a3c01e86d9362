// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Fencing by diskless sbd: a lost host resets itself, and the others wait until that is certain.
// Covers the cluster properties for this, and the time-outs that must fit each other. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// How long the cluster waits before it assumes that a lost host has reset itself.
constexpr std::string_view watchdog_wait_property = "stonith-watchdog-timeout";
/// The property's name from Pacemaker 3.0.2 on. It takes precedence if both are set.
constexpr std::string_view newer_watchdog_wait_property = "fencing-watchdog-timeout";

/// Returns the property name that is in effect in this cluster; the older one if neither is set.
std::string_view watchdog_wait_name(const NameValues& properties);

/// True if Pacemaker has found sbd running.
bool has_sbd(const NameValues& properties);

/// True if sbd runs and the cluster waits for its watchdog.
bool fences_by_watchdog(const NameValues& properties);

/// The times of sbd and Corosync are empty if they could not be read.
struct WatchdogTimes {
    std::chrono::milliseconds wait; ///< until the cluster assumes that a lost host has reset
    std::optional<std::chrono::milliseconds> watchdog; ///< SBD_WATCHDOG_TIMEOUT
    /// sync_timeout of the quorum device; zero without such a device.
    std::optional<std::chrono::milliseconds> device_sync;
};

/// Returns why a lost host might still run when the cluster assumes it has reset, or why a healthy
/// host might be reset. One line per fault, with the remedy.
std::vector<std::string> watchdog_faults(const WatchdogTimes& times);

} // namespace mmm::model
