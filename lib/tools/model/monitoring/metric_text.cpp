// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/monitoring/metric_text.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/model/cluster/cluster_fencing.h"

#include <array>
#include <iterator>
#include <utility>
#include <variant>

namespace mmm::model {

namespace {

using Labels = std::vector<std::pair<std::string_view, std::string>>;

std::string escaped(std::string_view text)
{
    std::string out;
    for (const char c : printable_lines(text)) {
        if (c == '\n') {
            out += "\\n";
        } else {
            out += c == '"' || c == '\\' ? cat('\\', c) : std::string(1, c);
        }
    }
    return out;
}

/// Milliseconds as seconds: "1.250".
std::string seconds(std::int64_t milliseconds)
{
    constexpr std::int64_t thousand = 1000;
    const auto rest = std::to_string(thousand + milliseconds % thousand).substr(1);
    return cat(milliseconds / thousand, ".", rest);
}

/// The samples of one metric.
struct Samples {
    std::string_view name;
    std::string_view version;
    Labels common;
    Labels of_cluster;
    std::string text = {};

    void add(Labels labels, std::string_view value)
    {
        labels.insert(labels.begin(), common.begin(), common.end());
        labels.insert(labels.begin(), of_cluster.begin(), of_cluster.end());
        std::vector<std::string> pairs;
        for (const auto& [label, content] : labels) {
            pairs.push_back(cat(label, "=\"", escaped(content), "\""));
        }
        text += cat(name, "{", join(pairs, ","), "} ", value, "\n");
    }

    void add(const Labels& labels, std::integral auto value)
    {
        add(labels, cat(static_cast<std::int64_t>(value)));
    }
};

struct Metric {
    std::string_view name;
    std::string_view labels; ///< besides those of resource and cluster, for the table
    std::string_view help;
    /// The second kind is called for each host, whose name becomes a label.
    std::
        variant<void (*)(const ClusterSnapshot&, Samples&), void (*)(const SnapshotHost&, Samples&)>
            sample;

