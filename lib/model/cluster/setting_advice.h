// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds documented settings that a cluster's configuration lacks, and explains the consequences.
// Clusters set up from older documentation keep running without these settings. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// By default Pacemaker throttles at 80 %: if a host has a load of 1.6 per processor, it runs one
/// action at a time in the whole cluster. With 0 the load is ignored.
constexpr std::string_view documented_load_threshold = "0%";

/// When a host is lost, Pacemaker's controller finds its own latest CIB changes still pending. It
/// then waits a whole second, often twice. This delay lets the changes finish first. Each failover
/// waits as long, so it is no longer than those changes need.
constexpr std::string_view documented_transition_delay = "60ms";

/// After a failed start Pacemaker keeps an address off the host for this long. The writer's address
/// is retried soon, because a retry takes nothing from a working host. Each retry of a reader's
/// address takes it from the host that has it.
constexpr std::string_view writer_failure_timeout = "20s";
constexpr std::string_view reader_failure_timeout = "60s";

/// By default Pacemaker stops fencing after ten failures.
constexpr std::string_view documented_fencing_attempts = "1000000";

/// A meta attribute that each fencing device should have.
struct DeviceSetting {
    std::string_view name;
    std::string_view value;
    std::string_view otherwise; ///< continues "if the fencing device NAME"
};

/// Without stickiness Pacemaker moves devices to even out the hosts whenever a server stops, and
/// makes no new plan before each of them has answered from its new host.
inline constexpr std::array device_settings{
    DeviceSetting{
        "failure-timeout", "60s", "is away for a while, Pacemaker never monitors it again"},
    DeviceSetting{
        "resource-stickiness",
        "1",
        "is moved to another host during a failover, the failover may wait for it"}};

/// The parameter of ocf:mmm:vip that names the database whose writer has the address.
constexpr std::string_view writer_of = "writer_of";

/// Returns the pcs command that sets a cluster property. `value` must already be quoted for the
/// shell. pcs accepts a value in milliseconds only with --force.
std::string property_command(std::string_view name, std::string_view value);

struct SettingAdvice {
    std::string reason;  ///< what will go wrong, and which setting is missing
    std::string command; ///< the pcs command that adds the setting

    bool operator==(const SettingAdvice&) const = default;
};

/// Checks the ocf:mmm:mysql and ocf:mmm:vip resources and the cluster properties. A value that an
/// operator chose is never reported. Empty when nothing is missing.
std::vector<SettingAdvice> setting_advice(const ClusterConfiguration& configuration);

/// The attributes of a database that mmm_alert needs, and that Pacemaker keeps from this alert.
std::vector<std::string> unselected_attributes(const Alert& alert, std::string_view database);

} // namespace mmm::model
