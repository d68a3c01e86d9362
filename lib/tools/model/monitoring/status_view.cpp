// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/monitoring/status_view.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/data_findings.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/control/transfer_findings.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace mmm::model {

namespace {

/// In the largest unit that still gives two or more.
std::string status_age(std::int64_t seconds)
{
    constexpr std::int64_t per_minute = 60;
    constexpr std::int64_t per_hour = 60 * per_minute;
    constexpr std::int64_t per_day = 24 * per_hour;
    if (seconds < 2 * per_minute) {
        return cat(std::max<std::int64_t>(seconds, 0), " s ago");
    }
    if (seconds < 2 * per_hour) {
        return cat(seconds / per_minute, " min ago");
    }
    return seconds < 2 * per_day ? cat(seconds / per_hour, " h ago")
                                 : cat(seconds / per_day, " days ago");
}

/// "MariaDB 10.11.6" for "10.11.6-MariaDB-log".
std::optional<std::string> status_version(const std::string& reported_version)
{
    const auto series = series_of_version(reported_version);
    if (!series) {
        return reported_version.empty() ? std::nullopt : std::optional(reported_version);
    }
    return cat(
        series->family == ServerFamily::mysql ? "MySQL " : "MariaDB ",
        reported_version.substr(0, reported_version.find('-')));
}

class StatusMaker {
public:
    StatusMaker(
        const ClusterSnapshot& snapshot,
        const ClusterView& view,
        const MmmView& roles,
        const StatusExtras& extras)
        : snapshot_(snapshot)
        , view_(view)
        , roles_(roles)
        , extras_(extras)
    {
    }

    StatusView make(LocalTime local_time) &&
    {
        made_.taken_at = snapshot_.taken_at;
        made_.reachable = true;
        made_.resource = snapshot_.resource;
        made_.level = StatusLevel::ok;
        made_.mode = snapshot_.mode;
        made_.writer = snapshot_.writer;
        made_.standby_of = snapshot_.standby_of;
        add_explanations(local_time);
        for (const auto& seen : snapshot_.hosts) {
            add_row(seen);
        }
        if (!extras_.not_asked.empty()) {
            warn(
                StatusLevel::unknown,
                {"cluster",
                 cat("the servers were not queried: ", extras_.not_asked),
                 extras_.way_to_ask});
        }
        add_votes();
        add_fencing();
        add_backup();
        add_comparisons();
        made_.verdict = judge_writer();
        if (!made_.writer.empty()) {
            made_.verdict += cat(" ", judge_failover());
        } else if (made_.standby_of.empty()) {
            made_.failover = Outcome::stops;
        }
        std::ranges::stable_sort(problems_, std::greater<>(), &Problem::level);
        for (auto& problem : problems_) {
            made_.warnings.push_back(std::move(problem.finding));
        }
        return std::move(made_);
    }

private:
    struct Problem {
        StatusLevel level = StatusLevel::warning;
        Finding finding;
    };

    void worsen(StatusLevel level) { made_.level = std::max(made_.level, level); }

    [[nodiscard]] bool is_listed(const Finding& finding) const
    {
        return std::ranges::any_of(problems_, [&](const Problem& each) {
            return each.finding.subject == finding.subject && each.finding.cause == finding.cause;
        });
    }

    [[nodiscard]] bool has_problem(const std::string& subject) const
    {
        return std::ranges::any_of(
            problems_, [&](const Problem& each) { return each.finding.subject == subject; });
    }

    void warn(StatusLevel level, Finding finding)
    {
        worsen(level);
        if (!is_listed(finding)) {
            problems_.push_back({level, std::move(finding)});
        }
    }

    /// The problems that "mmm_control why" names.
    void add_explanations(LocalTime local_time)
    {
        const auto transfers = explain_transfers(view_.status);
        auto findings = explain(view_, roles_, {}, local_time);
        // A transfer explains everything else that is wrong with its host.
        std::erase_if(findings, [&](const Finding& finding) {
            return std::ranges::count(transfers, finding.subject, &Finding::subject) > 0;
        });
        for (const auto& more :
             {transfers,
              explain_restarts(view_, roles_),
              explain_data(roles_, snapshot_.taken_at)}) {
            findings.insert(findings.end(), more.begin(), more.end());
        }
        for (auto& finding : findings) {
            if (finding.is_problem) {
                warn(StatusLevel::warning, std::move(finding));
            }
        }
    }

    [[nodiscard]] std::string host_attribute(const Host& host, Stored what) const
    {
        const auto node = std::ranges::find(view_.status.nodes, host.name, &ClusterNode::name);
        return node == view_.status.nodes.end() || !host.running || !host.reachable
                   ? std::string()
                   : value_of(node->attributes, attribute_name(what, roles_.database));
    }

