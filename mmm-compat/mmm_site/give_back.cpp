// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/term/site_terms.h"
#include "lib/node/observe.h"
#include "lib/node/site_store.h"
#include "lib/node/term_store.h"
#include "lib/tools/copies/steps.h"
#include "mmm-compat/mmm_site/site_commands.h"
#include "mmm-compat/mmm_site/site_steps.h"

#include <algorithm>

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
    RETURN_IF_ERROR((*server)->stop_replication());
    RETURN_IF_ERROR((*server)->forget_source());
    RETURN_IF_ERROR((*server)->open_for_writes());
    return events->empty() ? Result<>() : (*server)->run_scheduled_events(true);
}

/// What a hand-back that was broken off has left, and the way on from there.
Error without_writer(const ThisSite& site, const model::HostFacts& source)
{
    const auto last = last_term(site);
    RETURN_IF_ERROR(last);
    constexpr std::string_view nothing = "this cluster has no writer, and so nothing to hand back";
    if (*last && !model::is_outside((*last)->writer)) {
        return refusal(cat(nothing, "; it has written last: first mmm_site reopen"));
    }
    if (!source.facts || !source.facts->read_only ||
        site.host.view.status.tickets.at(site.ticket)) {
        return refusal(std::string(nothing));
    }
    // A replica of another server is closed for good reason: opened, it would be a second writer.
    if (const auto& link = source.facts->link;
        link && link->source_host != site.writer_address() &&
        std::ranges::count(site.host.roles.hosts, link->source_host, &model::Host::address) == 0) {
        return refusal(cat(nothing, "; its source follows ", link->source_host));
    }
    return refusal(
        cat(nothing,
            "; it is a standby, and its source is closed; unless another server writes, type on ",
            source.name,
            ": ",
            opening_by_hand));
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
                " is another cluster, or does not answer; in a cluster type there: mmm_site "
                "promote --close-source"));
    }
    const auto& link = source.facts->link;
    if (!source.facts->read_only || !link || !link->running()) {
        return refusal(cat("the source ", source.name, " is open, or does not replicate"));
    }
    const auto followed =
        std::ranges::find(seen.hosts, link->source_host, &model::HostFacts::address);
    if (!source.facts->uses_gtid && (followed == seen.hosts.end() || followed->name != writer)) {
        return refusal(
            cat("the source ",
                source.name,
                " follows ",
                link->source_host,
                " by file and position; first move the writer there"));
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
    RETURN_IF_ERROR(check_way_back(site, *seen, writer));
    say(cat("# let ", source, " catch up; close ", writer, "; open ", source, " when it has all"));
    if (wish.dry_run) {
        return {};
    }
    auto done = copies::run_steps(
        {[&] { return catch_up(site, writer, source); },
         [&] { return open_master(site).empty() ? Result<>() : ask_to_close(site, writer); },
         [&] { return apply_all_of(site, writer, source, Deadline::after(last_writes_limit)); },
         [&] { return become_standby(site, writer); }});
    if (!done) {
        return refusal(
            cat(done.error().message,
                "; if this cluster is closed: type the command again, or mmm_site reopen"));
    }
    // Only a cluster that has given up its ticket may advise to open the source by hand.
    done = open_source(site);
    if (!done) {
        return refusal(cat(
            done.error().message, "; ", source, " has all writes: type there ", opening_by_hand));
    }
    say(cat(
        "OK: ",
        source,
        " is open; ",
        seen->source.facts->uses_gtid ? "this cluster follows it"
                                      : "for this cluster to follow it: mmm_site fill --discard"));
    return {};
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
        return refusal(cat("this cluster is a standby of ", name, "; see mmm_site promote"));
    }
    const auto source = observe(site, name);
    if (source.denied || (source.facts && !source.facts->read_only)) {
        return refusal(cat(
            "the source ",
            name,
            source.denied ? " lives, and does not let this cluster look" : " is open for writes"));
    }
    std::uint64_t highest = 0;
    for (const auto& host : observe_running(site)) {
        const auto term = mysql::site_term_at(site.settings, host.name, soon());
        // No handover has reached a server whose agent cannot use the table.
        if (!term && term.error().code != Errc::access_denied) {
            return refusal(
                cat("could not read the site term of ",
                    host.name,
                    ": ",
                    term.error().message,
                    "; type the command again when it answers, or is in standby"));
        }
        highest = std::max(highest, term.value_or({}).number);
    }
    say(source.facts ? cat("# ", name, " is closed")
                     : cat("# ",
                           name,
                           " does not answer, as when its site is a standby; that it is not open "
                           "is your word"));
    if (wish.dry_run) {
        return {};
    }
    // Beyond the term that the other site would begin after the handover.
    const auto raised = highest > (*last)->site
                            ? mysql::TermStore(site.settings)
                                  .amend(
                                      (*last)->writer,
                                      [&](model::WriterRecord& term) { term.site = highest + 2; },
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
