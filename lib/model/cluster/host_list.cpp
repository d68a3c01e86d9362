// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/cluster/host_list.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/model/cluster/waiting_promotion.h"
#include "lib/model/host/promotion_score.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view operator_ban = "cli-ban-";

bool has_failed(const Checks& checks, std::string_view name)
{
    const auto found = checks.find(name);
    return found != checks.end() && !found->second.ok;
}

class HostReader {
public:
    HostReader(const ClusterView& view, const ResourceDefinition& database)
        : view_(view)
        , database_(database)
        , attributes_(database.id)
        , masters_(split(value_of(database.parameters, "masters"), ", \t\r\n"))
    {
        for (const auto& entry : split(value_of(database.parameters, "host_map"), "; \t\r\n")) {
            const auto colon = entry.find(':');
            if (colon != std::string::npos) {
                host_map_[entry.substr(0, colon)] = entry.substr(colon + 1);
            }
        }
    }

    [[nodiscard]] std::vector<Host> read() const
    {
        std::vector<Host> hosts;
        for (const auto& node : view_.status.nodes) {
            auto host = read_host(node);
            if (node.member && (host.running || !is_kept_away(node.name))) {
                hosts.push_back(std::move(host));
            }
        }
        std::ranges::sort(hosts, {}, &Host::name);
        return hosts;
    }

private:
    [[nodiscard]] Host read_host(const ClusterNode& node) const
    {
        const auto reported = [&](Stored what) {
            return value_of(node.attributes, attribute_name(what, database_.id));
        };
        const auto permanent = [&](Stored what) {
            return view_.configuration.permanent(node.name, attribute_name(what, database_.id));
        };
        Host host;
        host.name = node.name;
        host.address = value_of(node.attributes, attributes_.address);
        if (host.address.empty()) {
            host.address = value_of(host_map_, node.name);
        }
        host.mode = contains(masters_, node.name) ? HostMode::master : HostMode::slave;
        host.reason = printable(value_of(node.attributes, attributes_.reason));
        host.reason_code = reported("why");
        host.maintenance = node.maintenance;
        host.standby = node.standby;
        host.order = parse_admin_order(permanent("admin"));
        host.comparison = LastComparison::parse(permanent("compared"));
        host.crash = UncheckedTables::parse(permanent("crashed"));
        host.ring_write = UncheckedTables::parse(permanent("written"));
        host.offline_reported = parse_host_state(value_of(node.attributes, attributes_.state)) ==
                                HostState::admin_offline;
        host.state_since = parse_number<std::int64_t>(value_of(node.attributes, attributes_.since));
        host.reachable = node.online && !node.unclean && !node.pending;
        const bool failed = read_instances(host);
        host.promotion_score =
            parse_number<int>(value_of(node.attributes, cat("master-", database_.id)));
        if (host.running) {
            host.series = series_of_version(reported("version"));
            host.source = reported("source");
            host.doubts = parse_doubts(reported("doubts"));
            host.expiries = parse_expiries(reported("expires"));
            host.bystander = decode_field(reported("bystander"));
            host.filter = decode_field(reported("filter"));
            host.last_refusal = decode_field(reported("refusal"));
        }
        host.refusal = host.promotion_score == score::never ? host.last_refusal : "";
        host.promoted = host.promoted || is_forgotten_writer(host);
        // Such a promotion succeeds for Pacemaker, which demotes the host next.
        host.promoted = host.promoted && host.last_refusal.empty();
        if (host.promoted) {
            host.commit_wait = CommitWait::parse(reported("waiting"));
        }
        if (auto progress = HostProgress::parse(reported("progress"))) {
            host.progress = std::move(*progress);
        }
        host.reported = parse_checks(value_of(node.attributes, attributes_.checks));
        host.down_since = host.reachable ? last_end(host.name) : last_fencing(host.name);
        host.state = judge(node, host, failed);
        host.kept_out = host.running && is_judged(host.state) && has_failed(host.reported, "mysql");
        return host;
    }

    /// Fills in what the database does on that host; true when the cluster holds it for failed.
    /// Pacemaker shows one whose promotion failed as promoted, until it has been stopped. Of a host
    /// that is lost nobody knows whether it has failed.
    bool read_instances(Host& host) const
    {
        bool failed = false;
        for (const auto& instance : view_.status.instances) {
            if (instance.id != database_.id || !contains(instance.nodes, host.name)) {
                continue;
            }
            host.running = host.running || instance.role != InstanceRole::starting;
            host.promoted = host.promoted || (instance.role == InstanceRole::promoted &&
                                              !(instance.failed && host.reachable));
            failed = failed || instance.failed;
        }
        return failed;
    }

