// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/survey.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

/// What reads the log from outside the cluster: by address where that tells, else by server_id.
std::vector<std::string> name_outsiders(const WriterSurvey& survey)
{
    auto names = foreign_readers(survey.readers, survey.known_hosts);
    if (names.empty()) {
        for (const auto id : survey.replica_ids) {
            if (!std::ranges::contains(survey.host_ids, id)) {
                names.push_back(cat("server_id ", id));
            }
        }
    }
    return names;
}

/// The writer's connections that are of the cluster's hosts.
struct OwnReplicas {
    unsigned acknowledging = 0;
    /// The host does not confirm the connection, or the connection is dead.
    unsigned unconfirmed = 0;
    /// Departed hosts that are connected all the same: somebody else has started their servers.
    std::vector<std::string> unannounced;
};

OwnReplicas count_own_replicas(const WriterSurvey& survey)
{
    OwnReplicas own;
    unsigned silent_departed = 0;
    for (const auto id : survey.replica_ids) {
        const auto member = std::ranges::find_if(survey.members, [&](const HostFacts& host) {
            return is_connected(host, survey.self) && host.facts->identity.server_id == id;
        });
        const bool is_confirmed = member != survey.members.end();
        const bool acknowledges = is_confirmed && member->facts->semi_sync.replica_enabled;
        const auto departed = survey.departed.find(id);
        if (departed == survey.departed.end()) {
            own.acknowledging += acknowledges ? 1U : 0U;
            own.unconfirmed +=
                !is_confirmed && std::ranges::contains(survey.host_ids, id) ? 1U : 0U;
        } else if (acknowledges || !is_confirmed) {
            own.unannounced.push_back(departed->second);
            silent_departed += is_confirmed ? 0U : 1U;
        }
    }
    own.unconfirmed += std::min(silent_departed, survey.dead_connections);
    return own;
}

/// A server counts the replicas that acknowledge, and lists all replicas with their server_ids.
void find_strangers(const WriterSurvey& survey, WriterFindings& findings)
{
    const auto own = count_own_replicas(survey);
    auto outsiders = name_outsiders(survey);
    for (const auto& host : own.unannounced) {
        outsiders.push_back(cat(host, ", whose server was started by hand"));
    }
    if (outsiders.empty()) {
        return;
    }
    const auto before = survey.self.facts->semi_sync.replicas;
    const auto after = survey.after.semi_sync.replicas;
    if (std::min(before, after) > own.acknowledging + own.unconfirmed) {
        findings.strangers = cat(
            "a replica outside the cluster (", join(outsiders, " or "), ") acknowledges commits");
    }
    findings.is_inconclusive = own.unconfirmed > 0 || before != after;
}

bool is_ahead_of_log(const HostFacts& member, const ServerFacts& writer)
{
    return member.facts &&
           member.facts->executed.beyond_has_writes_of(writer.identity, writer.logged());
}

std::string describe_reset(const std::string& host)
{
    return cat(
        host,
        " has transactions of the writer that are no longer in the writer's binary log (RESET "
        "MASTER?)");
}

/// A host whose log was reset too is safe. That shows only while the host answers, and until the
/// writer's new GTIDs have passed the old ones: from then on every host looks healthy.
void find_reused_gtids(const WriterSurvey& survey, WriterFindings& findings)
{
    if (survey.before_reset.empty()) {
        return;
    }
    const auto& writer = survey.after;
    auto hosts = survey.other_hosts;
    for (const auto& member : survey.members) {
        if (member.facts && !is_ahead_of_log(member, writer) &&
            survey.before_reset.beyond_has_writes_of(writer.identity, writer.logged())) {
            std::erase(hosts, member.name);
        }
    }
    findings.is_reset_judged =
        hosts.empty() || writer.logged().beyond_has_writes_of(writer.identity, {});
    if (findings.is_reset_judged) {
        std::erase_if(hosts, [&](const std::string& host) {
            return contains(survey.with_reused_gtids, host);
        });
        findings.newly_with_reused_gtids = std::move(hosts);
    }
}

/// Empty when the writer's log continues what the member has.
std::string why_cut_off(const HostFacts& member, const WriterSurvey& survey)
{
    const auto& writer = *survey.self.facts;
    const auto& theirs = *member.facts;
    if (const auto purged = writer.purged.ahead_of(theirs.held()); !purged.empty()) {
        return cat(
            member.name,
            " lacks ",
            purged.to_text(),
            ", which the writer's binary log does not have (the log was purged, or a dump has set "
            "GTID_PURGED)");
    }
    return is_ahead_of_log(member, survey.after) || contains(survey.with_reused_gtids, member.name)
               ? describe_reset(member.name)
               : std::string();
}

