// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/survey.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

/// A server counts the replicas that acknowledge, and does not say which they are. The connection
/// of a lost member lingers for minutes, so each connection from a member's address that no member
/// owns up to may be one of those counted.
std::string find_strangers(const WriterSurvey& survey)
{
    const auto foreign = foreign_readers(survey.readers, survey.known_hosts);
    std::ptrdiff_t connected = 0;
    std::ptrdiff_t acknowledging = 0;
    for (const auto& member : survey.members) {
        if (is_connected(member, survey.self)) {
            ++connected;
            acknowledging += member.facts->semi_sync.replica_enabled ? 1 : 0;
        }
    }
    const auto lingering =
        std::max<std::ptrdiff_t>(std::ssize(survey.readers) - std::ssize(foreign) - connected, 0);
    const auto counted =
        std::min(survey.self.facts->semi_sync.replicas, survey.after.semi_sync.replicas);
    if (foreign.empty() || std::cmp_less_equal(counted, acknowledging + lingering)) {
        return {};
    }
    return cat("a replica outside the cluster (", join(foreign, " or "), ") acknowledges commits");
}

/// find_strangers() may have credited a stranger's acknowledgements to a member: to one that did
/// not answer in time, or that has not yet noticed the end of its connection.
bool may_hide_stranger(const WriterSurvey& survey)
{
    const auto foreign = foreign_readers(survey.readers, survey.known_hosts);
    const auto reads_log = [&](const HostFacts& host) { return is_connected(host, survey.self); };
    const auto connected = std::ranges::count_if(survey.members, reads_log);
    const bool adds_up = std::ssize(survey.readers) - std::ssize(foreign) == connected &&
                         survey.self.facts->semi_sync.replicas == survey.after.semi_sync.replicas;
    return !foreign.empty() && !adds_up;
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

/// Once the writer's new GTIDs have passed those of a host, the host looks like a healthy replica,
/// so the finding must go on record before. A reset of all hosts while nobody writes reuses
/// nothing.
std::vector<std::string> find_reused_gtids(const WriterSurvey& survey)
{
    const auto& writer = survey.after;
    std::vector<std::string> hosts;
    if (!survey.was_log_reset || !writer.executed.beyond_has_writes_of(writer.identity, {})) {
        return hosts;
    }
    auto unseen = survey.other_masters;
    for (const auto& member : survey.members) {
        std::erase(unseen, member.name);
        if (!member.facts) {
            unseen.push_back(member.name);
        } else if (
            is_ahead_of_log(member, writer) && !contains(survey.with_reused_gtids, member.name)) {
            hosts.push_back(member.name);
        }
    }
    // Only with the first finding: later a host may be down because it is being cloned.
    if (!hosts.empty() && survey.with_reused_gtids.empty()) {
        hosts.insert(hosts.end(), unseen.begin(), unseen.end());
    }
    return hosts;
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
               ? member.facts->held().covers(writer.facts->executed.of_writers())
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
    findings.strangers = find_strangers(survey);
    findings.is_inconclusive = may_hide_stranger(survey);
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
            findings.cut_off.push_back(cat(why, "; mmm_clone ", member.name));
            findings.broken_log = findings.broken_log.value_or(why);
        }
    }
    if (is_any_continued) {
        findings.broken_log = "";
    }
    findings.newly_with_reused_gtids = find_reused_gtids(survey);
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

} // namespace mmm::model