    /// Pacemaker records a change of parameters as a start, and from then on knows the role only by
    /// its monitors. Maintenance ends these, so the writer is shown as unpromoted.
    [[nodiscard]] bool is_forgotten_writer(const Host& host) const
    {
        const auto is_promoted = [&](const ResourceInstance& each) {
            return each.id == database_.id && each.role == InstanceRole::promoted;
        };
        const auto is_left_alone = [&](const ResourceInstance& each) {
            return each.id == database_.id && contains(each.nodes, host.name) && !each.failed &&
                   each.role == InstanceRole::unpromoted && !each.managed;
        };
        return host.promotion_score == score::writer &&
               std::ranges::any_of(view_.status.instances, is_left_alone) &&
               std::ranges::none_of(view_.status.instances, is_promoted);
    }

    /// The operator's order first, then membership, then what else the operator wants, then what
    /// the host says of itself. A database that runs but has not said anything yet was started a
    /// moment ago.
    [[nodiscard]] HostState judge(const ClusterNode& node, const Host& host, bool failed) const
    {
        if (host.order.kind == AdminOrder::Kind::offline) {
            return HostState::admin_offline;
        }
        if (!host.reachable) {
            return HostState::hard_offline;
        }
        if (node.standby || is_banned(node.name)) {
            return HostState::admin_offline;
        }
        if (!host.running ||
            (failed && !waits_for_promotion(view_.status, database_.id, host.name))) {
            return HostState::hard_offline;
        }
        const auto reported = value_of(node.attributes, attributes_.state);
        return reported.empty() ? HostState::awaiting_recovery : parse_host_state(reported);
    }

    [[nodiscard]] bool is_database(std::string_view resource) const
    {
        return database_.is_named(resource);
    }

    [[nodiscard]] bool is_banned(std::string_view node) const
    {
        return std::ranges::any_of(view_.status.bans, [&](const Ban& ban) {
            return ban.constraint.starts_with(operator_ban) && is_database(ban.resource) &&
                   ban.node == node && ban.absolute && !ban.promoted_only;
        });
    }

    /// A node that is configured never to run the database, for instance one that only votes.
    [[nodiscard]] bool is_kept_away(std::string_view node) const
    {
        const auto& locations = view_.configuration.locations;
        return std::ranges::any_of(locations, [&](const Location& location) {
            return location.never && location.any_role && location.node == node &&
                   is_database(location.resource) && !location.id.starts_with(operator_ban);
        });
    }

    [[nodiscard]] std::optional<std::int64_t> last_end(std::string_view node) const
    {
        std::optional<std::int64_t> last;
        for (const auto& failure : view_.status.failures) {
            if (failure.resource == database_.id && failure.node == node) {
                last = std::max(last, failure.when);
            }
        }
        for (const auto& stop : view_.status.stops) {
            if (stop.resource == database_.id && stop.node == node) {
                last = std::max(last, std::optional(stop.when));
            }
        }
        return last;
    }

    [[nodiscard]] std::optional<std::int64_t> last_fencing(std::string_view node) const
    {
        std::optional<std::int64_t> last;
        for (const auto& event : view_.status.fencing) {
            if (event.node == node && event.success) {
                last = std::max(last, event.completed);
            }
        }
        return last;
    }

    const ClusterView& view_;
    const ResourceDefinition& database_;
    ReportAttributes attributes_;
    std::vector<std::string> masters_;
    NameValues host_map_;
};

} // namespace

std::vector<Host> list_hosts(const ClusterView& view, const ResourceDefinition& database)
{
    return HostReader(view, database).read();
}

Checks shown_checks(const Host& host)
{
    Checks checks = host.reported;
    const auto since = host.down_since.value_or(0);
    if (!host.reachable) {
        checks.clear();
        checks["ping"] = {false, since, cat("ERROR: Could not ping ", host.address)};
        checks["mysql"] = {false, since, "ERROR: Host is not a member of the cluster"};
    } else if (!host.running) {
        // What the host said before its database was stopped does not hold any more.
        auto& server = checks["mysql"];
        if (server.ok || server.message.empty()) {
            server = {false, since, "ERROR: Server is stopped"};
        }
    }
    checks.try_emplace("ping", Check{true, 0, "OK"});
    for (const auto name : check_names) {
        checks.try_emplace(
            std::string(name), Check{false, since, "UNKNOWN: No report of the host"});
    }
    return checks;
}

std::string lag_behind_source(const Host& host)
{
    return host.source_lag ? cat(*host.source_lag, " s behind") : "not replicating";
}

} // namespace mmm::model
