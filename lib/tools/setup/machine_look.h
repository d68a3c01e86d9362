// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_config asks of every machine of a description, with a database or without one.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/setup/this_host.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

constexpr const char* corosync_path = "/etc/corosync/corosync.conf";

/// Whether a system that calls itself `own` is the one of that name, with or without its domain.
bool is_called(std::string_view own, std::string_view name);

/// The others would ask another machine, or nobody, in the place of this one.
Result<> check_own_address(ThisHost& host, const std::string& name, const std::string& address);

/// A node's Pacemaker and pcs are new enough, and it has the programs for the description's quorum
/// device and watchdog.
Result<> check_cluster_programs(const model::MmmConfig& config, ThisHost& host);

enum class PresentCluster {
    none,
    sample, ///< the distribution's example, of this machine alone
    real
};

PresentCluster present_cluster(ThisHost& host);

/// One command, with what it reads, and its purpose as an operator reads it.
struct MachineStep {
    std::string what;
    std::vector<std::string> argv;
    std::string input = {};
};

bool is_enabled_and_active(ThisHost& host, const std::string& unit);

/// Whether the user hacluster has the description's cluster_password already.
bool has_cluster_password(const model::MmmConfig& config, ThisHost& host);

/// pcs reaches a machine through pcsd, which RPM systems do not start. No step when pcsd runs and
/// is enabled.
void add_pcsd_step(ThisHost& host, std::vector<MachineStep>& steps);

/// Checks with stat and sysfs that the description's device is a watchdog. It never opens the
/// device, because that starts the timer. Errors: missing_software without sbd; bad_on_this_host.
Result<> check_watchdog(const model::MmmConfig& config, ThisHost& host);

/// For "pcs stonith sbd enable" and "pcs cluster node add". Without it pcs runs "sbd
/// query-watchdog" on the nodes, which opens every watchdog and resets some machines.
constexpr const char* without_watchdog_probe = "--no-watchdog-validation";

/// Corosync does not start without sbd, nor sbd without its watchdog, whose driver may have been
/// loaded by hand. No step without a watchdog, or when the driver is part of the kernel.
void add_watchdog_step(
    const model::MmmConfig& config, ThisHost& host, std::vector<MachineStep>& steps);

enum class MachineKind { database, third_vote };

/// A warning with the command that opens the cluster's ports, if firewalld runs and keeps some
/// closed. Only a warning: a site may have opened them in another zone, or for some addresses.
std::vector<std::string>
firewall_warnings(const model::MmmConfig& config, ThisHost& host, MachineKind kind);

} // namespace mmm::config_tool
