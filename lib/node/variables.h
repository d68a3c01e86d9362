// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The variables through which Pacemaker hands an agent its values.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::ocf {

/// Gives the value of an environment variable; nothing when the variable is not set.
using Variables = std::function<std::optional<std::string>(std::string_view name)>;

/// The resource that an action is for, without an instance number.
inline std::string read_resource(const Variables& variables)
{
    const auto instance = variables("OCF_RESOURCE_INSTANCE").value_or("default");
    return instance.substr(0, instance.find(':'));
}

} // namespace mmm::ocf
