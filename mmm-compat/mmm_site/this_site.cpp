// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/this_site.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "lib/tools/copies/program_signals.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

namespace mmm::site {

std::string ThisSite::promoted() const
{
    return host.roles.writer();
}

std::string ThisSite::writer_address() const
{
    for (const auto& role : host.roles.roles) {
        if (role.follows_promoted && !role.addresses.empty() &&
            !role.addresses.front().is_resource) {
            return role.addresses.front().address;
        }
    }
    return {};
}

Result<ThisSite> read_this_site(const std::string& database)
{
    auto host = copies::read_this_host(database, soon());
    RETURN_IF_ERROR(host);
    auto settings = mysql::configured_settings(host->roles.definition);
    auto ticket = model::site_ticket(settings.resource);
    if (settings.source.empty() || !host->view.status.tickets.contains(ticket)) {
        return refusal(
            cat("the cluster has no source, or no constraint with the ticket ",
                ticket,
                "; mmm_site is only for a cluster with a second site or an external source. To add "
                "one, write \"source HOST\" into cluster.conf, then mmm_config apply"));
    }
    if (!host->view.status.quorate) {
        return refusal("this part of the cluster has no quorum");
    }
    auto accounts = mysql::read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    return ThisSite{*std::move(host), std::move(settings), *std::move(accounts), std::move(ticket)};
}

Deadline soon()
{
    constexpr std::chrono::seconds question_limit{10};
    return Deadline::after(question_limit);
}

model::HostFacts observe(const ThisSite& site, const std::string& name)
{
    return mysql::observe_hosts(site.settings, {name}, soon()).front();
}

std::vector<model::HostFacts> observe_running(const ThisSite& site)
{
    std::vector<std::string> names;
    for (const auto& host : site.host.roles.hosts) {
        if (host.running) {
            names.push_back(host.name);
        }
    }
    auto seen = mysql::observe_hosts(site.settings, names, soon());
    for (auto& host : seen) {
        const auto* known = site.host.roles.find_host(host.name);
        host.quarantined = known->why() == model::HostReason::quarantine;
        host.bystander = known->bystander;
    }
    return seen;
}

Result<std::optional<model::WriterRecord>> last_term(const ThisSite& site)
{
    return mysql::TermStore(site.settings).read_last(soon());
}

std::string open_master(const ThisSite& site)
{
    std::vector<std::string> masters;
    for (const auto& host : site.host.roles.hosts) {
        if (host.reachable && host.mode == model::HostMode::master) {
            masters.push_back(host.name);
        }
    }
    for (const auto& host : mysql::observe_hosts(site.settings, masters, soon())) {
        if (host.facts && !host.facts->read_only) {
            return host.name;
        }
    }
    return {};
}

Result<bool> wait_until(
    Deadline deadline, const std::function<Result<bool>()>& is_so, std::chrono::milliseconds pause)
{
    for (;;) {
        auto answer = is_so();
        if (!answer || *answer || deadline.passed()) {
            return answer;
        }
        if (copies::was_told_to_end()) {
            return refusal("interrupted");
        }
        pause_for(pause);
    }
}

std::string program_path(std::string_view name)
{
    for (const auto& folder : split(cat(environment_value("PATH"), ":/usr/sbin"), ":")) {
        if (auto path = cat(folder, "/", name);
            path.starts_with('/') && ::access(path.c_str(), X_OK) == 0) {
            return path;
        }
    }
    return cat("/usr/bin/", name);
}

void say(const std::string& line)
{
    std::puts(printable_lines(line).c_str());
    std::fflush(stdout);
}

Error refusal(std::string reason)
{
    return Error{Errc::refused, std::move(reason)};
}

} // namespace mmm::site
