// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/format.h"

namespace mmm {

std::string format_arguments(std::string_view text, std::format_args arguments)
{
    return std::vformat(text, arguments);
}

} // namespace mmm
