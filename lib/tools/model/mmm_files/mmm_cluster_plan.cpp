// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// migration-threshold=1 makes the first failure of the primary a failover, not a restart in place.
// symmetrical=false lets a demoted server close its connections while its VIP still answers, so
// clients get an error at once. resource-stickiness=0 lets reader VIPs spread onto a returning
// host, and clone-node-max lets one host hold them all.
//
// If both masters fail within seconds, Pacemaker 2.1.5 may give the slave's clone instance to a
// returning master and restart the slave, which delays writes by some seconds.
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"

#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/cluster/setting_advice.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/mmm_files/mmm_cluster_warnings.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"

#include <algorithm>
#include <array>
#include <set>

namespace mmm::model {

namespace {

constexpr std::array direct_parameters{
    MmmParameter{MmmSection::check, "rep_backlog", "max_backlog", "max_backlog", "60"},
    MmmParameter{MmmSection::check, "rep_threads", "trap_period", "trap_period", "10"},
    MmmParameter{MmmSection::check, "mysql", "check_period", "check_period", "1"},
    MmmParameter{MmmSection::check, "mysql", "timeout", "check_timeout", "2"},
    MmmParameter{MmmSection::top, "", "max_kill_retries", "max_kill_retries", "3"},
    MmmParameter{MmmSection::monitor, "", "auto_set_online", "auto_set_online", "1", true},
    MmmParameter{MmmSection::monitor, "", "flap_count", "flap_count", "3"},
    MmmParameter{MmmSection::monitor, "", "flap_duration", "flap_duration", "3600"},
    MmmParameter{MmmSection::monitor, "", "wait_for_other_master", "wait_for_other_master", "120"},
    MmmParameter{MmmSection::monitor, "", "ping_interval", "ping_interval", "1"},
};

/// Those that hosts have each by itself in MMM, and all together here.
constexpr std::array shared_parameters{
    MmmParameter{MmmSection::host, "", "agent_user", "agent_user", "mmm_agent"},
    MmmParameter{MmmSection::host, "", "replication_user", "replication_user", "mmm_replication"},
    MmmParameter{MmmSection::host, "", "mysql_port", "replication_port", "3306"},
    MmmParameter{MmmSection::host, "", "mysql_cnf", "config", "/etc/mysql/my.cnf"},
    MmmParameter{MmmSection::host, "", "mysql_pidfile", "pid", "/run/mysqld/mysqld.pid"},
};

/// The same, but a description without such a line leaves the parameter to the operator.
constexpr std::array places_if_given{
    MmmParameter{MmmSection::host, "", "mysql_binary", "binary", ""},
    MmmParameter{MmmSection::host, "", "mysql_datadir", "datadir", ""},
    MmmParameter{MmmSection::host, "", "mysql_socket", "socket", ""},
    MmmParameter{MmmSection::host, "", "mysql_user", "user", ""},
    MmmParameter{MmmSection::host, "", "mysql_log", "log", ""},
};

const std::vector<OperationSpec>& database_operations()
{
    static const std::vector<OperationSpec> operations{
        {"start", "0s", "120s"},
        {"stop", "0s", "120s"},
        {"promote", "0s", "120s"},
        {"demote", "0s", "120s"},
        {"notify", "0s", "60s"},
        {"reload-agent", "0s", "20s"},
        {"monitor", "2s", "20s", "Promoted"},
        {"monitor", "3s", "20s", "Unpromoted"}};
    return operations;
}

const std::vector<OperationSpec>& address_operations()
{
    static const std::vector<OperationSpec> operations{
        {"start", "0s", "20s"},
        {"stop", "0s", "20s"},
        {"reload-agent", "0s", "20s"},
        {"monitor", "10s", "20s"}};
    return operations;
}

bool is_interface(std::string_view name)
{
    constexpr std::string_view letters =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.@-";
    return !name.empty() && name.find_first_not_of(letters) == std::string_view::npos;
}

const MmmValues& values_of(const MmmConfig& config, const MmmParameter& row)
{
    if (row.section == MmmSection::check) {
        return config.check(row.section_name);
    }
    return row.section == MmmSection::monitor ? config.monitor : config.top;
}

/// A description without such a line leaves the parameter to the operator.
constexpr std::array parameters_if_given{
    "durability",
    "without_replica",
    "rebuild",
    "drain_timeout",
    "max_failover_time",
    "acknowledgement_timeout",
    "disk_timeout",
    "lease",
    "events",
    "bystanders",
    "credentials",
    "tls_ca",
    "tls_cert",
    "tls_key",
    "additional_parameters"};

class Planner {
public:
    explicit Planner(const MmmConfig& config)
        : config_(config)
        , writer_(config.role(config.top.text("active_master_role")))
    {
    }

