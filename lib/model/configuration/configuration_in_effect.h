// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Computes the effective configuration from a description. Templates, defaults and the enclosing
// clone or group are merged into each resource. Rules are analysed as far as callers need. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/model/configuration/cluster_description.h"

namespace mmm::model {

ClusterConfiguration in_effect(const ClusterDescription& description);

} // namespace mmm::model