    /// Null when there is no writer.
    [[nodiscard]] const SnapshotHost* find_writer() const
    {
        const auto found = std::ranges::find_if(snapshot_.hosts, [&](const SnapshotHost& each) {
            return each.host.name == snapshot_.writer;
        });
        return found == snapshot_.hosts.end() ? nullptr : &*found;
    }

    void fill_replication(StatusRow& row, const Host& host, const ServerFacts& server) const
    {
        const auto link = std::ranges::find(snapshot_.links, host.name, &SnapshotLink::host);
        if (link == snapshot_.links.end()) {
            row.source = "";
            row.replicating = false;
            row.acknowledging = false;
            return;
        }
        row.source = link->source;
        row.replicating = link->link.running();
        row.lag_seconds = link->link.running() ? link->link.lag_seconds : std::nullopt;
        // The replica's setting takes effect only when the replica connects, so the writer's count
        // of semi-sync replicas is checked too.
        const auto* source = find_writer();
        row.acknowledging =
            source != nullptr && !host.promoted && link->source == snapshot_.writer &&
            link->link.receiver == Receiver::running && server.semi_sync.replica_enabled &&
            host.bystander.empty() && (!source->server || source->server->semi_sync.replicas > 0);
    }

    void add_row(const SnapshotHost& seen)
    {
        const auto& host = seen.host;
        StatusRow row;
        row.host = host.name;
        row.address = host.address;
        row.role = host.mode == HostMode::master ? StatusRole::candidate : StatusRole::replica;
        if (host.promoted) {
            row.role = StatusRole::writer;
        }
        row.state = host.state;
        row.reason = host.reason;
        row.quarantined = seen.quarantined;
        row.running = host.running;
        row.answers = seen.answers;
        const auto reported_version = host_attribute(host, "version");
        row.version = status_version(seen.server ? seen.server->version : reported_version);
        // An agent that reports no version reports no settings either.
        if (!reported_version.empty()) {
            row.pending_restart = parse_waiting_settings(host_attribute(host, "settings"));
        }
        row.addresses = roles_on(roles_, host.name);
        row.comparison = host.comparison;
        if (seen.server) {
            fill_replication(row, host, *seen.server);
        }
        row.level = judge_state(host);
        row.level = std::max(row.level, judge_server(seen, row));
        worsen(row.level);
        made_.rows.push_back(std::move(row));
    }

    StatusLevel judge_state(const Host& host)
    {
        if (host.state != HostState::online && !has_problem(host.name)) {
            warn(
                StatusLevel::warning,
                {host.name,
                 cat("the host is ",
                     to_text(host.state),
                     host.reason.empty() ? "" : ": ",
                     host.reason),
                 cat("mmm_control checks ", host.name)});
        }
        if (host.promoted && (!host.reachable || host.commit_wait)) {
            return StatusLevel::critical;
        }
        return has_problem(host.name) ? StatusLevel::warning : StatusLevel::ok;
    }

    /// What the server says now, which the host's report may not show yet.
    StatusLevel judge_server(const SnapshotHost& seen, const StatusRow& row)
    {
        const auto& name = row.host;
        const auto found = [&](StatusLevel level, std::string cause, std::string next) {
            warn(level, {name, std::move(cause), std::move(next)});
            return level;
        };
        if (seen.answers == false) {
            const auto error = value_of(extras_.server_errors, name);
            return found(
                StatusLevel::warning,
                cat("the server could not be queried", error.empty() ? "" : ": ", error),
                cat("mmm_control checks ", name));
        }
        if (!seen.server) {
            return StatusLevel::unknown;
        }
        if (seen.server->read_only == seen.host.promoted) {
            return found(
                StatusLevel::critical,
                seen.host.promoted ? "the host is the writer, but its server is read-only"
                                   : "the server is writable, but the host is not the writer",
                cat("wait if a switchover is running; otherwise: mmm_control why ", name));
        }
        if (!seen.host.promoted && !snapshot_.writer.empty() && row.state == HostState::online &&
            row.replicating == false) {
            return found(
                StatusLevel::warning,
                "replication is not running",
                cat("SHOW REPLICA STATUS on ", name, " names the cause"));
        }
        return StatusLevel::ok;
    }

    /// Hosts have their rows; a node that only votes has none.
    void warn_of_absent_voters()
    {
        for (const auto& node : view_.status.nodes) {
            if (node.member && !node.online && roles_.find_host(node.name) == nullptr) {
                warn(
                    StatusLevel::warning,
                    {"cluster",
                     cat("the node ", node.name, " is offline, so its vote is missing"),
                     cat("pcs cluster start ", node.name)});
            }
        }
    }

