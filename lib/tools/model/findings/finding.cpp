// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/findings/finding.h"

#include "lib/base/foreign_text.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/host/host_observation.h"
#include "lib/model/server/outside_source.h"
#include "lib/tools/model/findings/ordered_work.h"
#include "lib/tools/model/findings/possible_steps.h"
#include "lib/tools/model/findings/rule.h"
#include "lib/tools/model/findings/same_error.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace mmm::model {

namespace {

void run_rule(Review& at, const Rule& rule)
{
    at.rule = &rule;
    at.host.clear();
    if (rule.check.index() == 0) {
        std::get<0>(rule.check)(at);
        return;
    }
    for (const auto& host : at.roles.hosts) {
        at.host = host.name;
        std::get<1>(rule.check)(at, host);
    }
}

/// The worst finding about writes, and then the one about a failover.
std::string verdict_of(const std::vector<Finding>& findings)
{
    const Finding* worst = nullptr;
    std::string failover;
    for (const auto& each : findings) {
        if (each.headline.empty()) {
            continue;
        }
        if (each.code.starts_with("failover")) {
            failover = cat(" ", each.headline);
        } else if (worst == nullptr || each.weight > worst->weight) {
            worst = &each;
        }
    }
    return cat(worst == nullptr ? "" : worst->headline, failover);
}

} // namespace

KnownBackups Observation::cluster_backups() const
{
    KnownBackups all{backups.backed_up_at.value_or(0), backups.restorable_until.value_or(0)};
    for (const auto& [host, known] : known_backups) {
        all.hear_of(known, taken_at);
        all.take_earlier_setup(known);
        all.max_backup_age = std::max(all.max_backup_age, known.max_backup_age);
        all.max_archive_age = std::max(all.max_archive_age, known.max_archive_age);
    }
    return all;
}

std::vector<Rule> all_rules()
{
    auto all = cluster_rules();
    for (const auto& more :
         {reach_rules(),
          disk_rules(),
          host_rules(),
          client_rules(),
          data_rules(),
          drift_rules(),
          writer_rules(),
          address_rules(),
          last_rules()}) {
        all.append_range(more);
    }
    return all;
}

Assessment assess(const Observation& seen, LocalTime local_time)
{
    Review at{seen, local_time};
    for (const auto& rule : all_rules()) {
        run_rule(at, rule);
        if (!seen.unread.empty()) {
            break; // the first rule has said so
        }
    }
    auto made = std::move(at.made);
    made.verdict = verdict_of(made.findings);
    join_by_error(made.findings);
    excuse_ordered_work(seen, made);
    std::ranges::stable_sort(made.findings, std::greater<>(), [](const Finding& each) {
        return each.is_problem() ? std::pair{each.weight, true}
                                 : std::pair{Weight::note, each.subject == "writer"};
    });
    for (auto& finding : made.findings) {
        made.level = std::max(made.level, finding.level());
        if (databases_in(seen.cluster.configuration).size() > 1) {
            finding.next = finding.next.for_database(seen.roles.database);
        }
    }
    return made;
}

Assessment assess(const ClusterView& cluster, const MmmView& roles, LocalTime local_time)
{
    Observation seen;
    seen.cluster = cluster;
    seen.roles = roles;
    return assess(seen, local_time);
}

std::vector<std::string> warnings_of_show(const ClusterView& cluster, const MmmView& roles)
{
    std::vector<std::string> lines;
    for (const auto& each :
         assess(cluster, roles, [](std::int64_t time) { return cat(time); }).findings) {
        lines.push_back(each.shown);
    }
    for (const auto& host : roles.hosts) {
        lines.push_back(
            host.reachable ? "" : cat("agent on host ", host.name, " is not reachable"));
    }
    std::erase(lines, "");
    return lines;
}

Finding& Review::add(Remark remark)
{
    remark.cause = printable(remark.cause);
    remark.next = as_far_as_possible(std::move(remark.next), seen);
    for (auto& part : remark.next.parts) {
        part.prose = printable(part.prose);
        std::ranges::transform(
            part.command, part.command.begin(), [](const auto& word) { return printable(word); });
    }
    const auto* reason = cause(remark.because, rule->weight);
    Finding added{std::move(remark), rule->code, rule->weight, host};
    added.id = added.root = made.findings.size();
    if (reason != nullptr) {
        added.is_consequence = true;
        added.root = reason->root;
        added.next = {};
    }
    return made.findings.emplace_back(std::move(added));
}

Finding& Review::inform(Remark remark)
{
    auto& added = add(std::move(remark));
    added.weight = Weight::note;
    return added;
}

const Finding* Review::cause(const std::vector<std::string>& names, Weight weight) const
{
    const auto found = std::ranges::find_if(made.findings, [&](const Finding& each) {
        return each.weight != Weight::advice && each.weight >= std::max(weight, Weight::unknown) &&
               (contains(names, each.subject) || contains(names, each.code));
    });
    return found == made.findings.end() ? nullptr : &*found;
}

std::string Review::writer_but(std::string_view trouble) const
{
    const bool has_one = std::ranges::count_if(roles.hosts, &Host::promoted) == 1;
    return has_one ? cat(roles.writer(), " is the writer, but ", trouble, ".") : "";
}

