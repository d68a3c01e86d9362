// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/json_replies.h"

#include "lib/base/json.h"
#include "mmm-compat/mmm_control/replies.h"

#include <utility>
#include <vector>

namespace mmm::control {

namespace {

Json address_object(const model::RoleAddress& address)
{
    return Json::object({{"address", address.address}, {"hosts", address.hosts}});
}

Json role_object(const model::ClusterRole& role)
{
    return Json::object(
        {{"name", role.name},
         {"mode", role.exclusive ? "exclusive" : "balanced"},
         {"addresses", Json::array(role.addresses, address_object)},
         {"preferred_host", Json::text_or_null(role.preferred_host)},
         {"set_host", Json::text_or_null(role.set_host)}});
}

Json host_object(const model::MmmView& view, const model::Host& host)
{
    return Json::object(
        {{"name", host.name},
         {"address", host.address},
         {"mode", host.mode == model::HostMode::master ? "master" : "slave"},
         {"state", to_text(host.state)},
         {"reason", Json::text_or_null(host.reason)},
         {"since", host.state_since},
         {"reachable", host.reachable},
         {"roles", roles_on(view, host.name)}});
}

Json check_object(std::string_view host, std::string_view name, const model::Check& check)
{
    return Json::object(
        {{"host", host},
         {"check", name},
         {"ok", check.ok},
         {"since", check.since},
         {"message", check.message}});
}

} // namespace

std::string ping_json()
{
    return Json::object({{"ok", true}}).spaced();
}

std::string mode_json(const model::MmmView& view)
{
    return Json::object({{"mode", to_text(view.mode)}, {"cause", Json::text_or_null(view.cause)}})
        .spaced();
}

std::string show_json(const model::MmmView& view, const std::vector<std::string>& warnings)
{
    Json::Members members{
        {"mode", to_text(view.mode)},
        {"cause", Json::text_or_null(view.cause)},
        {"warnings", warnings},
        {"hosts",
         Json::array(view.hosts, [&](const model::Host& host) { return host_object(view, host); })},
        {"roles", Json::array(view.roles, role_object)}};
    if (const auto source = view.standby_of(); !source.empty()) {
        Json::Members lags;
        for (const auto& host : view.hosts) {
            lags.emplace_back(host.name, host.source_lag);
        }
        members.emplace_back(
            "standby", Json::object({{"source", source}, {"lag_seconds", Json::object(lags)}}));
    }
    return Json::object(members).spaced();
}

std::string checks_json(const model::MmmView& view, std::string_view host, std::string_view check)
{
    constexpr std::string_view all = "all";
    std::vector<Json> rows;
    for (const auto& each : view.hosts) {
        const auto checks = shown_checks(each);
        for (const auto name : model::check_names) {
            if ((host == all || host == each.name) && (check == all || check == name)) {
                rows.push_back(check_object(each.name, name, checks.find(name)->second));
            }
        }
    }
    return Json::object({{"checks", rows}}).spaced();
}

} // namespace mmm::control
