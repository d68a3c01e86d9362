// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/command/declaration.h"

#include <algorithm>

namespace mmm::command {

const Command* Command::find_command(std::string_view word) const
{
    const auto found = std::ranges::find(commands, word, &Command::name);
    return found == commands.end() ? nullptr : &*found;
}

const Option* Command::find_option(std::string_view word) const
{
    const auto found = std::ranges::find(options, word, &Option::name);
    return found == options.end() || found->is_positional() ? nullptr : &*found;
}

} // namespace mmm::command