    MmmClusterPlan plan() &&
    {
        if (writer_ == nullptr) {
            plan_.errors.emplace_back(
                "no role takes the writes: active_master_role is missing, or "
                "names no existing role");
            return std::move(plan_);
        }
        plan_.description.properties = {
            {"stonith-enabled", "true"},
            {"load-threshold", std::string(documented_load_threshold)},
            {"transition-delay", std::string(documented_transition_delay)},
            {"stonith-max-attempts", std::string(documented_fencing_attempts)}};
        if (const auto watchdog = watchdog_of(config_)) {
            plan_.description.properties.emplace_back(
                watchdog_wait_property, std::to_string(watchdog->wait().count()));
            // Pacemaker would give the fencing up before the watchdog's time is over.
            constexpr std::chrono::seconds usual_fencing_limit{60};
            if (watchdog->wait() + std::chrono::seconds(10) > usual_fencing_limit) {
                plan_.description.properties.emplace_back(
                    "stonith-timeout",
                    std::to_string((watchdog->wait() + usual_fencing_limit).count()));
            }
        }
        add_database();
        // The writer first, the other roles in the order of the files.
        if (writer_->given("ips")) {
            add_role(*writer_);
            add_order();
        } else if (writer_->name() != usual_writer_role) {
            fault(
                cat("role \"",
                    writer_->name(),
                    "\" has no address; add ips, or rename the role: a writer role without an "
                    "address must be named \"",
                    usual_writer_role,
                    "\""));
        }
        for (const auto& role : config_.roles) {
            if (&role != writer_) {
                add_role(role);
            }
        }
        add_places();
        keep_off_voter();
        add_source();
        auto warnings = mmm_warnings(config_);
        plan_.warnings.append_range(warnings);
        return std::move(plan_);
    }

private:
    void fault(std::string text) { plan_.errors.push_back(std::move(text)); }

    void add_database()
    {
        ResourceSpec mysql{
            .id = std::string(database_id),
            .agent = "ocf:mmm:mysql",
            .parameters = {{"masters", join(masters(), " ")}, {"host_map", host_map()}},
            .meta = {{"migration-threshold", "1"}, {"failure-timeout", "5s"}},
            .operations = database_operations(),
            .clone = clone_id(),
            .clone_meta = {{"promotable", "true"}, {"notify", "true"}, {"promoted-max", "1"}}};
        for (const auto& row : shared_parameters) {
            add_shared(row, mysql.parameters);
        }
        for (const auto& row : places_if_given) {
            add_shared(row, mysql.parameters);
        }
        for (const auto& row : direct_parameters) {
            add_direct(row, mysql.parameters);
        }
        for (const auto* name : parameters_if_given) {
            if (config_.top.given(name)) {
                const bool is_list = find_mmm_directive(MmmSection::top, name)->is_list();
                mysql.parameters.emplace_back(
                    name, is_list ? join(config_.top.list(name), " ") : config_.top.text(name));
                plan_.places[name] = config_.top.place(name);
            }
        }
        if (const auto lease = timing_of(config_).lease;
            !config_.top.given("lease") && lease != timing_for(usual_silence).lease) {
            mysql.parameters.emplace_back("lease", cat(lease.count()));
        }
        if (config_.monitor.text("mode") == "wait") {
            mysql.parameters.emplace_back("mode", "wait");
        }
        if (config_.monitor.given("ping_ips")) {
            mysql.parameters.emplace_back("ping_ips", join(config_.monitor.list("ping_ips"), " "));
        }
        plan_.description.resources.push_back(std::move(mysql));
    }

