// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/site_statements.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/term/site_terms.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/node/site_store.h"
#include "lib/node/term_store.h"
#include "lib/tools/copies/steps.h"
#include "mmm-compat/mmm_site/site_commands.h"
#include "mmm-compat/mmm_site/site_steps.h"
#include "mmm-compat/mmm_site/site_warnings.h"

#include <algorithm>
#include <array>

namespace mmm::site {

namespace {

constexpr std::chrono::minutes last_writes_limit{2};
constexpr std::string_view opening_by_hand =
    "STOP SLAVE; RESET SLAVE ALL; SET GLOBAL read_only=OFF";

/// From here on the cluster is a standby, whose promotion would ask the source.
Result<> become_standby(const ThisSite& site, const std::string& writer)
{
    const auto last = last_term(site);
    RETURN_IF_ERROR(last);
    RETURN_IF_ERROR(cluster::PacemakerTools().set_ticket(site.ticket, false, soon()));
    if (*last && model::is_outside((*last)->writer)) {
        return {};
    }
    return mysql::TermStore(site.settings)
        .record_source(
            model::term_of_source(site.settings.source, *last, wall_clock_ms()), writer, soon());
}

Result<> open_source(const ThisSite& site)
{
    auto server = mysql::connect_host(site.settings, site.settings.source, soon());
    RETURN_IF_ERROR(server);
    const auto events = (*server)->read_scheduled_events();
    RETURN_IF_ERROR(events);
    RETURN_IF_ERROR(
        mysql::stop_replica(**server, mysql::Threads::both, mysql::ServerAt::other_host));
    RETURN_IF_ERROR((*server)->forget_source());
    RETURN_IF_ERROR((*server)->open_for_writes());
    return events->empty() ? Result<>() : (*server)->run_scheduled_events(true);
}

bool is_own_address(const ThisSite& site, const std::string& address)
{
    return address == site.writer_address() ||
           std::ranges::contains(site.host.roles.hosts, address, &model::Host::address);
}

/// What a hand-back that was broken off has left, and the way on from there.
Error without_writer(const ThisSite& site, const model::HostFacts& source)
{
    const auto last = last_term(site);
    RETURN_IF_ERROR(last);
    constexpr std::string_view nothing = "this cluster has no writer, and so nothing to hand back";
    if (*last && !model::is_outside((*last)->writer)) {
        return refusal(
            cat(nothing,
                "; it was the last site to take writes: first type mmm_site reopen on this host, "
                "which makes this cluster writable again"));
    }
    if (!source.facts || !source.facts->read_only ||
        site.host.view.status.tickets.at(site.ticket)) {
        return refusal(std::string(nothing));
    }
    // A replica of another server is closed for good reason: opened, it would be a second writer.
    if (const auto& link = source.facts->link; link && !is_own_address(site, link->source_host)) {
        return refusal(cat(nothing, "; its source replicates from ", link->source_host));
    }
    return refusal(
        cat(nothing,
            "; it is a standby, and its source is read-only. To make the source writable, first "
            "make sure that no other server takes the writes, then type on ",
            source.name,
            ": ",
            opening_by_hand));
}

/// The source has all writes, and the cluster is closed. Each step may be repeated.
Result<> finish_hand_back(const ThisSite& site, const std::string& writer, bool uses_gtid)
{
    const auto& source = site.settings.source;
    if (const auto done = copies::run_steps(
            {[&] { return become_standby(site, writer); },
             [&] { return open_source(site); },
             [&] { return forget_hand_back(site); }});
        !done) {
        return refusal(
            cat(done.error().message,
                "; ",
                source,
                " has all writes, and may still be read-only: type the command again"));
    }
    say(
        cat("OK: ",
            source,
            " is writable; ",
            uses_gtid ? "this cluster replicates from it"
                      : "to make this cluster replicate from it: mmm_site fill --discard"));
    return {};
}

/// True if a hand-back was interrupted in its last steps, and nothing has happened since.
bool can_finish_hand_back(const ThisSite& site, const model::CutOverSituation& seen)
{
    const auto& source = seen.source.facts;
    if (!source || seen.is_of_cluster || !site.promoted().empty() ||
        site.host.view.status.tickets.at(site.ticket)) {
        return false;
    }
    const auto has_more = [&](const model::HostFacts& host) {
        return host.facts && !host.quarantined &&
               !source->executed.covers(host.facts->executed.of_writers());
    };
    return std::ranges::none_of(seen.hosts, has_more) &&
           (!source->link || is_own_address(site, source->link->source_host));
}

/// A term that cannot be read may be the handover which this site has to get beyond.
Result<std::uint64_t> read_highest_site_term(const ThisSite& site)
{
    constexpr std::array no_such_table{1049U, 1146U};
    std::optional<std::uint64_t> highest;
    for (const auto& host : observe_running(site)) {
        auto connection = mysql::log_in(site.settings, host.name, soon());
        const auto term = connection ? db::read_site_term(*connection) : connection.error();
        if (!term && !(connection &&
                       std::ranges::contains(no_such_table, connection->last_error_number()))) {
            return refusal(
                cat("could not read the site term (which counts site switches) of ",
                    host.name,
                    ": ",
                    term.error().message,
                    connection && term.error().code == Errc::access_denied
                        ? "; type on that host: mmm_config host"
                        : "; type the command again when it answers, or is in standby"));
        }
        highest = std::max(highest.value_or(0), term.value_or({}).number);
    }
    return highest ? Result(*highest) : refusal("no server of this cluster runs: mmm_control why");
}

Result<>
check_way_back(const ThisSite& site, const model::CutOverSituation& seen, const std::string& writer)
{
    const auto& source = seen.source;
    if (writer.empty() && !seen.is_of_cluster) {
        return without_writer(site, source);
    }
    if (!source.facts || seen.is_of_cluster) {
        return refusal(
            cat("the source ",
                source.name,
                " is another cluster, or does not answer; if it is a cluster, type on one of its "
                "hosts: mmm_site promote --close-source; if it is down, type the command again "
                "when it answers"));
    }
    const auto& link = source.facts->link;
    if (!source.facts->read_only || !link || !link->running()) {
        return refusal(
            cat("the source ",
                source.name,
                " is writable, or does not replicate; it must be a read-only replica of this "
                "cluster before it can take the writes back"));
    }
    const auto followed =
        std::ranges::find(seen.hosts, link->source_host, &model::HostFacts::address);
    if (!source.facts->uses_gtid && (followed == seen.hosts.end() || followed->name != writer)) {
        return refusal(
            cat("the source ",
                source.name,
                " replicates from ",
                link->source_host,
                " by file and position, and that is not the writer; first move the writer role to "
                "the host with that address (mmm_control move_role)"));
    }
    return {};
}

} // namespace

Result<> hand_back(const ThisSite& site, const SiteWish& wish)
{
    const auto& source = site.settings.source;
    const auto writer = site.promoted();
    const auto seen = observe_cut_over(site);
    RETURN_IF_ERROR(seen);
    if (const auto former =
            model::host_handing_back(site.host.view.configuration, site.settings.resource);
        !former.empty() && can_finish_hand_back(site, *seen)) {
        say(cat(
            "# an earlier \"mmm_site hand-back\" was interrupted; its last step is now to make ",
            source,
            " writable"));
        return wish.dry_run ? Result<>()
                            : finish_hand_back(site, former, seen->source.facts->uses_gtid);
    }
    RETURN_IF_ERROR(check_way_back(site, *seen, writer));
    say(
        cat("# let ",
            source,
            " catch up; make ",
            writer,
            " read-only; make ",
            source,
            " writable when it has all transactions; if it has events, start its scheduler"));
    warn_of_hand_back(site, writer);
    if (wish.dry_run) {
        return {};
    }
    const auto done = copies::run_steps(
        {[&] { return catch_up(site, writer, source); },
         [&] { return open_master(site).empty() ? Result<>() : ask_to_close(site, writer); },
         [&] { return apply_all_of(site, writer, source, Deadline::after(last_writes_limit)); },
         [&] {
             return cluster::PacemakerTools().set_permanent_attribute(
                 model::attribute_name("hand-back", site.settings.resource), "1", writer, soon());
         }});
    if (!done) {
        return refusal(
            cat(done.error().message,
                "; if this cluster is read-only: type the command again, or mmm_site reopen"));
    }
    return finish_hand_back(site, writer, seen->source.facts->uses_gtid);
}

Result<> reopen(const ThisSite& site, const SiteWish& wish)
{
    const auto& name = site.settings.source;
    if (const auto writer = open_master(site); !writer.empty()) {
        say(cat("OK: ", writer, " is the writer already"));
        return {};
    }
    const auto last = last_term(site);
    RETURN_IF_ERROR(last);
    if (!*last || model::is_outside((*last)->writer)) {
        return refusal(
            cat("this cluster is a standby of ",
                name,
                ", and reopen is only for the site that took writes last; to take the writes over "
                "from the source, use mmm_site promote"));
    }
    const auto source = observe(site, name);
    if (source.denied || (source.facts && !source.facts->read_only)) {
        return refusal(
            cat("the source ",
                name,
                source.denied ? " is running, but denies this cluster access, so it may be writable"
                              : " is writable"));
    }
    const auto highest = read_highest_site_term(site);
    RETURN_IF_ERROR(highest);
    say(source.facts ? cat("# ", name, " is read-only")
                     : cat("# ",
                           name,
                           " does not answer (normal if its site is a standby); you must make sure "
                           "yourself that it takes no writes"));
    if (wish.dry_run) {
        return {};
    }
    // Beyond the term that the other site would begin after the handover.
    const auto raised = *highest > (*last)->site
                            ? mysql::TermStore(site.settings)
                                  .amend(
                                      (*last)->writer,
                                      [&](model::WriterRecord& term) { term.site = *highest + 2; },
                                      soon())
                            : Result<>();
    const auto writer = raised ? open_cluster(site) : raised.error();
    if (writer) {
        say(cat("OK: ", *writer, " is the writer"));
    }
    RETURN_IF_ERROR(writer);
    return {};
}

} // namespace mmm::site