    [[nodiscard]] const char* type() const
    {
        return name.ends_with("_total") ? "counter" : "gauge";
    }
};

constexpr std::array modes{
    std::pair{MonitorMode::active, "active"},
    std::pair{MonitorMode::manual, "manual"},
    std::pair{MonitorMode::wait, "wait"},
    std::pair{MonitorMode::passive, "passive"}};

constexpr std::array states{
    HostState::online,
    HostState::admin_offline,
    HostState::hard_offline,
    HostState::awaiting_recovery,
    HostState::replication_fail,
    HostState::replication_delay,
    HostState::unknown};

std::string mode_of(const Host& host)
{
    return host.mode == HostMode::master ? "master" : "slave";
}

Labels of_link(const SnapshotLink& link)
{
    return {{"host", link.host}, {"source", link.source}};
}

using Snapshot = ClusterSnapshot;

const std::array node_metrics{
    Metric{
        "mmm_build_info",
        "version",
        "1; the label is the version of mmm_metrics.",
        [](const Snapshot&, Samples& out) { out.add({{"version", std::string(out.version)}}, 1); }},
    Metric{
        "mmm_snapshot_timestamp_seconds",
        "",
        "When the cluster's state was read.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.taken_at); }},
    Metric{
        "mmm_cluster_reachable",
        "",
        "1 when Pacemaker answers on this node; if not, the cluster's state is missing, but the "
        "history of writer changes is still reported.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.reachable); }},
    Metric{
        "mmm_verdict",
        "level",
        "1 for the first word of mmm_control status, 0 for the others: ok, unknown, warning, "
        "critical.",
        [](const Snapshot& seen, Samples& out) {
            using enum StatusLevel;
            for (const auto level : {ok, unknown, warning, critical}) {
                out.add({{"level", std::string(to_text(level))}}, level == seen.assessment.level);
            }
        }},
    Metric{
        "mmm_maintenance",
        "",
        "1 while mmm_control status says MAINTENANCE: a switchover or a restart is running, and "
        "goes well.",
        [](const Snapshot& seen, Samples& out) {
            out.add({}, seen.assessment.is_maintenance && seen.assessment.level == StatusLevel::ok);
        }},
    Metric{
        "mmm_finding",
        "code, level, host",
        "How many problems of this code mmm_control status lists; no sample for none.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& [key, all] : seen.assessment.grouped()) {
                const std::string level(to_text(all.front().level()));
                out.add({{"code", key.first}, {"level", level}, {"host", key.second}}, all.size());
            }
        }},
};

const std::array cluster_metrics{
    Metric{
        "mmm_cluster_quorate",
        "",
        "1 when this node's part of the cluster has quorum.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.cluster.status.quorate); }},
    Metric{
        "mmm_cluster_mode",
        "mode",
        "1 for the mode of the cluster, 0 for the others.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& [mode, name] : modes) {
                out.add({{"mode", name}}, mode == seen.roles.mode);
            }
        }},
    Metric{
        "mmm_cluster_has_writer",
        "",
        "1 when the database is promoted on some host.",
        [](const Snapshot& seen, Samples& out) {
            out.add({}, seen.roles.writer().empty() ? 0 : 1);
        }},
    Metric{
        "mmm_cluster_commit_wait_seconds",
        "",
        "How long commits on the writer have been blocked; 0 when they are not blocked; absent "
        "when unknown.",
        [](const Snapshot& seen, Samples& out) {
            if (seen.commit_wait_seconds) {
                out.add({}, *seen.commit_wait_seconds);
            }
        }},
    Metric{
        "mmm_cluster_has_one_copy",
        "",
        "1 while the last writer has commits that no replica has (without_replica=continue).",
        [](const Snapshot& seen, Samples& out) {
            out.add({}, !seen.roles.without_replica.alone.empty());
        }},
    Metric{
        "mmm_cluster_standby",
        "source",
        "1 while the cluster is a standby that replicates from this external source, and so needs "
        "no writer.",
        [](const Snapshot& seen, Samples& out) {
            if (!seen.roles.standby_of().empty()) {
                out.add({{"source", seen.roles.standby_of()}}, 1);
            }
        }},
    Metric{
        "mmm_cluster_survives_writer_loss",
        "",
        "1 when the cluster is known to survive the loss of its writer's host with all "
        "acknowledged writes.",
        [](const Snapshot& seen, Samples& out) {
            out.add({}, seen.assessment.failover == Outcome::survives);
        }},
    Metric{
        "mmm_cluster_writer_loss_forecast",
        "outcome",
        "1 for the expected outcome if the writer's host were lost now, 0 for the others: "
        "survives, loses, unknown, stops.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto outcome : all_outcomes) {
                out.add(
                    {{"outcome", std::string(to_text(outcome))}},
                    outcome == seen.assessment.failover);
            }
        }},
    Metric{
        "mmm_cluster_writer_loss_seconds",
        "",
        "For how long writes would stop if the writer's host were lost now, without the time of "
        "the "
        "fencing device; absent unless a failover is expected to work.",
        [](const Snapshot& seen, Samples& out) {
            if (const auto time = seen.assessment.failover_time) {
                out.add({}, seconds(time->count()));
            }
        }},
    Metric{
        "mmm_cluster_fencing_works",
        "",
        "1 when fencing is on, each host has a running fencing device, and the last attempt "
        "succeeded.",
        [](const Snapshot& seen, Samples& out) {
            out.add({}, view_fencing(seen.cluster).works());
        }},
};

template<std::uint64_t DiskSpace::* Bytes>
void sample_disks(const Snapshot& seen, Samples& out)
{
    for (const auto& host : seen.roles.hosts) {
        for (const auto& disk : seen.disks_of(host)) {
            out.add({{"host", host.name}, {"directory", disk.directory}}, disk.*Bytes);
        }
    }
}