    /// In the order of the writer role's hosts: the first is preferred when nothing else decides.
    [[nodiscard]] std::vector<std::string> masters()
    {
        std::vector<std::string> names;
        for (const auto& name : writer_->list("hosts")) {
            const auto* host = config_.host(name);
            if (host != nullptr && host->text("mode") == "master") {
                names.push_back(name);
            }
        }
        if (names.empty()) {
            fault(cat("no host of the role \"", writer_->name(), "\" is a master"));
        }
        return names;
    }

    [[nodiscard]] std::string host_map() const
    {
        std::vector<std::string> pairs;
        for (const auto& host : config_.hosts) {
            pairs.push_back(cat(host.name(), ":", host.text("ip")));
        }
        return join(pairs, ";");
    }

    /// Where the files are silent about a host, MMM's default counts, if it has one.
    void add_shared(const MmmParameter& row, OrderedPairs& into)
    {
        const bool has_default =
            !find_mmm_directive(row.section, row.directive)->default_value.empty();
        const auto& hosts = config_.hosts;
        const auto first = std::ranges::find_if(
            hosts, [&](const MmmValues& host) { return host.given(row.directive); });
        if (first == hosts.end()) {
            return;
        }
        const auto value = first->text(row.directive);
        const auto other = std::ranges::find_if(hosts, [&](const MmmValues& host) {
            return (has_default || host.given(row.directive)) && host.text(row.directive) != value;
        });
        if (other != hosts.end()) {
            fault(
                cat(row.directive,
                    " is ",
                    said_of(*first, row.directive),
                    " and ",
                    said_of(*other, row.directive),
                    "; mmm-ha needs the same value on all hosts"));
        } else if (value != row.agent_default) {
            into.emplace_back(row.parameter, value);
        }
    }

    static std::string said_of(const MmmValues& host, std::string_view directive)
    {
        return cat(
            "\"",
            shown(host.text(directive)),
            host.given(directive) ? "\" on " : "\" (the default) on ",
            host.name(),
            host.place(directive).to_text());
    }

    void add_direct(const MmmParameter& row, OrderedPairs& into)
    {
        const auto& values = values_of(config_, row);
        const auto value = values.text(row.directive);
        if ((values.given(row.directive) || row.keeps_default) && value != row.agent_default) {
            into.emplace_back(row.parameter, value);
            plan_.places[std::string(row.parameter)] = values.place(row.directive);
        }
    }

    [[nodiscard]] static std::string clone_id() { return cat(database_id, "-clone"); }

    void add_role(const MmmValues& role)
    {
        const auto addresses = role.list("ips");
        const bool balanced = role.text("mode") == "balanced";
        if (role.name() == database_id || role.name() == clone_id()) {
            fault(cat(
                "role \"", role.name(), "\" has the name of the database's resource; rename it"));
        }
        if (addresses.empty()) {
            fault(cat("role \"", role.name(), "\" has no address"));
            return;
        }
        const auto count = std::to_string(addresses.size());
        ResourceSpec vip{
            .id = role.name(),
            .agent = "ocf:mmm:vip",
            .parameters = {{"ip", join(addresses, " ")}},
            .meta = address_meta(balanced),
            .operations = address_operations()};
        if (&role == writer_) {
            vip.parameters.emplace_back(writer_of, database_id);
        } else if (config_.top.given("drain_timeout")) {
            vip.parameters.emplace_back("drain_timeout", config_.top.text("drain_timeout"));
        }
        add_interface(role, addresses, vip.parameters);
        if (balanced) {
            vip.clone = cat(role.name(), "-clone");
            vip.clone_meta = {
                {"globally-unique", "true"},
                {"clone-max", count},
                {"clone-node-max", count},
                {"resource-stickiness", "0"},
                {"priority", "10"}};
        } else if (&role != writer_) {
            // An exclusive role stays where it is, until its host is not ONLINE.
            vip.meta.emplace_back("resource-stickiness", "100");
        }
        plan_.description.resources.push_back(std::move(vip));
    }

