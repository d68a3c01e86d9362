// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Writes a cluster's description as pcs commands, as crmsh commands, or as CIB XML. Pure.
#pragma once

#include "lib/model/configuration/cluster_description.h"

#include <string>
#include <string_view>

namespace mmm::model {

/// The command syntax of pcs. 0.12 accepts the syntax of 0.11 with warnings; 0.11 rejects that of
/// 0.12.
enum class PcsForms { of_0_11, of_0_12 };

/// Chooses the syntax from the output of `pcs --version`. Defaults to that of 0.11.
PcsForms pcs_forms(std::string_view version);

/// Returns shell commands, one per line, that configure a cluster that lacks these resources.
std::string pcs_commands(const ClusterDescription& description, PcsForms forms = PcsForms::of_0_11);

/// Lines for "crm configure".
std::string crmsh_commands(const ClusterDescription& description);

/// Return the CIB XML of one resource, of one constraint, and of the whole configuration section.
std::string cib_element(const ResourceSpec& resource);
std::string cib_element(const ConstraintSpec& constraint);
std::string cib_configuration(const ClusterDescription& description);

} // namespace mmm::model