const std::array host_metrics{
    Metric{
        "mmm_host_info",
        "host, address, mode",
        "Always 1; the labels are the host's address and mode.",
        [](const SnapshotHost& each, Samples& out) {
            out.add({{"address", each.host.address}, {"mode", mode_of(each.host)}}, 1);
        }},
    Metric{
        "mmm_host_state",
        "host, state",
        "1 for the state of the host, 0 for the others.",
        [](const SnapshotHost& each, Samples& out) {
            for (const auto state : states) {
                out.add({{"state", std::string(to_text(state))}}, each.host.state == state);
            }
        }},
    Metric{
        "mmm_host_state_since_timestamp_seconds",
        "host",
        "When the state of the host last changed, as reported by the host.",
        [](const SnapshotHost& each, Samples& out) {
            if (each.host.state_since) {
                out.add({}, *each.host.state_since);
            }
        }},
    Metric{
        "mmm_host_quarantined",
        "host",
        "1 when the host is quarantined: it does not replicate until an operator acts.",
        [](const SnapshotHost& each, Samples& out) { out.add({}, each.quarantined); }},
    Metric{
        "mmm_host_doubts",
        "host, kind",
        "Number of the host's warnings about possible data loss; kind gap means that the next "
        "promotion could not verify that the new writer has all committed transactions.",
        [](const SnapshotHost& each, Samples& out) {
            const auto count = [&](auto... kinds) {
                return (std::ranges::count(each.host.doubts, kinds, &Doubt::trouble) + ...);
            };
            if (each.host.running) {
                out.add({{"kind", "gap"}}, count(Trouble::gap));
                out.add(
                    {{"kind", "risk"}},
                    count(Trouble::risk, Trouble::expiry, Trouble::login, Trouble::unchecked));
            }
        }},
    Metric{
        "mmm_host_failed_logins",
        "host",
        "How many of the logins that a failover needs have failed from this host.",
        [](const SnapshotHost& each, Samples& out) {
            if (each.host.running) {
                out.add({}, std::ranges::count(each.host.doubts, Trouble::login, &Doubt::trouble));
            }
        }},
    Metric{
        "mmm_host_expiry_timestamp_seconds",
        "host, kind, name",
        "When a password or certificate that the cluster needs expires; 0 for a password that was "
        "expired by hand.",
        [](const SnapshotHost& each, Samples& out) {
            for (const auto& expiry : each.host.expiries) {
                out.add(
                    {{"kind", expiry.is_password ? "password" : "certificate"},
                     {"name", expiry.name}},
                    expiry.at);
            }
        }},
    Metric{
        "mmm_host_data_compared_timestamp_seconds",
        "host, result",
        "When mmm_control compare last compared the host's data; the result is equal, differs or "
        "incomplete.",
        [](const SnapshotHost& each, Samples& out) {
            if (const auto& last = each.host.comparison) {
                out.add({{"result", std::string(to_text(last->result))}}, last->at);
            }
        }},
    Metric{
        "mmm_host_unchecked_crash_timestamp_seconds",
        "host",
        "When the server restarted after a crash, until the tables that it may have changed have "
        "been "
        "compared.",
        [](const SnapshotHost& each, Samples& out) {
            if (each.host.crash) {
                out.add({}, each.host.crash->at);
            }
        }},
    Metric{
        "mmm_host_unchecked_write_timestamp_seconds",
        "host",
        "When a write on this read-only master reached the writer, until the hosts have been found "
        "equal.",
        [](const SnapshotHost& each, Samples& out) {
            if (each.host.ring_write) {
                out.add({}, each.host.ring_write->at);
            }
        }},
    Metric{
        "mmm_host_disk_free_bytes",
        "host, directory",
        "Free space on each file system with the server's data, binary log or relay log, to "
        "within 1 % or 1 MiB.",
        sample_disks<&DiskSpace::free>},
    Metric{
        "mmm_host_disk_size_bytes",
        "host, directory",
        "The size of that file system, without the part that only root may use.",
        sample_disks<&DiskSpace::size>},
    Metric{
        "mmm_host_keeps_delay",
        "host",
        "1 for a slave that is not ONLINE only because of its MASTER_DELAY; no sample for other "
        "hosts.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& host : seen.roles.hosts) {
                if (seen.keeps_its_delay(host)) {
                    out.add({{"host", host.name}}, 1);
                }
            }
        }},
    Metric{
        "mmm_host_is_bystander",
        "host",
        "1 when the host is a bystander: it sends no semi-sync acknowledgements, and no host "
        "replicates from it.",
        [](const SnapshotHost& each, Samples& out) {
            out.add({}, each.host.bystander.empty() ? 0 : 1);
        }},
    Metric{
        "mmm_host_is_writer",
        "host",
        "1 when the database is promoted on the host.",
        [](const SnapshotHost& each, Samples& out) { out.add({}, each.host.promoted); }},
    Metric{
        "mmm_host_is_next_writer",
        "host",
        "1 for the host that would take over if the writer were lost now.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                out.add({{"host", each.host.name}}, each.host.name == seen.next_writer);
            }
        }},
    Metric{
        "mmm_check_ok",
        "host, check",
        "1 when the check passed: ping, mysql, rep_threads or rep_backlog.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.checks) {
                out.add({{"host", each.host}, {"check", each.name}}, each.check.ok);
            }
        }},
    Metric{
        "mmm_check_since_timestamp_seconds",
        "host, check",
        "When the result of the check last changed.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.checks) {
                if (each.check.since > 0) {
                    out.add({{"host", each.host}, {"check", each.name}}, each.check.since);
                }
            }
        }},
};