    /// MMM put every address on cluster_interface, in a network of its own. Here an address goes to
    /// the interface whose network it is in; one in none of them needs what MMM did.
    void add_interface(
        const MmmValues& role, const std::vector<std::string>& addresses, OrderedPairs& into)
    {
        const auto elsewhere = std::ranges::find_if(
            addresses, [this](const std::string& address) { return !is_near_a_host(address); });
        if (elsewhere == addresses.end()) {
            return;
        }
        std::set<std::string> interfaces;
        for (const auto& name : role.list("hosts")) {
            if (const auto* host = config_.host(name); host != nullptr) {
                interfaces.insert(host->text("cluster_interface"));
            }
        }
        if (interfaces.size() != 1 || !is_interface(*interfaces.begin())) {
            plan_.warnings.push_back(cat(
                "role \"",
                role.name(),
                "\": ",
                shown(*elsewhere),
                " is in no host's network, and cluster_interface does not name one interface for "
                "all of its hosts; set the parameters nic and cidr_netmask of ocf:mmm:vip"));
            return;
        }
        into.emplace_back("nic", *interfaces.begin());
        into.emplace_back("cidr_netmask", !elsewhere->contains(':') ? "32" : "128");
    }

    /// Hardly any site has larger networks than these, and in one that has it works all the same.
    [[nodiscard]] bool is_near_a_host(const std::string& address) const
    {
        const auto network_of = [](const std::string& text) -> std::optional<net::IpAddress> {
            const auto parsed = net::parse_ip_address(text);
            if (!parsed) {
                return std::nullopt;
            }
            return net::first_of_network(*parsed, parsed->family == net::Family::ipv4 ? 24 : 64);
        };
        const auto network = network_of(address);
        return std::ranges::any_of(config_.hosts, [&](const MmmValues& host) {
            return network && network == network_of(host.text("ip"));
        });
    }

    /// The clone's priority places its addresses first. An address has none itself, or it would
    /// count for priority-fencing-delay.
    [[nodiscard]] static OrderedPairs address_meta(bool balanced)
    {
        if (balanced) {
            return {{"failure-timeout", std::string(reader_failure_timeout)}, {"priority", "0"}};
        }
        return {{"failure-timeout", std::string(writer_failure_timeout)}};
    }

    void add_order()
    {
        const auto& name = writer_->name();
        auto& constraints = plan_.description.constraints;
        constraints.emplace_back(
            ColocationSpec{
                .id = cat(name, "-with-promoted"),
                .resource = name,
                .with = clone_id(),
                .with_role = "Promoted"});
        constraints.emplace_back(
            OrderingSpec{
                .id = cat("demote-then-", name),
                .first = clone_id(),
                .first_action = "demote",
                .then = name,
                .then_action = "stop",
                // A mandatory one blocks the stop of the address, and a node's shutdown with it,
                // when the demotion was done in an earlier transition and no host is promoted.
                .optional = true});
    }

    /// Where the roles may be: first the writer, then each other role.
    void add_places()
    {
        auto& constraints = plan_.description.constraints;
        for (auto& place : promotion_places(clone_id(), database_id)) {
            constraints.emplace_back(std::move(place));
        }
        if (writer_->given("prefer")) {
            constraints.emplace_back(
                LocationSpec{
                    .id = cat("mmm-prefer-", writer_->name()),
                    .resource = clone_id(),
                    .score = std::to_string(preference),
                    .role = "Promoted",
                    .expressions = {
                        {"#uname", "eq", writer_->text("prefer")},
                        {attribute_name("state", database_id), "eq", "ONLINE"}}});
        }
        for (const auto& role : config_.roles) {
            if (&role != writer_) {
                add_places_of(role);
            }
        }
    }

    void add_places_of(const MmmValues& role)
    {
        auto& constraints = plan_.description.constraints;
        const bool balanced = role.text("mode") == "balanced";
        const auto resource = balanced ? cat(role.name(), "-clone") : role.name();
        for (auto& place : address_places(resource, role.name(), database_id)) {
            constraints.emplace_back(std::move(place));
        }
        const auto hosts = role.list("hosts");
        // MMM gives the next address to the host with the fewest. Pacemaker does that as long as no
        // host is liked less than another, so this is for roles that leave a host free only.
        const bool avoids_writer = config_.top.text("readers_on_writer") == "avoid";
        if (balanced && (avoids_writer || role.list("ips").size() < hosts.size())) {
            constraints.emplace_back(
                ColocationSpec{
                    .id = cat(role.name(), "-beside-the-writer"),
                    .resource = resource,
                    .with = clone_id(),
                    .with_role = "Promoted",
                    .score = avoids_writer ? "-500" : "-100"});
        }
        for (const auto& host : config_.hosts) {
            if (!std::ranges::contains(hosts, host.name())) {
                constraints.emplace_back(
                    LocationSpec{
                        .id = cat("mmm-hosts-", role.name(), "-", host.name()),
                        .resource = resource,
                        .score = "-INFINITY",
                        .node = host.name()});
            }
        }
        if (!balanced && role.given("prefer")) {
            constraints.emplace_back(
                LocationSpec{
                    .id = cat("mmm-prefer-", role.name()),
                    .resource = resource,
                    .score = "200",
                    .node = role.text("prefer")});
        }
    }

