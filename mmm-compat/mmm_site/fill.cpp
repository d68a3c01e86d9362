// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/db/site_statements.h"
#include "lib/model/following/follow_source.h"
#include "lib/node/site_store.h"
#include "lib/tools/adapters/catalog_queries.h"
#include "lib/tools/adapters/dump_questions.h"
#include "lib/tools/copies/child_program.h"
#include "lib/tools/copies/program_signals.h"
#include "mmm-compat/mmm_site/dump_transfer.h"
#include "mmm-compat/mmm_site/fill_statements.h"
#include "mmm-compat/mmm_site/row_copy.h"
#include "mmm-compat/mmm_site/site_commands.h"
#include "mmm-compat/mmm_site/site_steps.h"

#include <unistd.h>

#include <algorithm>
#include <iterator>

namespace mmm::site {

namespace {

constexpr std::chrono::minutes joining_limit{2};
constexpr std::chrono::milliseconds between_looks{500};

bool follows(const model::HostFacts& host, const model::HostFacts& source)
{
    return host.facts && !host.quarantined && host.replicates_from(source) &&
           host.facts->link->running();
}

/// A replica leaves out what comes with its own id, and the source's replicas may become its
/// writer.
Result<> check_server_ids(const model::CutOverSituation& seen, db::Connection& source)
{
    auto ids = db::read_replica_ids(source);
    RETURN_IF_ERROR(ids);
    if (const auto& link = seen.source.facts->link) {
        ids->push_back(link->source.server_id);
    }
    for (const auto& host : seen.hosts) {
        if (!host.facts) {
            continue;
        }
        if (auto mismatch = model::mismatch_with_source(host, seen.source); !mismatch.empty()) {
            return refusal(std::move(mismatch));
        }
        const auto id = host.facts->identity.server_id;
        // A host that has followed the source may be on its list itself.
        if (model::is_unfilled(*host.facts) && std::ranges::contains(*ids, id)) {
            return refusal(
                cat(host.name,
                    " has the server_id ",
                    id,
                    ", which a replica or the other master of the source also has; give each "
                    "server of both sites its own server_id"));
        }
    }
    return {};
}

/// Adds the source's tables to the order. Errors: refused for one that would not arrive exactly.
Result<> order_tables(db::Connection& source, const model::ServerSeries& series, DumpOrder& order)
{
    std::vector<std::string> without_snapshot;
    for (const auto& schema : order.schemas) {
        auto catalog = db::read_catalog(source, schema);
        RETURN_IF_ERROR(catalog);
        for (const auto& [name, table] : catalog->tables) {
            if (auto obstacle = obstacle_to_copying(table, series, order.series);
                !obstacle.empty()) {
                return refusal(std::move(obstacle));
            }
            if (table.has_own_rows()) {
                order.tables.push_back(table);
            }
            if (table.has_own_rows() && table.engine != "InnoDB" && without_snapshot.size() < 10) {
                without_snapshot.push_back(model::SchemaObject{name}.to_text());
            }
        }
        order.catalogs.push_back(*std::move(catalog));
    }
    if (!without_snapshot.empty() && !order.locks_tables) {
        return refusal(
            cat("the tables ",
                join(without_snapshot, ", "),
                " on the source are not InnoDB, so the copy would be inconsistent; convert them, "
                "or let all writes wait during the copy: mmm_site fill --lock-tables"));
    }
    for (const auto& table : order.tables) {
        RETURN_IF_ERROR(check_json_values(source, table));
    }
    auto zones = read_time_zone_tables(source);
    RETURN_IF_ERROR(zones);
    std::ranges::move(*zones, std::back_inserter(order.tables));
    return {};
}

/// Finds all that can be found before this host gives up its data.
Result<DumpOrder> order_dump(
    const ThisSite& site,
    const SiteWish& wish,
    const model::ServerFacts& self,
    db::Connection& source)
{
    auto present = local_schemas(site, true);
    RETURN_IF_ERROR(present);
    std::erase(*present, "mmm");
    if (!present->empty() && !wish.discard) {
        return refusal(
            cat(site.host.name,
                " has data (",
                join(*present, ", "),
                "); to discard that data: mmm_site fill --discard"));
    }
    auto schemas = db::read_schemas(source);
    RETURN_IF_ERROR(schemas);
    auto accounts = db::read_accounts_to_copy(
        source, {site.accounts.agent.user, site.accounts.replication.user});
    RETURN_IF_ERROR(accounts);
    auto definers = db::read_function_definers(source);
    RETURN_IF_ERROR(definers);
    DumpOrder order{
        model::series_of_version(self.version).value_or(model::ServerSeries{}),
        self.uses_gtid,
        wish.lock_tables,
        *std::move(schemas),
        *std::move(accounts),
        *std::move(definers)};
    const auto series = model::series_of_version(source.server_version()).value_or(order.series);
    auto rows = open_source_rows(site);
    RETURN_IF_ERROR(rows);
    RETURN_IF_ERROR(order_tables(*rows, series, order));
    if (auto dumped = dump_definitions(site, series, order); !dumped) {
        return refusal(
            cat(dumped.error().message,
                "; nothing was changed. If access is denied, type the statements of \"mmm_site "
                "grants\" on the source again; otherwise fix or drop that object there. Then type "
                "the command again"));
    }
    return order;
}

/// Ends with "OK" only for what the comparison has checked.
Result<> compare_with_source(const ThisSite& site)
{
    const auto& name = site.settings.source;
    const auto began_at = wall_clock();
    say(cat("# comparing all hosts with ", name));
    const auto compared = copies::run_to_end(
        {.argv = {program_path("mmm_control"), cat("@", site.settings.resource), "compare"},
         .output = STDOUT_FILENO},
        copies::was_told_to_end);
    // It fails at a difference too. What it has recorded for each host decides.
    if (!compared && compared.error().code != Errc::tool_failed) {
        return compared.error();
    }
    const auto now = copies::read_this_host(site.settings.resource, soon());
    RETURN_IF_ERROR(now);
    if (std::ranges::any_of(now->roles.hosts, &model::Host::is_known_to_differ)) {
        return refusal(
            cat("the data differs from that of ",
                name,
                "; do not switch over to this cluster. The lines above name the differences; to "
                "copy the data again: mmm_site fill --discard"));
    }
    const bool is_equal = std::ranges::all_of(now->roles.hosts, [&](const model::Host& host) {
        return host.comparison && host.comparison->at >= began_at &&
               host.comparison->result == model::DataResult::equal;
    });
    if (!is_equal) {
        return refusal(
            cat("all hosts replicate from ",
                name,
                ", but not all of their data could be compared. The lines above say why; to try "
                "again: mmm_control compare"));
    }
    say(cat("OK: all hosts replicate from ", name));
    return {};
}

/// mmm_clone copies only from a host that the cluster calls ONLINE.
Result<> wait_until_online(const ThisSite& site)
{
    std::string reason;
    const auto is_online = wait_until(
        Deadline::after(joining_limit),
        [&]() -> Result<bool> {
            const auto now = copies::read_this_host(site.settings.resource, soon());
            const auto* host = now ? now->roles.find_host(site.host.name) : nullptr;
            reason = host == nullptr ? "" : host->reason;
            const auto facts = observe(site, site.host.name).facts;
            return host != nullptr && facts && facts->link && facts->link->running() &&
                   (host->state == model::HostState::online ||
                    host->state == model::HostState::replication_delay);
        },
        between_looks);
    if (!is_online || *is_online) {
        RETURN_IF_ERROR(is_online);
        return {};
    }
    return refusal(
        cat(site.host.name,
            " has the data, and is not ONLINE: ",
            reason,
            "; fix that, then type the command again, without --discard"));
}

Result<> fill_this_host(
    const ThisSite& site,
    const SiteWish& wish,
    const model::CutOverSituation& seen,
    const model::HostFacts& self)
{
    const auto& name = site.settings.source;
    auto source = mysql::log_in(site.settings, name, Deadline::after(joining_limit));
    RETURN_IF_ERROR(source);
    RETURN_IF_ERROR(check_server_ids(seen, *source));
    const auto order = order_dump(site, wish, *self.facts, *source);
    RETURN_IF_ERROR(order);
    say(
        cat("# ",
            self.name,
            ": a dump of ",
            name,
            " (schemas: ",
            order->schemas.size(),
            ", accounts: ",
            order->accounts.size(),
            ")"));
    if (wish.dry_run) {
        return {};
    }
    // The snapshot checks that too, but only after this host has got the schemas.
    if (order->locks_tables || seen.source.facts->family == model::ServerFamily::mysql) {
        RETURN_IF_ERROR(db::outlast_long_statements(*source));
    }
    // A host whose position is empty passes for one without data.
    const auto& theirs = *seen.source.facts;
    const auto marked =
        theirs.uses_gtid && theirs.executed.of_writers().empty() && !theirs.read_only
            ? db::write_site_term(*source, {})
            : Result<>();
    const auto loaded = marked ? load_dump(site, *order) : marked;
    if (!loaded) {
        return refusal(cat(loaded.error().message, "; fix that, then: mmm_site fill --discard"));
    }
    return wait_until_online(site);
}

} // namespace

Result<> fill(const ThisSite& site, const SiteWish& wish)
{
    const auto& name = site.settings.source;
    const auto last = last_term(site);
    if (last && (!site.promoted().empty() || !*last || !model::is_outside((*last)->writer))) {
        return refusal("this cluster is not a standby, or not yet; see mmm_control why");
    }
    RETURN_IF_ERROR(last);
    const auto seen = observe_cut_over(site);
    RETURN_IF_ERROR(seen);
    const auto self = std::ranges::find(seen->hosts, site.host.name, &model::HostFacts::name);
    if (!seen->source.facts) {
        return refusal(
            cat("could not check the source ",
                name,
                ": ",
                seen->source.error,
                seen->source.denied ? "; type the statements of \"mmm_site grants\" on the source"
                                    : ""));
    }
    if (self == seen->hosts.end() || !self->facts) {
        return refusal(cat("the server of ", site.host.name, " does not run: mmm_control why"));
    }
    const auto is_good = [&](const model::HostFacts& host) {
        return follows(host, seen->source) &&
               !(wish.discard && site.host.roles.find_host(host.name)->is_known_to_differ());
    };
    if (!is_good(*self)) {
        RETURN_IF_ERROR(fill_this_host(site, wish, *seen, *self));
    }
    std::vector<std::string> left;
    for (const auto& known : site.host.roles.hosts) {
        const auto host = std::ranges::find(seen->hosts, known.name, &model::HostFacts::name);
        if (host == self || (host != seen->hosts.end() && is_good(*host))) {
            continue;
        }
        if (host == seen->hosts.end() || !host->facts ||
            (!wish.discard && !model::is_unfilled(*host->facts))) {
            left.push_back(known.name);
            continue;
        }
        say(cat("# ", known.name, ": mmm_clone"));
        auto cloned = wish.dry_run ? Result<>()
                                   : copies::run_to_end(
                                         {.argv =
                                              {program_path("mmm_clone"),
                                               "--database",
                                               site.settings.resource,
                                               known.name},
                                          .output = STDOUT_FILENO},
                                         copies::was_told_to_end);
        if (!cloned) {
            return refusal(cat(cloned.error().message, "; fix that, then: mmm_site fill"));
        }
    }
    if (!left.empty()) {
        return refusal(
            cat(join(left, ", "),
                ": not filled (unreachable, or has data and does not replicate from the source); "
                "for each host type: mmm_clone HOST"));
    }
    return wish.dry_run ? Result<>() : compare_with_source(site);
}

} // namespace mmm::site
