// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/settings.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/config/option_file.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/server/outside_source.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

std::map<std::string, std::string, std::less<>> parse_host_map(std::string_view text)
{
    std::map<std::string, std::string, std::less<>> map;
    for (const auto& entry : split(text, "; \t\r\n")) {
        const auto colon = entry.find(':');
        if (colon != std::string::npos) {
            map[entry.substr(0, colon)] = entry.substr(colon + 1);
        }
    }
    return map;
}

/// Each host once, in the order of the text.
std::vector<std::string> parse_masters(std::string_view text)
{
    std::vector<std::string> masters;
    for (auto& host : split(text, host_separators)) {
        if (!std::ranges::contains(masters, host)) {
            masters.push_back(std::move(host));
        }
    }
    return masters;
}

model::StateRules read_state_rules(const ocf::Parameters& parameters)
{
    model::StateRules rules;
    rules.max_backlog = parameters.number("max_backlog");
    rules.trap_period = parameters.number("trap_period");
    rules.auto_set_online = parameters.number("auto_set_online");
    rules.flap_count = parameters.number("flap_count");
    rules.flap_duration = parameters.number("flap_duration");
    rules.wait_for_masters = parameters.text("mode") == "wait";
    rules.wait_for_other_master = parameters.number("wait_for_other_master");
    return rules;
}

void read_durability(const ocf::Parameters& parameters, Settings& settings)
{
    const auto if_given = [&](std::string_view name) {
        return parameters.given(name) ? std::string_view(parameters.text(name)) : "";
    };
    const model::DurabilityParameters set{if_given("durability"), if_given("without_replica")};
    settings.durability = set.wanted();
    settings.is_durability_default = set.durability.empty();
    settings.is_without_replica_default = set.without_replica.empty();
    settings.continues_alone = set.continue_with(3);
    settings.continues_in_pair = set.continue_with(2);
}

} // namespace

bool Settings::is_master(std::string_view host) const
{
    return std::ranges::contains(masters, host);
}

int Settings::rank(std::string_view host) const
{
    return static_cast<int>(std::ranges::find(masters, host) - masters.begin());
}

Settings settings_of(const ocf::Parameters& parameters)
{
    Settings settings;
    settings.resource = parameters.resource();
    settings.binary = parameters.text("binary");
    settings.config = parameters.text("config");
    settings.datadir = parameters.text("datadir");
    settings.socket = parameters.text("socket");
    settings.pid_file = parameters.text("pid");
    settings.log = parameters.text("log");
    settings.user = parameters.text("user");
    settings.additional_parameters = parameters.words("additional_parameters");
    settings.masters = parse_masters(parameters.text("masters"));
    settings.bystanders = split(parameters.text("bystanders"), host_separators);
    settings.voters = split(parameters.text("voters"), host_separators);
    settings.tls = {
        .ca = parameters.text("tls_ca"),
        .certificate = parameters.text("tls_cert"),
        .key = parameters.text("tls_key"),
        .verifies = !parameters.text("tls_ca").empty()};
    settings.host_map = parse_host_map(parameters.text("host_map"));
    settings.port = static_cast<unsigned>(parameters.number("replication_port"));
    if (const auto source = model::parse_outside_source(parameters.text("source"), settings.port)) {
        settings.source = source->name();
    }
    settings.credentials = parameters.text("credentials");
    settings.agent_user = parameters.text("agent_user");
    settings.replication_user = parameters.text("replication_user");
    settings.rules = read_state_rules(parameters);
    settings.check_period = std::chrono::seconds(parameters.number("check_period"));
    settings.ping_ips = split(parameters.text("ping_ips"), ", \t\r\n");
    settings.ping_interval = std::chrono::seconds(parameters.number("ping_interval"));
    settings.check_timeout = std::chrono::seconds(parameters.number("check_timeout"));
    settings.disk_timeout = std::chrono::seconds(parameters.number("disk_timeout"));
    settings.drain_time = std::chrono::milliseconds(parameters.number("drain_timeout"));
    settings.kill_grace = std::chrono::seconds(parameters.number("max_kill_retries"));
    settings.lease = std::chrono::seconds(parameters.number("lease"));
    read_durability(parameters, settings);
    settings.events = parameters.boolean("events");
    settings.rebuilds = parameters.text("rebuild") == "auto";
    settings.acknowledgement_timeout =
        std::chrono::milliseconds(parameters.number("acknowledgement_timeout"));
    return settings;
}

db::Endpoint endpoint_at(const Settings& settings, const std::string& address)
{
    const db::Endpoint endpoint{
        .socket = {},
        .address = address,
        .port = settings.port,
        .tls = settings.tls.empty() ? db::Tls::if_demanded : db::Tls::required,
        .tls_ca = settings.tls.ca,
        .tls_certificate = settings.tls.certificate,
        .tls_key = settings.tls.key};
    return settings.tls.empty() ? db::with_cluster_authority(endpoint) : endpoint;
}

db::Endpoint encrypted_if_offered(db::Endpoint endpoint)
{
    endpoint.tls = endpoint.tls == db::Tls::if_demanded ? db::Tls::preferred : endpoint.tls;
    return endpoint;
}

unsigned port_of(const Settings& settings, const std::string& host)
{
    return model::is_outside(host) ? model::parse_outside_source(host).value_or({}).port
                                   : settings.port;
}

Result<Accounts> read_accounts(const Settings& settings)
{
    auto groups = config::read_secret_option_file(settings.credentials);
    if (!groups) {
        return ocf::bad_on_this_host(
            "credentials",
            settings.credentials,
            groups.error().message,
            "give each account a group [name] with password=..., owner root, mode 600");
    }
    Accounts accounts{{settings.agent_user, {}}, {settings.replication_user, {}}};
    for (auto* account : {&accounts.agent, &accounts.replication}) {
        const auto group = groups->find(account->user);
        if (group == groups->end()) {
            return ocf::bad_on_this_host(
                "credentials",
                settings.credentials,
                cat("has no group [", account->user, "]"),
                cat("add [", account->user, "] with password=..."));
        }
        const auto password = group->second.find("password");
        if (password == group->second.end()) {
            return ocf::bad_on_this_host(
                "credentials",
                settings.credentials,
                cat("the group [", account->user, "] has no password"),
                "add password=... to it");
        }
        account->password = password->second;
    }
    return accounts;
}

} // namespace mmm::mysql
