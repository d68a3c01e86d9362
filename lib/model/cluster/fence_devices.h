// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a fencing device's configuration says about it, by the rules of Pacemaker's fencer. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"

namespace mmm::model {

/// Stands for the watchdog in a fencing level, and needs no resource.
constexpr std::string_view watchdog_device = "watchdog";

bool is_fence_device(const ResourceDefinition& resource);

/// False for what is no device, and for agents that only wait, for a crash dump or the watchdog, or
/// only test something.
bool can_switch_off(const ResourceDefinition& device);

/// True if the agent talks to one machine's management controller, which shares its power.
bool is_controller(const ResourceDefinition& device);

/// True if the agent would wait without limit for a broken host to come on again.
bool waits_for_ever(const ResourceDefinition& device);

/// Whether the device's list or map of hosts has the node. Nothing if the fencer asks the device.
std::optional<bool> names_node(const ResourceDefinition& device, const std::string& node);

/// Equal for devices that switch the same machine whichever node is meant; empty if the node
/// decides.
std::string fixed_machine(const ResourceDefinition& device);

/// In the order in which they are tried.
std::vector<FencingLevel>
levels_of(const ClusterConfiguration& configuration, const std::string& node);

/// The pcs command for an IPMI device. Only the operator knows the words in capitals.
std::string way_to_fence(std::string_view node);

} // namespace mmm::model
