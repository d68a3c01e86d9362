// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The environment variables through which Pacemaker passes values to an agent.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::ocf {

/// Returns the value of an environment variable. Empty if the variable is not set.
using Variables = std::function<std::optional<std::string>(std::string_view name)>;

/// Returns the resource that the action is for, without an instance number.
inline std::string read_resource(const Variables& variables)
{
    const auto instance = variables("OCF_RESOURCE_INSTANCE").value_or("default");
    return instance.substr(0, instance.find(':'));
}

} // namespace mmm::ocf
