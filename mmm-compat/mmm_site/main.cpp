// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_site: a cluster that follows a source outside, and the cut-over between the two.
#include "lib/base/cat.h"
#include "lib/model/server/account_statements.h"
#include "lib/node/host_address.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/command_options.h"
#include "lib/tools/copies/program_signals.h"
#include "mmm-compat/mmm_site/site_commands.h"

#include <cstdio>
#include <cstdlib>

namespace {

using namespace mmm;
using namespace mmm::site;

constexpr int exit_usage = 2;

/// By the program, since the server may not run yet: the grants come right after the set-up.
std::optional<model::ServerSeries> installed_series(const ThisSite& site)
{
    const auto version = copies::installed_version(site.host.server.binary);
    return version ? model::series_of_version(*version) : std::nullopt;
}

/// `kind` is the source's; empty: that of this cluster.
Result<> print_grants(const ThisSite& site, const std::string& kind)
{
    const auto series = kind.empty() ? installed_series(site) : model::parse_series(kind);
    if (!series) {
        return Error{
            Errc::bad_parameter,
            cat("name the source's kind with --server: ", model::supported_series())};
    }
    std::vector<std::string> addresses;
    for (const auto& host : site.host.roles.hosts) {
        auto address = mysql::host_address(site.settings, host.name);
        if (!address) {
            return std::move(address).error();
        }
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

int fail(const Error& error)
{
    std::fputs(cat("mmm_site: ", error.message, "\n").c_str(), stderr);
    return error.code == Errc::bad_parameter ? exit_usage : EXIT_FAILURE;
}

} // namespace

int main(int argc, char** argv)
{
    SiteWish wish;
    std::string database;
    std::string kind;
    std::function<Result<>(const ThisSite&, const SiteWish&)> chosen;
    CLI::App app{
        "A cluster that follows a source outside, and the cut-over between the two.", "mmm_site"};
    app.set_version_flag("--version", cat("mmm_site ", MMM_VERSION));
    app.require_subcommand(1);
    const auto add =
        [&](const std::string& name, const std::string& help, const decltype(chosen)& work) {
            auto* command =
                app.add_subcommand(name, help)->callback([&chosen, work] { chosen = work; });
            command->add_option(
                "--database", database, "the database's resource, if there are several");
            return command;
        };
    add("grants",
        "print the statements that each server of the source needs",
        [&](const ThisSite& site, const SiteWish&) { return print_grants(site, kind); })
        ->add_option(
            "--server", kind, "the source's kind, like mysql-5.6; otherwise this cluster's");
    auto* filling = add("fill", "give all hosts the source's data", fill);
    filling->add_flag(
        "--discard", wish.discard, "the data that hosts have which do not follow may go");
    filling->add_flag(
        "--lock-tables", wish.lock_tables, "writes on the source wait during the dump");
    auto* promoting = add("promote", "take over from the source", promote);
    auto* closing =
        promoting->add_flag("--close-source", wish.close_source, "close the source if it is open");
    promoting
        ->add_flag(
            "--accept-loss", wish.accept_loss, "the source is lost: give up what only it has")
        ->excludes(closing);
    for (auto* command :
         {filling,
          promoting,
          add("hand-back", "let a source that is no cluster of mmm-ha write again", hand_back),
          add("reopen", "open the cluster again that has written last", reopen)}) {
        command->add_flag("--dry-run", wish.dry_run, "only say what would be done");
    }
    const auto text = copies::parse_options(app, {argv + (argc > 0 ? 1 : 0), argv + argc});
    if (!text || !text->empty()) {
        return text ? (std::fputs(text->c_str(), stdout) < 0 ? EXIT_FAILURE : EXIT_SUCCESS)
                    : fail(text.error());
    }
    copies::catch_signals();
    const auto site = read_this_site(database);
    const auto done = site ? chosen(*site, wish) : site.error();
    return done ? EXIT_SUCCESS : fail(done.error());
}
