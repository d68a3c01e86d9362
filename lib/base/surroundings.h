// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The host's name and the process's environment.
#pragma once

#include <climits>

#include <unistd.h>

#include <array>
#include <cstdlib>
#include <string>
#include <string_view>

namespace mmm {

/// As "uname -n" prints it.
inline std::string host_name()
{
    std::array<char, HOST_NAME_MAX + 1> name{};
    return ::gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "";
}

inline std::string environment_value(const char* name, std::string_view otherwise = {})
{
    const char* value = std::getenv(name);
    return std::string(value == nullptr ? otherwise : value);
}

} // namespace mmm
