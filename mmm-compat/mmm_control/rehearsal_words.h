// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What may follow "plan lose" and "drill" on the command line. Pure.
#pragma once

#include "mmm-compat/mmm_control/command_line.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::control {

/// [--json] [HOST [HOST]], the option at any place.
std::optional<Command> parse_plan_lose(std::vector<std::string> words);

/// [--kill | --fence] [--account FILE] [--yes] [--json], in any order, each once. The file is the
/// command's only argument.
std::optional<Command> parse_drill(const std::vector<std::string>& words);

} // namespace mmm::control
