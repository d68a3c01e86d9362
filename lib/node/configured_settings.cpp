// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/configured_settings.h"

#include "lib/node/parameters.h"

#include <optional>
#include <string>
#include <string_view>

namespace mmm::mysql {

Settings configured_settings(const model::ResourceDefinition& database)
{
    constexpr std::string_view parameter_prefix = "OCF_RESKEY_";
    const auto variables = [&](std::string_view name) -> std::optional<std::string> {
        if (name == "OCF_RESOURCE_INSTANCE") {
            return database.id;
        }
        if (!name.starts_with(parameter_prefix)) {
            return std::nullopt;
        }
        const auto found = database.parameters.find(name.substr(parameter_prefix.size()));
        return found == database.parameters.end() ? std::nullopt : std::optional(found->second);
    };
    return settings_of(ocf::Parameters::read(parameter_table(), variables));
}

} // namespace mmm::mysql
