// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The words of "restart", "quarantine" and "report". Pure.
#pragma once

#include "mmm-compat/mmm_control/command_line.h"

namespace mmm::control {

/// `words` follow the command's name; options stand anywhere among them, each once. Nothing for
/// another command, and for words that this one does not take.
std::optional<Command> parse_chore(std::string_view name, std::vector<std::string> words);

} // namespace mmm::control
