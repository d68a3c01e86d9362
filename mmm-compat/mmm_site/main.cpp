// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_site: a cluster that follows a source outside, and the cut-over between the two.
#include "lib/base/cat.h"
#include "lib/command/command_frame.h"
#include "lib/model/server/account_statements.h"
#include "lib/node/host_address.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/program_signals.h"
#include "mmm-compat/mmm_site/site_commands.h"

#include <cstdio>

namespace {

using namespace mmm;
using namespace mmm::site;

/// By the program, since the server may not run yet: the grants come right after the set-up.
std::optional<model::ServerSeries> installed_series(const ThisSite& site)
{
    const auto version = copies::installed_version(site.host.server.binary);
    return version ? model::series_of_version(*version) : std::nullopt;
}

Result<> print_grants(const ThisSite& site, const SiteWish& wish)
{
    const auto& kind = wish.source_kind;
    const auto series = kind.empty() ? installed_series(site) : model::parse_series(kind);
    if (!series) {
        return Error{
            Errc::bad_parameter,
            cat("name the source's product and version with --server: ",
                model::supported_series())};
    }
    std::vector<std::string> addresses;
    for (const auto& host : site.host.roles.hosts) {
        auto address = mysql::host_address(site.settings, host.name);
        RETURN_IF_ERROR(address);
        addresses.push_back(*std::move(address));
    }
    const auto& [agent, replication] = site.accounts;
    std::fputs(
        model::source_statements(
            *series,
            {agent.user, agent.password},
            {replication.user, replication.password},
            addresses)
            .c_str(),
        stdout);
    return {};
}

struct SiteCommand {
    std::function<Result<>(const ThisSite&, const SiteWish&)> work;
    SiteWish wish;
    std::string database;
    std::string text; ///< help or version: to be printed, and nothing else done
};

Result<SiteCommand> parse_site_command(const command::Words& arguments)
{
    SiteCommand parsed;
    auto& wish = parsed.wish;
    command::Program program{
        {"mmm_site",
         "Fills a standby cluster from an external source, and switches between the two."},
        MMM_VERSION};
    const auto add = [&](const char* name,
                         const char* help,
                         const decltype(parsed.work)& work) -> command::Command& {
        auto& added = program.add_command(name, help, [&parsed, work] {
            parsed.work = work;
            return Result<>();
        });
        added.add("--database", &parsed.database, "the database's resource, if there are several");
        return added;
    };
    add("grants", "print the statements that each server of the source needs", print_grants)
        .add(
            "--server",
            &wish.source_kind,
            "the source's version, like mysql-5.6; default: this cluster's");
    auto& filling = add("fill", "give all hosts the source's data", fill);
    filling.add(
        "--discard",
        &wish.discard,
        "discard the data of hosts that do not replicate from the source");
    filling.add("--lock-tables", &wish.lock_tables, "writes on the source wait during the dump");
    auto& promoting = add("promote", "take over from the source", promote);
    const auto& close = promoting.add(
        "--close-source", &wish.close_source, "make the source read-only if it is writable");
    promoting
        .add(
            "--accept-loss",
            &wish.accept_loss,
            "the source is lost: discard transactions that only it has")
        .excludes(close);
    auto& handing_back = add(
        "hand-back", "make the source writable again, if it is not an mmm-ha cluster", hand_back);
    auto& reopening = add(
        "reopen", "make this cluster writable again, if it was the last to take writes", reopen);
    for (auto* each : {&filling, &promoting, &handing_back, &reopening}) {
        each->add("--dry-run", &wish.dry_run, "only say what would be done");
    }
    return command::parse_into(parsed, program, arguments);
}

command::Outcome run(const SiteCommand& parsed)
{
    copies::catch_signals();
    const auto site = read_this_site(parsed.database);
    return command::outcome_of(site ? parsed.work(*site, parsed.wish) : site.error());
}

} // namespace

int main(int argc, char** argv)
{
    return command::run_main(
        "mmm_site", parse_site_command(command::arguments_of(argc, argv)), run);
}