    StatusFact count_votes(const Votes& votes)
    {
        StatusVotes count{
            .expected = votes.expected, .needed = votes.needed, .device = votes.device};
        for (const auto& member : votes.members) {
            count.present += member.votes;
            count.device_votes = count.device_votes || member.has_device;
        }
        count.present += count.device_votes ? votes.device : 0;
        made_.votes = count;
        auto text =
            cat(count.present,
                " of ",
                count.expected,
                " present, ",
                count.needed,
                " needed for quorum");
        if (count.device_votes) {
            text += "; the quorum device votes";
        } else if (count.device > 0) {
            text += "; the quorum device does not vote";
            warn(
                StatusLevel::warning,
                {"cluster",
                 "the quorum device does not vote",
                 "corosync-qdevice-tool -s shows the connection to the device"});
        }
        return {
            "Votes",
            std::move(text),
            count.present < count.expected ? StatusLevel::warning : StatusLevel::ok};
    }

    void add_votes()
    {
        made_.quorate = snapshot_.quorate;
        warn_of_absent_voters();
        auto fact = extras_.votes ? count_votes(*extras_.votes)
                                  : StatusFact{
                                        "Votes",
                                        cat("unknown: ", extras_.votes.error().message),
                                        StatusLevel::unknown};
        if (!snapshot_.quorate) {
            fact.text = cat("NO QUORUM; ", fact.text);
            fact.level = StatusLevel::critical;
        }
        worsen(fact.level);
        made_.facts.push_back(std::move(fact));
    }

    void add_fencing()
    {
        const auto fencing = view_fencing(view_);
        std::vector<std::string> words;
        if (!fencing.enabled) {
            made_.fencing = StatusFencing::off;
            words.emplace_back("off (stonith-enabled=false)");
        } else if (!fencing.configured) {
            made_.fencing = StatusFencing::not_configured;
            words.emplace_back("no device is configured");
        } else if (fencing.works()) {
            made_.fencing = StatusFencing::ready;
            words.emplace_back("configured for every host");
        } else {
            made_.fencing = StatusFencing::faulty;
            for (const auto& device : fencing.stopped) {
                words.push_back(cat("the device ", device, " is stopped"));
            }
            for (const auto& host : fencing.uncovered) {
                words.push_back(cat("no device can fence ", host));
            }
            for (const auto& host : fencing.failed) {
                words.push_back(cat("the last attempt to fence ", host, " failed"));
                warn(
                    StatusLevel::warning,
                    {"cluster",
                     words.back(),
                     cat("repair the fencing device, then pcs stonith history cleanup ", host)});
            }
        }
        const auto level = fencing.works() ? StatusLevel::ok : StatusLevel::warning;
        worsen(level);
        made_.facts.push_back({"Fencing", join(words, "; "), level});
    }

    /// A missing record leaves the verdict alone: another host or another tool may take backups.
    void add_backup()
    {
        const auto& taken = snapshot_.backups.backed_up_at;
        StatusFact fact{
            "Last backup", "unknown: mmm_backup has taken none on this host", StatusLevel::unknown};
        if (taken && *taken > 0) {
            made_.backup_age_seconds = std::max<std::int64_t>(snapshot_.taken_at - *taken, 0);
            fact.text = status_age(*made_.backup_age_seconds);
            fact.level = StatusLevel::ok;
        } else if (taken) {
            fact.text = "none: mmm_backup has never succeeded on this host";
            fact.level = StatusLevel::warning;
            warn(
                fact.level,
                {"backup",
                 "mmm_backup has never succeeded on this host",
                 "run mmm_backup again, and read its error"});
        }
        made_.facts.push_back(std::move(fact));
    }

    /// explain_data() has the warnings. Data that was never compared leaves the verdict alone.
    void add_comparisons()
    {
        StatusFact fact{.label = "Data compared"};
        std::vector<std::string> words;
        std::vector<std::string> never;
        for (const auto& host : roles_.hosts) {
            if (!host.comparison) {
                if (!host.promoted) {
                    never.push_back(host.name);
                }
                continue;
            }
            const auto& last = *host.comparison;
            std::string_view relation = " equal to ";
            if (last.result == DataResult::differs) {
                relation = " DIFFERS from ";
                fact.level = StatusLevel::warning;
            } else if (last.result == DataResult::incomplete) {
                relation = " only partly compared with ";
                fact.level = std::max(fact.level, StatusLevel::unknown);
            }
            const auto age = status_age(snapshot_.taken_at - last.at);
            words.push_back(cat(host.name, relation, last.reference, ", ", age));
        }
        if (words.empty() || !never.empty()) {
            words.push_back(cat(
                words.empty() ? "" : cat(join(never, ", "), " "), "never (mmm_control compare)"));
            fact.level = std::max(fact.level, StatusLevel::unknown);
        }
        fact.text = join(words, "; ");
        made_.facts.push_back(std::move(fact));
    }