const std::array role_metrics{
    Metric{
        "mmm_role_address_hosts",
        "role, address",
        "How many hosts have the address: 0 means that it is down, 2 that it is duplicated.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& role : seen.roles.roles) {
                if (role.follows_promoted && !seen.roles.standby_of().empty() &&
                    role.holder().empty()) {
                    continue;
                }
                for (const auto& each : role.addresses) {
                    out.add(
                        {{"role", role.name}, {"address", each.address}}, std::ssize(each.hosts));
                }
            }
        }},
    Metric{
        "mmm_role_address_info",
        "role, address, host",
        "1 for each host that has the address.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& role : seen.roles.roles) {
                for (const auto& each : role.addresses) {
                    for (const auto& host : each.hosts) {
                        out.add(
                            {{"role", role.name}, {"address", each.address}, {"host", host}}, 1);
                    }
                }
            }
        }},
};

const std::array server_metrics{
    Metric{
        "mmm_server_answers",
        "host",
        "1 when the server accepted the monitoring login; no sample where there is no such "
        "account.",
        [](const SnapshotHost& each, Samples& out) {
            if (each.answers) {
                out.add({}, *each.answers);
            }
        }},
    Metric{
        "mmm_server_info",
        "host, version",
        "1; the version of the server.",
        [](const SnapshotHost& each, Samples& out) {
            if (each.server) {
                out.add({{"version", each.server->version}}, 1);
            }
        }},
    Metric{
        "mmm_server_read_only",
        "host",
        "1 when the server refuses writes of ordinary accounts.",
        [](const SnapshotHost& each, Samples& out) {
            if (each.server) {
                out.add({}, each.server->read_only);
            }
        }},
    Metric{
        "mmm_replication_receiver_running",
        "host, source",
        "1 when the replication I/O thread is running.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.links) {
                out.add(of_link(each), each.link.receiver == Receiver::running);
            }
        }},
    Metric{
        "mmm_replication_applier_running",
        "host, source",
        "1 when the replication SQL thread is running.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.links) {
                out.add(of_link(each), each.link.applier_running);
            }
        }},
    Metric{
        "mmm_replication_lag_seconds",
        "host, source",
        "Age of the oldest transaction that the replica has not applied; no sample while unknown.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.links) {
                if (each.link.lag_seconds) {
                    out.add(of_link(each), *each.link.lag_seconds);
                }
            }
        }},
};

