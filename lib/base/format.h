// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Builds a message from one whole format string, so that the message can be found with grep.
#pragma once

#include <format>
#include <string>
#include <string_view>

namespace mmm {

/// Not inline, so that the formatting code is compiled only once.
std::string format_arguments(std::string_view text, std::format_args arguments);

/// Like std::format(), but quicker to compile. A bool becomes "true" or "false", unlike in cat().
template<typename... Arguments>
std::string formatted(std::format_string<const Arguments&...> text, const Arguments&... arguments)
{
    return format_arguments(text.get(), std::make_format_args(arguments...));
}

} // namespace mmm
