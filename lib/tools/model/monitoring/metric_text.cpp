// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/monitoring/metric_text.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <array>
#include <iterator>
#include <utility>

namespace mmm::model {

namespace {

using Labels = std::vector<std::pair<std::string_view, std::string>>;

std::string escaped(std::string_view text)
{
    std::string out;
    for (const char c : text) {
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
class Samples {
public:
    Samples(std::string_view name, std::string resource, std::string_view version)
        : name_(name)
        , resource_(std::move(resource))
        , version_(version)
    {
    }

    void add(const Labels& labels, std::string_view value)
    {
        text_ += cat(name_, "{resource=\"", escaped(resource_), "\"");
        for (const auto& [label, content] : labels) {
            text_ += cat(",", label, "=\"", escaped(content), "\"");
        }
        text_ += cat("} ", value, "\n");
    }

    template<std::integral Number>
    void add(const Labels& labels, Number value)
    {
        add(labels, cat(static_cast<std::int64_t>(value)));
    }

    [[nodiscard]] const std::string& text() const { return text_; }

    [[nodiscard]] std::string version() const { return std::string(version_); }

private:
    std::string_view name_;
    std::string resource_;
    std::string_view version_;
    std::string text_;
};

struct Metric {
    std::string_view name;
    std::string_view type;
    std::string_view labels; ///< besides resource, for the table
    std::string_view help;
    void (*sample)(const ClusterSnapshot&, Samples&);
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

const std::array cluster_metrics{
    Metric{
        "mmm_build_info",
        "gauge",
        "version",
        "1; the label is the version of mmm_metrics.",
        [](const Snapshot&, Samples& out) {
            out.add({{"version", out.version()}}, 1);
        }},
    Metric{
        "mmm_snapshot_timestamp_seconds",
        "gauge",
        "",
        "When the cluster's state was read.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.taken_at); }},
    Metric{
        "mmm_cluster_reachable",
        "gauge",
        "",
        "1 when Pacemaker answers on this node; if not, the cluster's state is missing, but the "
        "history of writer changes is still reported.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.reachable ? 1 : 0); }},
    Metric{
        "mmm_cluster_quorate",
        "gauge",
        "",
        "1 when this node's part of the cluster has quorum.",
        [](const Snapshot& seen, Samples& out) {
            if (seen.reachable) {
                out.add({}, seen.quorate ? 1 : 0);
            }
        }},
    Metric{
        "mmm_cluster_mode",
        "gauge",
        "mode",
        "1 for the mode of the cluster, 0 for the others.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& [mode, name] : modes) {
                if (seen.reachable) {
                    out.add({{"mode", name}}, mode == seen.mode ? 1 : 0);
                }
            }
        }},
    Metric{
        "mmm_cluster_has_writer",
        "gauge",
        "",
        "1 when the database is promoted on some host.",
        [](const Snapshot& seen, Samples& out) {
            if (seen.reachable) {
                out.add({}, seen.writer.empty() ? 0 : 1);
            }
        }},
    Metric{
        "mmm_cluster_commit_wait_seconds",
        "gauge",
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
        "gauge",
        "",
        "1 while the last writer has commits that no replica has (without_replica=continue).",
        [](const Snapshot& seen, Samples& out) {
            if (seen.reachable) {
                out.add({}, seen.has_one_copy ? 1 : 0);
            }
        }},
    Metric{
        "mmm_cluster_standby",
        "gauge",
        "source",
        "1 while the cluster is a standby that replicates from this external source, and so needs "
        "no writer.",
        [](const Snapshot& seen, Samples& out) {
            if (!seen.standby_of.empty()) {
                out.add({{"source", seen.standby_of}}, 1);
            }
        }},
    Metric{
        "mmm_cluster_survives_writer_loss",
        "gauge",
        "",
        "1 when the cluster is known to survive the loss of its writer's host with all "
        "acknowledged writes.",
        [](const Snapshot& seen, Samples& out) {
            if (seen.reachable) {
                out.add({}, seen.writer_loss == Outcome::survives ? 1 : 0);
            }
        }},
    Metric{
        "mmm_cluster_writer_loss_forecast",
        "gauge",
        "outcome",
        "1 for the expected outcome if the writer's host were lost now, 0 for the others: "
        "survives, loses, unknown, stops.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto outcome : all_outcomes) {
                if (seen.reachable) {
                    out.add(
                        {{"outcome", std::string(to_text(outcome))}},
                        outcome == seen.writer_loss ? 1 : 0);
                }
            }
        }},
    Metric{
        "mmm_cluster_fencing_works",
        "gauge",
        "",
        "1 when fencing is on, each host has a running fencing device, and the last attempt "
        "succeeded.",
        [](const Snapshot& seen, Samples& out) {
            if (seen.reachable) {
                out.add({}, seen.fencing_works ? 1 : 0);
            }
        }},
};

const std::array host_metrics{
    Metric{
        "mmm_host_info",
        "gauge",
        "host, address, mode",
        "Always 1; the labels are the host's address and mode.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& [host, quarantined, answers, server] : seen.hosts) {
                out.add(
                    {{"host", host.name}, {"address", host.address}, {"mode", mode_of(host)}}, 1);
            }
        }},
    Metric{
        "mmm_host_state",
        "gauge",
        "host, state",
        "1 for the state of the host, 0 for the others.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                for (const auto state : states) {
                    out.add(
                        {{"host", each.host.name}, {"state", std::string(to_text(state))}},
                        each.host.state == state ? 1 : 0);
                }
            }
        }},
    Metric{
        "mmm_host_state_since_timestamp_seconds",
        "gauge",
        "host",
        "When the state of the host last changed, as reported by the host.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                if (each.host.state_since) {
                    out.add({{"host", each.host.name}}, *each.host.state_since);
                }
            }
        }},
    Metric{
        "mmm_host_quarantined",
        "gauge",
        "host",
        "1 when the host is quarantined: it does not replicate until an operator acts.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                out.add({{"host", each.host.name}}, each.quarantined ? 1 : 0);
            }
        }},
    Metric{
        "mmm_host_doubts",
        "gauge",
        "host, kind",
        "Number of the host's warnings about possible data loss; kind gap means that the next "
        "promotion could not verify that the new writer has all committed transactions.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                const auto& doubts = each.host.doubts;
                const auto gaps = std::ranges::count_if(doubts, &Doubt::is_gap);
                if (each.host.running) {
                    out.add({{"host", each.host.name}, {"kind", "gap"}}, gaps);
                    out.add(
                        {{"host", each.host.name}, {"kind", "risk"}}, std::ssize(doubts) - gaps);
                }
            }
        }},
    Metric{
        "mmm_host_failed_logins",
        "gauge",
        "host",
        "How many of the logins that a failover needs have failed from this host.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                if (each.host.running) {
                    out.add(
                        {{"host", each.host.name}},
                        std::ranges::count_if(each.host.doubts, [](const Doubt& doubt) {
                            return !doubt.failed_login_to.empty();
                        }));
                }
            }
        }},
    Metric{
        "mmm_host_expiry_timestamp_seconds",
        "gauge",
        "host, kind, name",
        "When a password or certificate that the cluster needs expires; 0 for a password that was "
        "expired by hand.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                for (const auto& expiry : each.host.expiries) {
                    out.add(
                        {{"host", each.host.name},
                         {"kind", expiry.is_password ? "password" : "certificate"},
                         {"name", expiry.name}},
                        expiry.at);
                }
            }
        }},
    Metric{
        "mmm_host_data_compared_timestamp_seconds",
        "gauge",
        "host, result",
        "When mmm_control compare last compared the host's data; the result is equal, differs or "
        "incomplete.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                if (const auto& last = each.host.comparison) {
                    out.add(
                        {{"host", each.host.name}, {"result", std::string(to_text(last->result))}},
                        last->at);
                }
            }
        }},
    Metric{
        "mmm_host_unchecked_crash_timestamp_seconds",
        "gauge",
        "host",
        "When the server restarted after a crash, until its MyISAM and Aria tables have been "
        "compared.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                if (each.host.crash) {
                    out.add({{"host", each.host.name}}, each.host.crash->at);
                }
            }
        }},
    Metric{
        "mmm_host_unchecked_write_timestamp_seconds",
        "gauge",
        "host",
        "When a write on this read-only master reached the writer, until the hosts have been found "
        "equal.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                if (each.host.ring_write) {
                    out.add({{"host", each.host.name}}, each.host.ring_write->at);
                }
            }
        }},
    Metric{
        "mmm_host_is_bystander",
        "gauge",
        "host",
        "1 when the host is a bystander: it sends no semi-sync acknowledgements, and no host "
        "replicates from it.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                out.add({{"host", each.host.name}}, each.host.bystander.empty() ? 0 : 1);
            }
        }},
    Metric{
        "mmm_host_is_writer",
        "gauge",
        "host",
        "1 when the database is promoted on the host.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                out.add({{"host", each.host.name}}, each.host.promoted ? 1 : 0);
            }
        }},
    Metric{
        "mmm_host_is_next_writer",
        "gauge",
        "host",
        "1 for the host that would take over if the writer were lost now.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                out.add({{"host", each.host.name}}, each.host.name == seen.next_writer ? 1 : 0);
            }
        }},
    Metric{
        "mmm_check_ok",
        "gauge",
        "host, check",
        "1 when the check passed: ping, mysql, rep_threads or rep_backlog.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.checks) {
                out.add({{"host", each.host}, {"check", each.name}}, each.check.ok ? 1 : 0);
            }
        }},
    Metric{
        "mmm_check_since_timestamp_seconds",
        "gauge",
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
        "gauge",
        "role, address",
        "How many hosts have the address: 0 means that it is down, 2 that it is duplicated.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& role : seen.roles) {
                if (role.follows_promoted && !seen.standby_of.empty() && role.holder().empty()) {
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
        "gauge",
        "role, address, host",
        "1 for each host that has the address.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& role : seen.roles) {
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
        "gauge",
        "host",
        "1 when the server accepted the login of mmm_monitor; no sample where there is no such "
        "account.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                if (each.answers) {
                    out.add({{"host", each.host.name}}, *each.answers ? 1 : 0);
                }
            }
        }},
    Metric{
        "mmm_server_info",
        "gauge",
        "host, version",
        "1; the version of the server.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                if (each.server) {
                    out.add({{"host", each.host.name}, {"version", each.server->version}}, 1);
                }
            }
        }},
    Metric{
        "mmm_server_read_only",
        "gauge",
        "host",
        "1 when the server refuses writes of ordinary accounts.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.hosts) {
                if (each.server) {
                    out.add({{"host", each.host.name}}, each.server->read_only ? 1 : 0);
                }
            }
        }},
    Metric{
        "mmm_replication_receiver_running",
        "gauge",
        "host, source",
        "1 when the replication I/O thread is running.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.links) {
                out.add(of_link(each), each.link.receiver == Receiver::running ? 1 : 0);
            }
        }},
    Metric{
        "mmm_replication_applier_running",
        "gauge",
        "host, source",
        "1 when the replication SQL thread is running.",
        [](const Snapshot& seen, Samples& out) {
            for (const auto& each : seen.links) {
                out.add(of_link(each), each.link.applier_running ? 1 : 0);
            }
        }},
    Metric{
        "mmm_replication_lag_seconds",
        "gauge",
        "host, source",
        "Replication lag as reported by the replica; no sample while the lag is unknown.",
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
        "counter",
        "",
        "Writer changes since the cluster was created, the first writer included.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.totals.moves); }},
    Metric{
        "mmm_last_move_timestamp_seconds",
        "gauge",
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
        "gauge",
        "kind",
        "Time from when the old writer became read-only, or its loss was noticed, until the new "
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
        "counter",
        "",
        "Transactions that a host had, the writer lacked, and that were rolled back.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.totals.rolled_back); }},
    Metric{
        "mmm_quarantined_transactions_total",
        "counter",
        "",
        "Transactions that a host had, the writer lacked, and for which it was quarantined.",
        [](const Snapshot& seen, Samples& out) { out.add({}, seen.totals.quarantined); }},
};

template<std::optional<std::int64_t> BackupTimes::*Time>
void sample_backup_time(const Snapshot& seen, Samples& out)
{
    if (const auto& known = seen.backups.*Time) {
        out.add({}, *known);
    }
}

const std::array backup_metrics{
    Metric{
        "mmm_last_backup_timestamp_seconds",
        "gauge",
        "",
        "When this node last completed a backup; 0 when it has only failed.",
        sample_backup_time<&BackupTimes::backed_up_at>},
    Metric{
        "mmm_last_backup_verification_timestamp_seconds",
        "gauge",
        "",
        "When this node last verified a backup; 0 when it has taken one and verified none.",
        sample_backup_time<&BackupTimes::verified_at>},
    Metric{
        "mmm_restorable_until_timestamp_seconds",
        "gauge",
        "",
        "The latest point in time to which the database can be restored, as of this node's last "
        "archiving of binary logs; 0 for none.",
        sample_backup_time<&BackupTimes::restorable_until>},
};

template<typename Visit>
void for_each_metric(const Visit& visit)
{
    const auto each_of = [&visit](const auto& metrics) {
        for (const auto& metric : metrics) {
            visit(metric);
        }
    };
    each_of(cluster_metrics);
    each_of(host_metrics);
    each_of(role_metrics);
    each_of(server_metrics);
    each_of(move_metrics);
    each_of(backup_metrics);
}

} // namespace

std::string render_metrics(const ClusterSnapshot& snapshot, std::string_view version)
{
    std::string text;
    for_each_metric([&](const Metric& metric) {
        Samples samples(metric.name, snapshot.resource, version);
        metric.sample(snapshot, samples);
        if (!samples.text().empty()) {
            text +=
                cat("# HELP ",
                    metric.name,
                    " ",
                    metric.help,
                    "\n# TYPE ",
                    metric.name,
                    " ",
                    metric.type,
                    "\n",
                    samples.text());
        }
    });
    return text;
}

std::string metric_table()
{
    std::string text = "| metric | type | labels | meaning |\n|---|---|---|---|\n";
    for_each_metric([&](const Metric& metric) {
        text +=
            cat("| `",
                metric.name,
                "` | ",
                metric.type,
                " | ",
                metric.labels,
                " | ",
                metric.help,
                " |\n");
    });
    return text;
}

} // namespace mmm::model
