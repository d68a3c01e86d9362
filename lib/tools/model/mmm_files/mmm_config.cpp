// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/mmm_files/mmm_config.h"

#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/model/host/host_report.h"
#include "lib/model/server/server_options.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

constexpr std::string_view template_name = "default";

const MmmValues* find(const std::vector<MmmValues>& list, std::string_view name)
{
    const auto found = std::ranges::find(list, name, &MmmValues::name);
    return found == list.end() ? nullptr : &*found;
}

bool has_many_values(MmmSection section, const std::string& option)
{
    return section == MmmSection::server && adds_up(list_options({}, {"--" + option}).front().name);
}

std::vector<std::string> all_values_of(const MmmEntry& entry)
{
    auto values = entry.earlier;
    values.push_back(entry.value);
    return values;
}

/// The section that an assignment belongs to; a named one comes into being with its first line.
MmmValues& section_of(MmmConfig& config, const MmmAssignment& assignment)
{
    std::vector<MmmValues>* list = nullptr;
    switch (assignment.section) {
    case MmmSection::top:
        return config.top;
    case MmmSection::monitor:
        return config.monitor;
    case MmmSection::socket:
        return config.socket;
    case MmmSection::host:
        list = &config.hosts;
        break;
    case MmmSection::role:
        list = &config.roles;
        break;
    case MmmSection::check:
        list = &config.checks;
        break;
    case MmmSection::copy_method:
        list = &config.copy_methods;
        break;
    case MmmSection::server:
        list = &config.servers;
        break;
    }
    const auto found = std::ranges::find(*list, assignment.section_name, &MmmValues::name);
    return found != list->end() ? *found
                                : list->emplace_back(assignment.section, assignment.section_name);
}

/// "<host default>" completes the other hosts, wherever it stands, and is none itself.
void apply_template(std::vector<MmmValues>& list)
{
    const auto found = std::ranges::find(list, template_name, &MmmValues::name);
    if (found == list.end()) {
        return;
    }
    const auto defaults = *found;
    list.erase(found);
    for (auto& values : list) {
        values.complete_from(defaults);
    }
}

} // namespace

std::string MmmValues::text(std::string_view directive) const
{
    const auto found = given_.find(directive);
    if (found != given_.end()) {
        return found->second.value;
    }
    const auto* row = find_mmm_directive(section_, directive);
    return row == nullptr ? std::string{} : std::string(row->default_value);
}

std::int64_t MmmValues::number(std::string_view directive) const
{
    return parse_number<std::int64_t>(text(directive)).value_or(0);
}

bool MmmValues::flag(std::string_view directive) const
{
    return parse_boolean(text(directive)).value_or(false);
}

std::vector<std::string> MmmValues::list(std::string_view directive) const
{
    // MMM splits at commas only, but no item has a blank in it.
    return split(text(directive), cat(",", mmm_blanks));
}

bool MmmValues::given(std::string_view directive) const
{
    return given_.contains(directive);
}

MmmPlace MmmValues::place(std::string_view directive) const
{
    const auto found = given_.find(directive);
    return found == given_.end() ? MmmPlace{} : found->second.place;
}

void MmmValues::begin_at(MmmPlace place)
{
    if (begin_.line == 0) {
        begin_ = std::move(place);
    }
}

void MmmValues::set(const std::string& directive, std::string value, MmmPlace place)
{
    MmmEntry entry{std::move(value), std::move(place)};
    if (const auto before = given_.find(directive);
        before != given_.end() && has_many_values(section_, directive)) {
        entry.earlier = all_values_of(before->second);
    }
    given_[directive] = std::move(entry);
}

void MmmValues::complete_from(const MmmValues& defaults)
{
    for (const auto& [directive, entry] : defaults.given_) {
        const auto [own, is_new] = given_.try_emplace(directive, entry);
        if (!is_new && has_many_values(section_, directive)) {
            own->second.earlier.insert_range(own->second.earlier.begin(), all_values_of(entry));
        }
    }
}

const MmmValues* MmmConfig::host(std::string_view name) const
{
    return find(hosts, name);
}

MmmValues MmmConfig::server(const std::string& host) const
{
    MmmValues options(MmmSection::server, host);
    for (const auto name : {std::string_view(host), template_name}) {
        if (const auto* section = find(servers, name)) {
            options.complete_from(*section);
        }
    }
    return options;
}

const MmmValues* MmmConfig::role(std::string_view name) const
{
    return find(roles, name);
}

const MmmValues& MmmConfig::check(std::string_view name) const
{
    return *find(checks, name);
}

MmmConfig mmm_config_of(const MmmAssignments& assignments)
{
    MmmConfig config;
    for (const auto& assignment : assignments) {
        auto& section = section_of(config, assignment);
        MmmPlace place{assignment.file, assignment.line};
        if (assignment.directive.empty()) {
            section.begin_at(std::move(place));
        } else {
            section.set(assignment.directive, assignment.value, std::move(place));
        }
    }
    for (const auto name : check_names) {
        if (find(config.checks, name) == nullptr) {
            config.checks.emplace_back(MmmSection::check, std::string(name));
        }
    }
    apply_template(config.hosts);
    apply_template(config.checks);
    apply_template(config.copy_methods);
    return config;
}

void resolve_names(
    MmmConfig& config,
    const std::function<std::optional<std::string>(const std::string& name)>& resolve)
{
    const auto address_of = [&](const std::string& word) {
        const auto* host = config.host(word);
        if (host != nullptr && net::parse_ip_address(host->text("ip"))) {
            return host->text("ip");
        }
        return net::parse_ip_address(word) ? word : resolve(word).value_or(word);
    };
    for (auto& host : config.hosts) {
        if (host.given("ip")) {
            host.set("ip", address_of(host.text("ip")), host.place("ip"));
        }
    }
    if (config.monitor.given("ping_ips")) {
        auto addresses = config.monitor.list("ping_ips");
        std::ranges::transform(addresses, addresses.begin(), address_of);
        config.monitor.set("ping_ips", join(addresses, ", "), config.monitor.place("ping_ips"));
    }
}

} // namespace mmm::model