    void add_source()
    {
        if (config_.top.given("source")) {
            plan_.description.resources.front().parameters.emplace_back(
                "source", config_.top.text("source"));
            plan_.description.constraints.emplace_back(
                TicketSpec{
                    .id = cat("mmm-site-", database_id),
                    .ticket = site_ticket(database_id),
                    .resource = clone_id()});
        }
    }

    /// The writer's address goes with the database, and the other roles need a host's state.
    void keep_off_voter()
    {
        const auto vote = third_vote_of(config_);
        if (!vote || vote->kind != ThirdVote::Kind::voter) {
            return;
        }
        plan_.description.resources.front().parameters.emplace_back("voters", vote->name);
        plan_.description.constraints.emplace_back(
            LocationSpec{
                .id = cat("mmm-hosts-", database_id, "-", vote->name),
                .resource = clone_id(),
                .score = "-INFINITY",
                .node = vote->name});
    }

    const MmmConfig& config_;
    const MmmValues* writer_;
    MmmClusterPlan plan_;
};

} // namespace

std::vector<LocationSpec> promotion_places(std::string_view clone, std::string_view database)
{
    return {LocationSpec{
        .id = "offline-is-no-writer",
        .resource = std::string(clone),
        .score = "-INFINITY",
        .role = "Promoted",
        .expressions = {{attribute_name("admin", database), "eq", "offline"}}}};
}

std::vector<LocationSpec>
address_places(std::string_view resource, std::string_view role, std::string_view database)
{
    const auto state = attribute_name("state", database);
    return {// Not where the state is unknown, nor where MMM would have taken the role away; a host
            // whose replication is behind or broken keeps it only while nobody else is there.
            LocationSpec{
                .id = cat(role, "s-where-served"),
                .resource = std::string(resource),
                .score = "-INFINITY",
                .all = false,
                .expressions =
                    {{state, "not_defined"},
                     {state, "eq", "AWAITING_RECOVERY"},
                     {state, "eq", "HARD_OFFLINE"},
                     {state, "eq", "ADMIN_OFFLINE"},
                     {attribute_name("admin", database), "eq", "offline"}}},
            LocationSpec{
                .id = cat(role, "s-where-online"),
                .resource = std::string(resource),
                .score = "1000",
                .expressions = {{state, "eq", "ONLINE"}}}};
}

std::vector<MmmParameter> mmm_parameters()
{
    std::vector<MmmParameter> rows(shared_parameters.begin(), shared_parameters.end());
    rows.append_range(direct_parameters);
    return rows;
}

std::vector<std::string_view> parameters_from_mmm()
{
    std::vector<std::string_view> names{"masters", "host_map", "mode", "ping_ips"};
    for (const auto& row : mmm_parameters()) {
        names.push_back(row.parameter);
    }
    return names;
}

std::vector<std::string_view> parameters_from(const MmmConfig& config)
{
    auto names = parameters_from_mmm();
    names.emplace_back("source");
    if (config.top.given("max_silence")) {
        names.emplace_back("lease");
    }
    for (const auto* name : parameters_if_given) {
        if (config.top.given(name)) {
            names.emplace_back(name);
        }
    }
    for (const auto& row : places_if_given) {
        if (std::ranges::any_of(
                config.hosts, [&](const MmmValues& host) { return host.given(row.directive); })) {
            names.push_back(row.parameter);
        }
    }
    return names;
}

MmmClusterPlan plan_mmm_cluster(const MmmConfig& config)
{
    return Planner(config).plan();
}

} // namespace mmm::model