bool Review::lacks_ticket() const
{
    const auto ticket = view.status.tickets.find(site_ticket(roles.database));
    return ticket != view.status.tickets.end() && !ticket->second && roles.writer().empty();
}

bool Review::may_miss_writer() const
{
    const auto is_unseen_master = [](const Host& each) {
        return each.mode == HostMode::master && !each.reachable;
    };
    const auto is_seen_writer = [](const Host& each) { return each.promoted && each.reachable; };
    return !view.status.quorate && std::ranges::any_of(roles.hosts, is_unseen_master) &&
           std::ranges::none_of(roles.hosts, is_seen_writer);
}

std::string Review::why_failed(std::string_view resource, std::string_view node) const
{
    const FailedAction* last = nullptr;
    for (const auto& failure : view.status.failures) {
        if (failure.resource.substr(0, failure.resource.find(':')) == resource &&
            (node.empty() || failure.node == node) &&
            (last == nullptr || last->when < failure.when)) {
            last = &failure;
        }
    }
    return last == nullptr
               ? ""
               : cat(": ", last->task, " failed on ", last->node, ": ", told_reason(*last));
}

const HostFacts* Observation::server(std::string_view host) const
{
    const auto found = std::ranges::find(servers, host, &HostFacts::name);
    return found == servers.end() ? nullptr : &*found;
}

std::vector<DiskSpace> Observation::disks_of(const Host& host) const
{
    const auto found = disks.find(host.name);
    const bool is_measured =
        host.reachable && (host.running || (host.state != HostState::admin_offline &&
                                            starts_databases(cluster, roles)));
    return is_measured && found != disks.end() ? found->second : std::vector<DiskSpace>();
}

bool Observation::keeps_its_delay(const Host& host) const
{
    const auto* own = server(host.name);
    if (host.mode != HostMode::slave || own == nullptr || !own->facts || !own->facts->link) {
        return false;
    }
    // After a restart a host that is behind stays in AWAITING_RECOVERY.
    const auto backlog = host.reported.find("rep_backlog");
    const bool is_only_behind = host.state == HostState::replication_delay ||
                                (host.why() == HostReason::recovery &&
                                 backlog != host.reported.end() && !backlog->second.ok);
    const auto max_backlog =
        parse_number<std::int64_t>(value_of(roles.definition.parameters, "max_backlog"))
            .value_or(StateRules().max_backlog);
    const auto& link = *own->facts->link;
    // While both threads run, the lag is unknown only if the server claims a small one.
    return is_only_behind && link.running() && link.delay_seconds > 0 &&
           link.lag_seconds.value_or(0) <= link.delay_seconds + max_backlog;
}

std::string_view to_text(StatusLevel level)
{
    return std::array{"ok", "unknown", "warning", "critical"}.at(static_cast<std::size_t>(level));
}

StatusLevel level_of(Weight weight)
{
    using enum StatusLevel;
    return std::array{ok, unknown, warning, warning, critical}.at(static_cast<std::size_t>(weight));
}

Json finding_json(const Finding& finding)
{
    const auto* advised = finding.is_problem() ? finding.next.advised() : nullptr;
    return Json::object(
        {{"subject", finding.subject},
         {"cause", finding.cause},
         {"next", Json::text_or_null(finding.next.text())},
         {"is_problem", finding.is_problem()},
         {"code", finding.weight == Weight::note ? Json() : Json(finding.code)},
         {"level", to_text(finding.level())},
         {"host", Json::text_or_null(finding.host)},
         {"command", advised == nullptr ? Json() : Json(advised->command)},
         {"command_host", advised == nullptr ? Json() : Json::text_or_null(advised->host)}});
}

std::vector<Finding> Assessment::problems() const
{
    return {findings.begin(), std::ranges::find_if_not(findings, &Finding::is_problem)};
}

std::map<std::pair<std::string, std::string>, std::vector<Finding>> Assessment::grouped() const
{
    decltype(grouped()) groups;
    for (const auto& each : problems()) {
        groups[{std::string(each.code), each.host}].push_back(each);
    }
    return groups;
}

std::vector<Finding> Assessment::about(std::string_view host) const
{
    std::vector<Finding> wanted;
    for (const auto& each : findings) {
        if (each.is_problem()) {
            wanted.push_back(each);
            std::ranges::copy_if(findings, std::back_inserter(wanted), [&](const Finding& other) {
                return other.root == each.id && other.id != each.id;
            });
        } else if (!std::ranges::contains(wanted, each.id, &Finding::id)) {
            wanted.emplace_back(each).root = each.id;
        }
    }
    std::erase_if(wanted, [&](const Finding& each) {
        const bool is_own_line =
            each.subject == each.host || (each.subject == "readers" && !each.host.empty());
        // The line about the failover has told of its candidate.
        return host.empty() ? each.code == "eligible" && each.host == failover_to
                            : is_own_line && each.host != host;
    });
    return wanted;
}

bool Assessment::may_pass() const
{
    return level != StatusLevel::ok && std::ranges::all_of(findings, [&](const Finding& each) {
               return each.level() < level || each.is_ordered || comes_with_planned_work(each) ||
                      each.code == "fencing_faulty";
           });
}

} // namespace mmm::model