const std::array move_metrics{
    Metric{
        "mmm_writer_moves_total",
        "",
        "Writer changes since the cluster was created, the first writer included.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.totals.moves); }},
    Metric{
        "mmm_last_move_timestamp_seconds",
        "kind",
        "When the last writer became writable; the label is first, planned or failover.",
        [](const Snapshot& seen, Samples& out) {
            if (!seen.moves.empty()) {
                const auto& last = seen.moves.back();
                out.add({{"kind", std::string(to_text(last.kind))}}, seconds(last.time_ms));
            }
        }},
    Metric{
        "mmm_last_move_interruption_seconds",
        "kind",
        "Time from when the old writer became read-only, or its host fell silent, until the new "
        "writer was writable.",
        [](const Snapshot& seen, Samples& out) {
            if (!seen.moves.empty() && seen.moves.back().interruption_ms) {
                const auto& last = seen.moves.back();
                out.add(
                    {{"kind", std::string(to_text(last.kind))}}, seconds(*last.interruption_ms));
            }
        }},
    Metric{
        "mmm_rolled_back_transactions_total",
        "",
        "Transactions that a host had, the writer lacked, and that were rolled back.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.totals.rolled_back); }},
    Metric{
        "mmm_quarantined_transactions_total",
        "",
        "Transactions that a host had, the writer lacked, and for which it was quarantined.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.totals.quarantined); }},
};

void sample_last_verification(const Snapshot& seen, Samples& out)
{
    if (const auto& known = seen.backups.verified_at) {
        out.add({}, *known);
    }
}

/// An overdue first backup is reported as 0, because an alert cannot fire on a missing series.
void sample_last_backup(const Snapshot& seen, Samples& out)
{
    const auto known = seen.cluster_backups();
    if (seen.backups.backed_up_at ||
        (known.backed_up_at == 0 && known.is_backup_late(seen.taken_at))) {
        out.add({}, seen.backups.backed_up_at.value_or(0));
    }
}

void sample_restorable_until(const Snapshot& seen, Samples& out)
{
    const auto known = seen.cluster_backups();
    if (seen.backups.restorable_until ||
        (known.restorable_until == 0 && known.is_archive_late(seen.taken_at) &&
         !seen.roles.writer().empty())) {
        out.add({}, seen.backups.restorable_until.value_or(0));
    }
}

const std::array backup_metrics{
    Metric{
        "mmm_last_backup_timestamp_seconds",
        "",
        "When this node last completed a backup; 0 when it has only failed, or the cluster's first "
        "backup is overdue.",
        sample_last_backup},
    Metric{
        "mmm_last_backup_verification_timestamp_seconds",
        "",
        "When this node last verified a backup; 0 when it has taken one and verified none.",
        sample_last_verification},
    Metric{
        "mmm_restorable_until_timestamp_seconds",
        "",
        "The latest point in time to which the database can be restored, as of this node's last "
        "archiving of binary logs; 0 for none.",
        sample_restorable_until},
};

std::vector<Metric> all_metrics(bool with_cluster)
{
    std::vector<Metric> all;
    const auto add = [&](const auto&... lists) {
        (all.insert(all.end(), lists.begin(), lists.end()), ...);
    };
    add(node_metrics);
    if (with_cluster) {
        add(cluster_metrics, host_metrics, role_metrics, server_metrics);
    }
    add(move_metrics, backup_metrics);
    return all;
}

} // namespace

std::string render_metrics(const ClusterSnapshot& snapshot, std::string_view version)
{
    Labels of_cluster{
        {"cluster", snapshot.cluster_name}, {"cluster_address", snapshot.cluster_address}};
    std::erase_if(of_cluster, [](const auto& label) { return label.second.empty(); });
    std::string text;
    for (const auto& metric : all_metrics(snapshot.reachable)) {
        Samples samples{metric.name, version, {{"resource", snapshot.roles.database}}, of_cluster};
        if (metric.sample.index() == 0) {
            std::get<0>(metric.sample)(snapshot, samples);
        } else {
            for (const auto& each : snapshot.hosts) {
                samples.common = {samples.common.front(), {"host", each.host.name}};
                std::get<1>(metric.sample)(each, samples);
            }
        }
        if (!samples.text.empty()) {
            text += cat("# HELP ", metric.name, " ", metric.help, "\n");
            text += cat("# TYPE ", metric.name, " ", metric.type(), "\n", samples.text);
        }
    }
    return text;
}

std::string metric_table()
{
    std::string text = "| metric | type | labels | meaning |\n|---|---|---|---|\n";
    for (const auto& each : all_metrics(true)) {
        text += cat(
            "| `", each.name, "` | ", each.type(), " | ", each.labels, " | ", each.help, " |\n");
    }
    return text;
}

} // namespace mmm::model
