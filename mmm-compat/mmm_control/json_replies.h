// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What MMM's commands print with --json, for programs: on one line.
#pragma once

#include "lib/model/cluster/mmm_view.h"

#include <string>
#include <string_view>

namespace mmm::control {

std::string ping_json();

std::string mode_json(const model::MmmView& view);

std::string show_json(const model::MmmView& view, const std::vector<std::string>& warnings);

/// Both may be "all", and must be known.
std::string checks_json(const model::MmmView& view, std::string_view host, std::string_view check);

} // namespace mmm::control