    /// The end of "M1 is the writer, but ..."; empty when nothing keeps clients from writing.
    [[nodiscard]] std::string obstacle_to_writes(const SnapshotHost& seen) const
    {
        const auto& host = seen.host;
        if (!host.reachable) {
            return "has dropped out of the cluster";
        }
        if (!snapshot_.quorate) {
            return "the cluster has no quorum";
        }
        if (host.commit_wait) {
            return "its commits are blocked";
        }
        if (seen.server && seen.server->read_only) {
            return "its server is read-only";
        }
        for (const auto& role : roles_.roles) {
            for (const auto& address : role.addresses) {
                if (role.follows_promoted && !contains(address.hosts, host.name)) {
                    return cat("does not have ", address.address);
                }
            }
        }
        return {};
    }

    std::string judge_writer()
    {
        const auto* seen = find_writer();
        if (seen == nullptr && !snapshot_.standby_of.empty()) {
            return cat("This cluster is a read-only standby of ", snapshot_.standby_of, ".");
        }
        if (seen == nullptr) {
            worsen(StatusLevel::critical);
            return "No host is the writer, so clients cannot write.";
        }
        if (std::ranges::count_if(roles_.hosts, &Host::promoted) > 1) {
            worsen(StatusLevel::critical);
            return "More than one host is promoted.";
        }
        const auto& name = snapshot_.writer;
        if (const auto obstacle = obstacle_to_writes(*seen); !obstacle.empty()) {
            worsen(StatusLevel::critical);
            return cat(name, " is the writer, but ", obstacle, ".");
        }
        return cat(
            name,
            " is the writer",
            seen->answers == false ? ", but its server could not be queried." : ".");
    }

    /// The forecast repeats what other warnings say of servers that were not queried.
    [[nodiscard]] bool is_repetition(const Finding& objection) const
    {
        const auto row = std::ranges::find(made_.rows, objection.subject, &StatusRow::host);
        const bool is_silent = row != made_.rows.end() && row->answers == false;
        return is_listed(objection) || (is_silent && made_.failover == Outcome::unknown) ||
               (!extras_.not_asked.empty() && objection.next == extras_.way_to_ask);
    }

    void add_objections(StatusLevel level)
    {
        worsen(level);
        const auto& forecast = extras_.writer_loss;
        const auto details = cat("mmm_control plan lose ", snapshot_.writer);
        if (!forecast) {
            warn(
                level,
                {"failover",
                 cat("the cluster is not known to survive the loss of ", snapshot_.writer),
                 details});
            return;
        }
        for (const auto& objection : forecast->objections) {
            if (!is_repetition(objection)) {
                warn(
                    level,
                    {"failover", cat(objection.subject, ": ", objection.cause), objection.next});
            }
        }
        if (forecast->outcome == Outcome::loses && forecast->at_risk) {
            for (const auto& risk : *forecast->at_risk) {
                warn(level, {"failover", cat("could lose ", risk), details});
            }
        }
    }

    std::string judge_failover()
    {
        const auto& forecast = extras_.writer_loss;
        made_.failover = forecast ? forecast->outcome : snapshot_.writer_loss;
        made_.failover_to =
            forecast && forecast->is_scheduled ? forecast->writer : snapshot_.next_writer;
        const auto target = made_.failover_to.empty() ? "" : cat(" to ", made_.failover_to);
        switch (made_.failover) {
        case Outcome::survives:
            return cat("A failover", target, " would work now.");
        case Outcome::loses:
            add_objections(StatusLevel::warning);
            return cat("A failover", target, " could lose committed transactions.");
        case Outcome::stops:
            add_objections(StatusLevel::warning);
            return cat("If ", snapshot_.writer, " failed now, writes would stop.");
        case Outcome::unknown:
            break;
        }
        add_objections(StatusLevel::unknown);
        return "Whether a failover would work is unknown.";
    }

    const ClusterSnapshot& snapshot_;
    const ClusterView& view_;
    const MmmView& roles_;
    const StatusExtras& extras_;
    StatusView made_;
    std::vector<Problem> problems_;
};

} // namespace

StatusView make_status_view(
    const ClusterSnapshot& snapshot,
    const ClusterView& cluster_view,
    const MmmView& roles,
    const StatusExtras& extras,
    LocalTime local_time)
{
    if (snapshot.reachable) {
        return StatusMaker(snapshot, cluster_view, roles, extras).make(local_time);
    }
    StatusView blind;
    blind.taken_at = snapshot.taken_at;
    blind.resource = snapshot.resource;
    blind.verdict = "The state of the cluster could not be read on this host.";
    blind.warnings.push_back(
        {"cluster", snapshot.error, "pcs status, on this host and on another one"});
    return blind;
}

} // namespace mmm::model
