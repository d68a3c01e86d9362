// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/configuration.h"

#include "ocf-agent/mysql/actions.h"
#include "tests/simulation/memory.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

// The agent's sources call these functions by other names than they have: see CMakeLists.txt.

namespace mmm::ocf {

namespace {

struct HashOfVariables {
    std::size_t operator()(const simulation::MetaVariables& variables) const
    {
        constexpr std::size_t factor = 31;
        std::size_t hash = 0;
        for (const auto& variable : variables) {
            hash = hash * factor + std::hash<std::string>()(variable.value);
        }
        return hash;
    }
};

using Environments = std::unordered_map<simulation::MetaVariables, Environment, HashOfVariables>;

} // namespace

Environment known_environment(std::string_view action, const Variables& variables);

Environment known_environment(std::string_view action, const Variables& variables)
{
    static std::map<std::string, Environments> known; // by the action and the resource
    const auto& sent = variables.target<simulation::SentVariables>()->variables;
    const auto look_up = [&]() -> const Environment& {
        const simulation::UseMemory use(simulation::Memory::lasting);
        auto& of_action =
            known.try_emplace(std::string(action) + simulation::world().rules.resource)
                .first->second;
        const auto found = of_action.find(sent);
        return found != of_action.end()
                   ? found->second
                   : of_action.emplace(sent, read_environment(action, variables)).first->second;
    };
    return look_up(); // the copy is the history's
}

} // namespace mmm::ocf

namespace mmm::mysql {

Settings settings_from_parameters(const ocf::Parameters& parameters);
Result<Accounts> accounts_from_file(const Settings& settings);

Settings settings_of(const ocf::Parameters& /*parameters*/)
{
    return simulation::world().configuration.settings;
}

Result<Accounts> read_accounts(const Settings& settings)
{
    static const auto accounts = accounts_from_file(settings);
    return accounts;
}

} // namespace mmm::mysql

namespace simulation {

std::optional<std::string> SentVariables::operator()(std::string_view name) const
{
    constexpr std::string_view prefix = "OCF_RESKEY_CRM_meta_";
    if (!name.starts_with(prefix)) {
        return name == "OCF_RESOURCE_INSTANCE" ? std::optional(world().rules.resource)
                                               : std::nullopt;
    }
    const auto found =
        std::ranges::find(variables, name.substr(prefix.size()), &MetaVariable::name);
    return found == variables.end() ? std::nullopt : std::optional(found->value);
}

namespace {

mmm::ocf::Parameters read_parameters(const Rules& rules)
{
    constexpr std::string_view prefix = "OCF_RESKEY_";
    return mmm::ocf::Parameters::read(
        mmm::mysql::agent().parameters, [&](std::string_view name) -> std::optional<std::string> {
            if (!name.starts_with(prefix)) {
                return rules.resource; // OCF_RESOURCE_INSTANCE
            }
            const auto found = rules.parameters.find(name.substr(prefix.size()));
            return found == rules.parameters.end() ? std::nullopt : std::optional(found->second);
        });
}

} // namespace

Configuration configuration_of(const Rules& rules)
{
    auto parameters = read_parameters(rules);
    auto settings = mmm::mysql::settings_from_parameters(parameters);
    return {std::move(parameters), std::move(settings)};
}

} // namespace simulation
