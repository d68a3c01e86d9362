// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells Pacemaker at once when a floating address is removed from outside, as by a restart of the
// network.
#pragma once

#include <string>

namespace mmm::mond {

/// For a child of the daemon. Returns only if the kernel cannot be asked; the monitors then notice
/// it.
void watch_addresses(const std::string& node);

} // namespace mmm::mond