bool has_all_of(const HostFacts& member, const HostFacts& writer)
{
    if (!is_connected(member, writer) || !why_no_source(*member.facts).empty()) {
        return false;
    }
    return writer.facts->uses_gtid
               ? member.facts->held().covers(writer.facts->logged().of_writers())
               : member.facts->link->received_place >= writer.facts->binlog_place;
}

/// MySQL counts a commit as executed a moment after it has decided not to wait, so that only the
/// place in its log covers all such commits.
bool is_second_copy(const HostFacts& member, const WriterSurvey& survey)
{
    const auto& writer = *survey.self.facts;
    return writer.semi_sync.source_active && survey.after.semi_sync.source_active &&
           has_all_of(member, survey.self) && member.facts->semi_sync.replica_enabled &&
           (writer.family == ServerFamily::mariadb ||
            member.facts->link->received_place >= writer.binlog_place);
}

} // namespace

std::vector<std::string> foreign_readers(
    const std::vector<std::string>& readers, const std::vector<std::string>& known_hosts)
{
    auto foreign = readers;
    std::erase_if(foreign, [&](const std::string& reader) {
        return std::ranges::any_of(known_hosts, [&](const std::string& host) {
            return to_lower(reader).starts_with(to_lower(host) + ".") ||
                   to_lower(reader) == to_lower(host);
        });
    });
    return foreign;
}

bool is_connected(const HostFacts& member, const HostFacts& writer)
{
    return member.facts && member.replicates_from(writer) &&
           member.facts->link->receiver == Receiver::running;
}

WriterFindings judge_survey(const WriterSurvey& survey)
{
    WriterFindings findings;
    find_strangers(survey, findings);
    bool is_any_continued = false;
    for (const auto& member : survey.members) {
        if (!member.facts) {
            continue;
        }
        const auto why = why_cut_off(member, survey);
        if (why.empty()) {
            is_any_continued = true;
            findings.is_covered = findings.is_covered || has_all_of(member, survey.self);
            findings.has_second_copy = findings.has_second_copy || is_second_copy(member, survey);
        } else {
            findings.cut_off.push_back({{why, to_run("mmm_clone {}", member.name)}, member.name});
            findings.broken_log = findings.broken_log.value_or(why);
        }
    }
    // A replica that has left during the survey may have acknowledged later commits.
    if (survey.after.semi_sync.replicas < survey.self.facts->semi_sync.replicas) {
        findings.is_covered = false;
    }
    if (is_any_continued) {
        findings.broken_log = "";
    }
    find_reused_gtids(survey, findings);
    // No healthy slave can help such a master, which would not ask for what it seems to have.
    for (const auto& master : survey.other_masters) {
        if (contains(survey.with_reused_gtids, master) ||
            contains(findings.newly_with_reused_gtids, master)) {
            findings.broken_log = describe_reset(master);
        }
    }
    return findings;
}

WriterRecord amend_term(
    WriterRecord term,
    const WriterFindings& findings,
    Waiting waiting,
    const std::string& log_fault)
{
    if (!findings.strangers.empty() || findings.is_covered) {
        term.strangers = findings.strangers;
    }
    if (term.is_alone() && waiting.wanted == Durability::lossless) {
        const bool is_over = waiting.in_force == Durability::lossless && findings.has_second_copy;
        term.alone_since = is_over ? 0 : term.alone_since;
    } else if (waiting.in_force == Durability::available || findings.is_covered) {
        term.durability = waiting.in_force;
        term.alone_since = 0;
    }
    term.broken_log = log_fault.empty() ? findings.broken_log.value_or(term.broken_log) : log_fault;
    return term;
}

bool update_replicas(WriterRecord& term, const WriterSurvey& survey, bool is_covered)
{
    auto hosts = survey.other_hosts;
    for (const auto& member : survey.members) {
        if (!member.facts) {
            continue;
        }
        hosts.push_back(member.name);
        std::erase(term.absent, member.name);
        auto& known = term.replica(member.name);
        // The agent switches semi-sync on only when it starts the replication.
        const bool is_about_to =
            (known.may_acknowledge || known.left_at != 0) && !is_connected(member, survey.self);
        known.identity = member.facts->identity;
        known.may_acknowledge = member.facts->semi_sync.replica_enabled || is_about_to;
        if (!known.may_acknowledge) {
            term.forget_departure(member.name);
        }
    }
    const auto is_removed = [&](const KnownReplica& known) { return !contains(hosts, known.host); };
    if (is_covered) {
        std::erase_if(term.replicas, is_removed);
        std::erase_if(
            term.left_with, [&](const auto& left) { return !contains(hosts, left.first); });
    }
    return std::ranges::none_of(term.replicas, is_removed);
}

} // namespace mmm::model
