// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Risks to the data: the hosts' own warnings, comparisons and backups.
#include "lib/base/encoded_field.h"
#include "lib/model/server/error_causes.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/findings/rule.h"

#include <algorithm>

namespace mmm::model {

namespace {

Finding& add_doubt(Review& at, const Host& host, const Doubt& doubt)
{
    const bool is_unchecked = doubt.trouble == Trouble::unchecked;
    auto& found = at.add(
        {host.name,
         doubt.cause,
         !doubt.next.empty() ? doubt.next
         : doubt.error != 0  ? step_for_error(doubt.error, host.name)
                             : to_run("mmm_control plan lose"),
         is_unchecked ? std::vector{host.name} : std::vector<std::string>()});
    if (is_unchecked && doubt.error != 0) {
        found.error = {host.name, doubt.error, {host.name}, "some of its checks cannot run"};
    }
    return found;
}

/// Accounts and tables are replicated, so all hosts may warn of the same one.
void add_shared_doubt(Review& at, const Host& host, const Doubt& doubt)
{
    const auto& all = at.roles.hosts;
    const auto has_it = [&](const Host& each) { return std::ranges::contains(each.doubts, doubt); };
    const auto count = std::ranges::count_if(all, has_it);
    if (count == 1 || count < std::ranges::count_if(all, &Host::running)) {
        add_doubt(at, host, doubt);
    } else if (std::ranges::find_if(all, has_it)->name == host.name) {
        auto& found = add_doubt(at, host, doubt);
        found.subject = "every host";
        found.host.clear();
    }
}

void check_gaps(Review& at, const Host& host)
{
    for (const auto& doubt : host.doubts) {
        if (doubt.trouble == Trouble::gap) {
            add_doubt(at, host, doubt).shown = cat("host ", host.name, ": ", doubt.text());
        }
    }
}

void check_logins(Review& at, const Host& host)
{
    for (const auto& doubt : host.doubts) {
        if (doubt.trouble != Trouble::login) {
            continue;
        }
        const auto* target = at.roles.find_host(doubt.about);
        std::vector<std::string> because{"writer_unreachable"};
        if (target != nullptr && (!target->running || target->state == HostState::hard_offline)) {
            because.push_back(target->name);
        }
        at.add({host.name,
                doubt.cause,
                doubt.next.empty() ? to_run("mmm_control plan lose") : doubt.next,
                because})
            .error = {
            doubt.about,
            doubt.error,
            {host.name},
            cat("a failover needs new connections to ", doubt.about, ", and they fail")};
    }
}

template<bool OfExpiry>
void check_risks(Review& at, const Host& host)
{
    for (const auto& doubt : host.doubts) {
        if (OfExpiry ? doubt.trouble == Trouble::expiry
                     : doubt.trouble == Trouble::risk || doubt.trouble == Trouble::unchecked) {
            add_shared_doubt(at, host, doubt);
        }
    }
}

void check_unchecked_tables(Review& at, const Host& host)
{
    const auto add = [&](const std::string& cause, bool compares_all) {
        at.add({host.name, cause, to_run("mmm_control compare {}", compares_all ? "" : host.name)})
            .shown = cat("host ", host.name, ": ", cause);
    };
    if (host.ring_write) {
        add(describe_ring_write(*host.ring_write), true);
    }
    if (host.crash && host.why() != HostReason::data_in_doubt) {
        add(describe_crash(*host.crash), host.promoted);
    }
    if (host.has_inherited_data() && !host.is_known_to_differ()) {
        add(host.promoted ? "has become the writer with data from before the cluster, which was "
                            "never found equal to that of the other hosts"
                          : std::string(inherited_data_words),
            true);
    }
}

NextStep way_to_equal_data(const Host& host)
{
    if (host.promoted) {
        return to_run("mmm_control compare");
    }
    const auto compare = mention("mmm_control compare {}", host.name);
    const auto rebuild = to_run("mmm_clone {}", host.name);
    return host.comparison->has_reused_gtids
               ? advise("{}; if you have reloaded the host yourself: {}", rebuild, compare)
               : advise("{} lists the rows; fix them and compare again, or {}", compare, rebuild);
}

void check_comparison(Review& at, const Host& host)
{
    if (!host.comparison || (host.has_inherited_data() && !host.is_known_to_differ())) {
        return;
    }
    const auto& last = *host.comparison;
    const auto when = at.local_time(last.at);
    const auto compare = mention("mmm_control compare {}", host.name);
    if (last.result == DataResult::equal) {
        at.inform(
            {host.name,
             cat("its data was equal to that of ",
                 last.reference,
                 " at the last comparison, ",
                 when)});
        return;
    }
    if (last.result == DataResult::incomplete) {
        at.inform(
            {host.name,
             cat("the last comparison with ",
                 last.reference,
                 ", ",
                 when,
                 ", found no difference, but skipped some data"),
             advise("{} lists the skipped data", compare)});
        return;
    }
    auto& found =
        at.add({host.name, describe_difference(last), way_to_equal_data(host), {"writer_suspect"}});
    found.shown = cat("host ", host.name, ": ", found.cause);
    if (found.is_consequence || (last.has_reused_gtids && !host.promoted)) {
        return;
    }
    found.cause += cat(" (compared ", when, ")");
    if (!host.promoted) {
        const bool is_master = host.mode == HostMode::master;
        if (needs_proof(at.roles.without_replica.durability)) {
            found.cause += is_master ? ", so it serves no readers and is not promoted"
                                     : ", so it serves no readers";
        } else if (is_master) {
            found.cause += ", so it is the last choice for the writer";
        }
    }
}

void check_old_data(Review& at, const Host& host)
{
    const auto kept =
        at.view.configuration.permanent(host.name, attribute_name("old-data", at.roles.database));
    if (!kept.empty()) {
        at.add(
            {host.name,
             cat("keeps its data from before a rebuild, which may have rows that no other host "
                 "has: ",
                 decode_field(kept)),
             advise(
                 "if nothing is missing, on {}: {}",
                 host.name,
                 to_run("mmm_restore --remove-old").on(host.name))});
    }
}

void check_events(Review& at, const Host& host)
{
    const auto names = decode_field(
        at.view.status.attribute(host.name, attribute_name("events-off", at.roles.database)));
    if (host.promoted && !names.empty() &&
        parse_boolean(value_of(at.roles.definition.parameters, "events")).value_or(true)) {
        at.add(
            {host.name,
             cat("these scheduled events are off, and may have run on the former writer: ", names),
             cat("for each of them, on ",
                 host.name,
                 ": ALTER DEFINER=... EVENT ... ENABLE, or DISABLE")});
    }
}

/// A missing record is no finding: another tool may take the backups.
void check_backups(Review& at)
{
    if (at.seen.backups.backed_up_at == 0) {
        at.add(
            {"backup",
             "mmm_backup has never succeeded on this host",
             advise("run {} on this host, and read its error", mention("mmm_backup"))});
    }
}

void check_age_of_backups(Review& at)
{
    const auto known = at.seen.cluster_backups();
    if (known.is_backup_late(at.seen.taken_at)) {
        at.add(
            {"backup",
             known.backed_up_at > 0
                 ? formatted(
                       "the last successful backup was at {}", at.local_time(known.backed_up_at))
                 : cat("no backup has succeeded since backups were set up, ",
                       at.local_time(known.backups_since)),
             advise(
                 "run {} on a replica, and read its error; or raise max_backup_age in backup.cnf",
                 mention("mmm_backup"))});
    }
    // Without a writer nothing is written, and nothing archived.
    if (known.is_archive_late(at.seen.taken_at) && !at.roles.writer().empty()) {
        at.add(
            {"backup",
             known.restorable_until > 0
                 ? formatted(
                       "point-in-time recovery only reaches {}",
                       at.local_time(known.restorable_until))
                 : cat("the archive of binary logs has never been restorable since it was set up, ",
                       at.local_time(known.archiving_since)),
             advise(
                 "on {}, run {}, and check that mmm-archive-logs.timer is enabled",
                 at.roles.writer(),
                 to_run("mmm_backup --archive-logs").on(at.roles.writer()))});
    }
}

} // namespace

std::vector<Rule> data_rules()
{
    using enum Weight;
    return {
        {"failover_unverifiable", warning, check_gaps, "A failover could not verify the data"},
        {"login_fails",
         warning,
         check_logins,
         "A login that a failover needs does not work, or a replica could not read the candidate's "
         "binary log"},
        {"expires_soon", advice, check_risks<true>, "A password or certificate expires in 14 days"},
        {"risky_setting",
         advice,
         check_risks<false>,
         "A setting or a table's engine could lose writes, or could not be checked. The finding "
         "ends within a minute of the repair"},
        {"data_unchecked",
         advice,
         check_unchecked_tables,
         "A crash with MyISAM tables or unsynced commits, or a write on a read-only master, may "
         "have changed rows; or a replica has its data from before the cluster"},
        {"data_differs", warning, check_comparison, "The last comparison has found differences"},
        {"old_data_kept",
         advice,
         check_old_data,
         "A rebuild has kept the host's former data, and only a person removes it"},
        {"events_off",
         advice,
         check_events,
         "It is unknown whether some [scheduled events](mysql.md#scheduled-events) should run"},
        {"backup_failing", advice, check_backups, "No backup on this node has ever succeeded"},
        {"backup_behind",
         advice,
         check_age_of_backups,
         "The last good backup or the last archived log is older than "
         "[`backup.cnf`](backup.md#setting-it-up) allows, or the first one is overdue"},
    };
}

} // namespace mmm::model
