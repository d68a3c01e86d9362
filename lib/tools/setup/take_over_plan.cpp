// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/take_over_plan.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/server/data_directory.h"
#include "lib/model/server/durability.h"
#include "lib/model/server/preflight.h"
#include "lib/model/server/version_rule.h"
#include "lib/model/writer/host_facts.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/interim_settings.h"

#include <algorithm>
#include <iterator>

namespace mmm::config_tool {

namespace {

using Hosts = std::vector<const SurveyedHost*>;

std::string names_of(const Hosts& hosts)
{
    std::vector<std::string> names;
    std::ranges::transform(hosts, std::back_inserter(names), &SurveyedHost::name);
    return join(names, " and ");
}

std::string first_few(std::vector<std::string> names)
{
    constexpr std::size_t shown = 3;
    const auto count = names.size();
    names.resize(std::min(count, shown));
    return cat(join(names, ", "), count > shown ? cat(" and ", count - shown, " more") : "");
}

bool is_writable(const SurveyedHost& host)
{
    return host.server && !host.server->facts.read_only;
}

bool is_used(const SurveyedHost& host)
{
    return host.server && host.server->is_in_use();
}

/// Keeps those for which `is_so` holds, if there are any.
void prefer(Hosts& hosts, const auto& is_so)
{
    const auto is_not = [&](const SurveyedHost* host) { return !is_so(*host); };
    if (!std::ranges::all_of(hosts, is_not)) {
        std::erase_if(hosts, is_not);
    }
}

std::string way_to_leave_out(const SurveyedHost& host)
{
    return cat(
        "or leave the host out (pcs node standby ",
        host.name,
        "), and replace its data after \"mmm_config apply\" (mmm_clone ",
        host.name,
        ")");
}

class TakeOverPlanner {
public:
    TakeOverPlanner(
        const model::MmmConfig& config, const std::vector<SurveyedHost>& hosts, Preparation stage)
        : config_(config)
        , hosts_(hosts)
        , is_prepared_(stage == Preparation::done)
    {
    }

    TakeOverPlan make() &&
    {
        check_answers();
        // Any host that was not seen could be the primary.
        const auto* primary = plan_.obstacles.empty() ? find_primary() : nullptr;
        if (primary == nullptr) {
            return std::move(plan_);
        }
        plan_.primary = primary->name;
        add_primary(*primary);
        for (const auto& host : hosts_) {
            if (&host != primary && host.server) {
                add_other(host, *primary);
            }
        }
        check_data_directories();
        check_settings(*primary);
        check_second_copy();
        tell_of_outsiders();
        return std::move(plan_);
    }

private:
    void refuse(const auto&... words) { plan_.obstacles.push_back(cat(words...)); }

    void tell(const auto&... words) { plan_.lines.push_back(cat(words...)); }

    [[nodiscard]] const SurveyedHost* source(const SurveyedHost& host) const
    {
        return source_of(config_, hosts_, host);
    }

    [[nodiscard]] bool is_master(const SurveyedHost& host) const
    {
        return config_.host(host.name)->text("mode") == "master";
    }

    void check_answers()
    {
        for (const auto& host : hosts_) {
            if (!host.server && !host.is_in_standby) {
                refuse(formatted(
                    "could not inspect {}, so the current primary cannot be identified: {}",
                    host.name,
                    host.server.error().message));
            }
        }
    }

    /// The servers that follow no other host, and two that follow each other.
    [[nodiscard]] Hosts heads() const
    {
        const bool is_any_used = std::ranges::any_of(hosts_, is_used);
        Hosts found;
        for (const auto& host : hosts_) {
            const auto* above = source(host);
            if ((is_any_used ? is_used(host) : is_writable(host)) &&
                (above == nullptr || source(*above) == &host)) {
                found.push_back(&host);
            }
        }
        return found;
    }

    const SurveyedHost* find_primary()
    {
        auto found = heads();
        prefer(found, is_writable);
        const bool do_any_replicate = std::ranges::any_of(found, [](const SurveyedHost* host) {
            return host->server->takes_part_in_replication();
        });
        prefer(found, [](const SurveyedHost& host) { return !host.is_in_standby; });
        if (found.empty() || (found.size() > 1 && do_any_replicate)) {
            refuse(
                "cannot tell which server is the primary",
                found.empty()
                    ? ", because each replicates from another"
                    : cat(": ",
                          names_of(found),
                          is_writable(*found.front()) ? " are writable" : " are read-only"),
                "; leave only the primary writable, and run SET GLOBAL read_only = 1 on the "
                "others");
            return nullptr;
        }
        auto first = found;
        prefer(first, [this](const SurveyedHost& host) { return is_master(host); });
        for (const auto* host : found) {
            if (host != first.front()) {
                plan_.rivals.push_back(host->name);
            }
        }
        return first.front();
    }

    void add_primary(const SurveyedHost& host)
    {
        const auto& server = *host.server;
        if (!plan_.rivals.empty()) {
            tell(formatted(
                "no server replicates, so any of them may have the newest data: {} must first be "
                "verified to match {}",
                join(plan_.rivals, " and "),
                host.name));
        }
        tell(
            server.facts.read_only
                ? formatted("{} has the data and becomes the writer", host.name)
                : formatted("{} is the primary and remains the writer", host.name));
        if (!is_master(host)) {
            refuse(host.name, " is the primary, but a slave in cluster.conf; make it a master");
        }
        if (host.is_in_standby) {
            refuse(
                host.name, " is the primary, and would be stopped: pcs node unstandby ", host.name);
        }
        if (server.facts.link) {
            check_link(host);
        }
        if (!server.events.empty() && !server.is_on("event_scheduler") && !server.facts.read_only) {
            refuse(
                "the event scheduler of ",
                host.name,
                " is off, and the cluster would run ",
                first_few(server.events),
                "; ALTER EVENT ... DISABLE, or SET GLOBAL event_scheduler = ON");
        }
        if (const auto format = server.variable("binlog_format");
            format == "STATEMENT" || format == "MIXED") {
            plan_.warnings.push_back(
                cat("the open sessions of ",
                    host.name,
                    " keep binlog_format=",
                    format,
                    " until they end; a replica that is restarted or cloned before that lacks "
                    "their temporary tables, so let the applications reconnect"));
        }
        if (server.is_on("rpl_semi_sync_master_enabled") ||
            server.is_on("rpl_semi_sync_source_enabled")) {
            tell("  the cluster replaces its semi-sync settings");
        }
        check_preparation(host, false);
    }

    void add_other(const SurveyedHost& host, const SurveyedHost& primary)
    {
        const auto& server = *host.server;
        if (host.has_writers_address) {
            refuse(
                "the writer's address is on ",
                host.name,
                ", but ",
                primary.name,
                " is the primary; move the address there");
        }
        if (is_used(host) && host.is_in_standby) {
            tell(host.name, " is in standby, and is left out; later: mmm_clone ", host.name);
            return;
        }
        check_version(host, primary);
        if (!is_used(host)) {
            plan_.empty_hosts.push_back(host.name);
            tell(
                host.name,
                " has no tables, and gets a copy of the data, accounts, settings and plugins");
            check_plugins_for_copy(host, primary);
            return;
        }
        plan_.replicas.push_back(host.name);
        tell(
            host.name,
            server.facts.link ? cat(" replicates from ",
                                    server.facts.link->source_host,
                                    server.facts.link->uses_gtid ? "" : " by file and position",
                                    " as ",
                                    server.link_user)
                              : " does not replicate",
            "; it will replicate from ",
            primary.name,
            server.facts.uses_gtid ? " by GTID" : "",
            " with the cluster's account, and its data is compared");
        if (is_writable(host)) {
            tell("  it is writable, and becomes read-only");
        }
        if (server.facts.link) {
            check_replica(host, primary);
        } else {
            check_copy(host, primary);
        }
        check_own_transactions(host, primary);
        check_preparation(host, true);
    }

    /// The variables in which an empty host will become like the primary.
    static std::vector<std::string>
    inherited_by(const SurveyedHost& host, const SurveyedHost& primary)
    {
        auto names = model::differing_variables(host.server->variables, primary.server->variables);
        std::erase_if(names, model::is_clusters_option);
        return names;
    }

    void check_link(const SurveyedHost& host)
    {
        const auto& link = *host.server->facts.link;
        if (source(host) == nullptr) {
            refuse(
                host.name,
                " replicates from ",
                link.source_host,
                ", which is not in cluster.conf; add that server, or make the cluster its "
                "standby (mmm_config new --source), or end the link (STOP SLAVE; RESET SLAVE ALL)");
        } else if (!link.running()) {
            refuse(formatted(
                "replication on {} is not running ({}); repair and start it{}",
                host.name,
                model::broken_link(link).value_or("it is stopped, or cannot reach its source"),
                host.name == plan_.primary ? "" : cat(", ", way_to_leave_out(host))));
        }
    }

    void check_replica(const SurveyedHost& host, const SurveyedHost& primary)
    {
        check_link(host);
        if (is_writable(host) && !is_writable(primary)) {
            refuse(
                host.name,
                " is writable, but replicates from a read-only server; if it takes the writes, end "
                "its link (STOP SLAVE; RESET SLAVE ALL), and otherwise SET GLOBAL read_only = 1");
        }
        const auto* above = source(host);
        if (above != nullptr && above != &primary && !host.server->facts.uses_gtid) {
            refuse(
                host.name,
                " replicates from ",
                above->name,
                " without GTIDs; first make it replicate from the primary ",
                primary.name);
        }
    }

    void check_copy(const SurveyedHost& host, const SurveyedHost& primary)
    {
        std::vector<std::string> differing;
        std::ranges::set_symmetric_difference(
            host.server->tables, primary.server->tables, std::back_inserter(differing));
        if (!differing.empty() || !host.server->facts.uses_gtid) {
            refuse(
                host.name,
                " has data, but does not replicate, and ",
                differing.empty()
                    ? "has no GTIDs that tell where to begin"
                    : cat("has other tables than ", primary.name, " (", first_few(differing), ")"),
                "; make it a replica, or drop its databases, ",
                way_to_leave_out(host));
        }
    }

    /// The host may have been asked after the primary, and have later transactions of it.
    void check_own_transactions(const SurveyedHost& host, const SurveyedHost& primary)
    {
        const auto& facts = host.server->facts;
        const auto& theirs = primary.server->facts;
        const auto own = facts.executed.of_writers().without(facts.fed_in);
        if (own.within(theirs.executed) ||
            own.beyond_is_written_by(theirs.identity, theirs.executed)) {
            return;
        }
        refuse(
            host.name,
            " has transactions that ",
            primary.name,
            " lacks (",
            own.beyond(theirs.executed),
            "), and would be quarantined; if nobody needs them, ",
            facts.family == model::ServerFamily::mariadb
                ? formatted("run RESET MASTER on {}", host.name)
                : cat("commit empty transactions with these GTIDs on ", primary.name),
            ", ",
            way_to_leave_out(host));
    }

    void check_version(const SurveyedHost& host, const SurveyedHost& primary)
    {
        const auto& version = host.server->facts.version;
        const auto& theirs = primary.server->facts.version;
        const auto series = model::series_of_version(version);
        const auto primarys = model::series_of_version(theirs);
        if (is_used(host) ? model::can_follow(series, primarys) != model::CanFollow::yes
                          : series != primarys) {
            refuse(formatted(
                "{0} runs version {1}, but {2} runs {3}; install the same major version as on {2}",
                host.name,
                version,
                primary.name,
                theirs));
        }
    }

    void check_plugins_for_copy(const SurveyedHost& host, const SurveyedHost& primary)
    {
        const auto has_new_names = [](const SurveyedHost& each) {
            return each.server->variables.contains("rpl_semi_sync_source_enabled");
        };
        if (is_prepared_ && has_new_names(host) != has_new_names(primary)) {
            refuse(
                host.name,
                " and ",
                primary.name,
                " load the semi-sync plugins under different names; run \"mmm_config host\" on ",
                host.name,
                " again, or load the same plugins on both");
        }
    }

    /// What "mmm_config host" does before the take-over, since it cannot wait for a later restart.
    void check_preparation(const SurveyedHost& host, bool is_replica)
    {
        const auto& server = *host.server;
        const bool wants_gtids = config_.top.text("gtid_mode") != "off" ||
                                 server.facts.family == model::ServerFamily::mariadb;
        std::string lack;
        if (!server.is_on("log_bin")) {
            lack = "no binary log";
        } else if (is_replica && !server.logs_replicated_changes()) {
            lack = "log_slave_updates=OFF";
        } else if (server.facts.uses_gtid != wants_gtids) {
            lack = cat("gtid_mode=", server.variable("gtid_mode"));
        } else if (is_lossless() && !server.facts.semi_sync.available) {
            lack = "no plugins for semi-synchronous replication";
        }
        if (is_prepared_ && !lack.empty()) {
            refuse(host.name, " has ", lack, "; first, on that host: mmm_config host");
        }
    }

    void check_data_directories()
    {
        for (const auto& host : hosts_) {
            const auto datadir = host.server ? host.server->variable("datadir") : "";
            const auto outside =
                host.server
                    ? model::data_outside(
                          {host.server->variables.begin(), host.server->variables.end()}, datadir)
                    : std::vector<std::string>();
            if (!outside.empty()) {
                const bool needs_copy = contains(plan_.empty_hosts, host.name);
                (needs_copy ? plan_.obstacles : plan_.warnings)
                    .push_back(
                        needs_copy ? formatted(
                                         "cannot copy the data to {}: {}",
                                         host.name,
                                         model::why_no_copy(outside, datadir))
                                   : formatted(
                                         "{} could not be cloned or restored: {}",
                                         host.name,
                                         model::why_no_copy(outside, datadir)));
            }
        }
    }

    [[nodiscard]] bool is_lossless() const { return config_.top.text("durability") == "lossless"; }

    /// The preflight, on the servers as they will be. Their links and their data were judged above.
    void check_settings(const SurveyedHost& primary)
    {
        std::vector<model::PreflightHost> all;
        for (const auto& host : hosts_) {
            if (!host.server || (host.is_in_standby && is_used(host))) {
                continue;
            }
            auto variables = host.server->variables;
            for (const auto& name :
                 is_used(host) ? std::vector<std::string>() : inherited_by(host, primary)) {
                variables[name] = primary.server->variable(name);
            }
            model::ServerSettings settings{
                with_settings(variables, foreseen_settings(config_, host.name, *host.server)),
                {"ALL PRIVILEGES"}};
            settings.variables["clone_buffer_size"] = "default"; // "host" loads that plugin
            auto facts = host.server->facts;
            facts.link.reset();
            if (!is_prepared_) {
                facts.identity.server_id =
                    parse_number<std::uint32_t>(settings.variables["server_id"]).value_or(0);
            }
            all.push_back({host.name, {}, is_master(host), std::move(facts), std::move(settings)});
        }
        for (const auto& self : all) {
            auto peers = all;
            std::erase_if(peers, [&](const auto& peer) { return peer.name == self.name; });
            for (const auto& fault : model::preflight_faults(self, peers)) {
                (fault.is_warning ? plan_.warnings : plan_.obstacles)
                    .push_back(cat(fault.host, ": ", fault.text()));
            }
        }
    }

    void check_second_copy()
    {
        const auto acknowledges = [&](const SurveyedHost& host) {
            return contains(plan_.empty_hosts, host.name) ||
                   (contains(plan_.replicas, host.name) &&
                    model::why_no_source(host.server->facts).empty());
        };
        const auto if_given = [&](std::string_view name) {
            return config_.top.given(name) ? config_.top.text(name) : std::string();
        };
        const auto durability = if_given("durability");
        const auto without_replica = if_given("without_replica");
        const bool continues =
            model::DurabilityParameters{durability, without_replica}.continue_with(hosts_.size());
        if (is_lossless() && !continues && std::ranges::none_of(hosts_, acknowledges)) {
            refuse(
                "no other host could acknowledge commits, so with durability=lossless they would "
                "wait; drop the databases of a host that is left out, or begin with \"durability "
                "available\" in cluster.conf");
        }
    }

    void tell_of_outsiders()
    {
        for (const auto& host : hosts_) {
            if (!host.server) {
                continue;
            }
            const auto own = std::ranges::count_if(hosts_, [&](const SurveyedHost& other) {
                return source(other) == &host &&
                       other.server->facts.link->receiver == model::Receiver::running;
            });
            auto others = host.server->readers;
            std::erase_if(others, [&](const std::string& reader) {
                return std::ranges::any_of(config_.hosts, [&](const model::MmmValues& each) {
                    return each.text("ip") == reader || is_called(reader, each.name());
                });
            });
            if (std::ssize(host.server->readers) > own && !others.empty()) {
                plan_.warnings.push_back(formatted(
                    "{} replicates from {}, but is not in cluster.conf. It will keep replicating, "
                    "in row format, but will follow a new writer only if it replicates by GTID "
                    "from the writer VIP. Turn semi-sync off on it",
                    join(others, " and "),
                    host.name));
            }
        }
    }

    const model::MmmConfig& config_;
    const std::vector<SurveyedHost>& hosts_;
    bool is_prepared_;
    TakeOverPlan plan_;
};

} // namespace

bool needs_take_over(const model::MmmConfig& config, const std::vector<SurveyedHost>& hosts)
{
    // "mmm_config host" makes each server read-only that nobody relies on.
    return !config.top.given("source") &&
           (std::ranges::any_of(hosts, is_used) || std::ranges::count_if(hosts, is_writable) == 1);
}

TakeOverPlan plan_take_over(
    const model::MmmConfig& config, const std::vector<SurveyedHost>& hosts, Preparation stage)
{
    return TakeOverPlanner(config, hosts, stage).make();
}

const SurveyedHost* source_of(
    const model::MmmConfig& config,
    const std::vector<SurveyedHost>& hosts,
    const SurveyedHost& host)
{
    if (!host.server || !host.server->facts.link) {
        return nullptr;
    }
    const auto& link = *host.server->facts.link;
    const auto is_named = [&](const SurveyedHost& other) {
        const auto* described = config.host(other.name);
        return cat(link.source_port) == described->text("mysql_port") &&
               (link.source_host == described->text("ip") ||
                is_called(link.source_host, other.name));
    };
    // The link may name a floating address, or another network. A new server has the id 1, too.
    const auto has_its_id = [&](const SurveyedHost& other) {
        return other.server && !other.server->readers.empty() &&
               other.server->facts.identity.server_id == link.source.server_id;
    };
    auto found = std::ranges::find_if(hosts, is_named);
    found = found != hosts.end() ? found : std::ranges::find_if(hosts, has_its_id);
    return found == hosts.end() || &*found == &host ? nullptr : &*found;
}

std::vector<std::string>
statements_for_cluster(const ServerSurvey& server, std::string_view settings)
{
    const auto wanted = with_settings(server.variables, settings);
    std::vector<std::string> statements;
    for (const auto& name : split(
             "sync_binlog innodb_flush_log_at_trx_commit gtid_strict_mode "
             "binlog_format slave_net_timeout auto_increment_increment "
             "auto_increment_offset slave_connections_needed_for_purge")) {
        const auto known =
            wanted.contains(model::modern_name(name)) ? model::modern_name(name) : name;
        if (wanted.contains(known) && wanted.at(known) != server.variable(known)) {
            statements.push_back(cat("SET GLOBAL ", known, " = ", wanted.at(known)));
        }
    }
    return statements;
}

std::vector<std::string> role_addresses(const model::MmmConfig& config)
{
    std::vector<std::string> addresses;
    for (const auto& role : config.roles) {
        std::ranges::move(role.list("ips"), std::back_inserter(addresses));
    }
    return addresses;
}

std::vector<std::string> writer_addresses(const model::MmmConfig& config)
{
    const auto* role = config.role(config.top.text("active_master_role"));
    return role == nullptr ? std::vector<std::string>() : role->list("ips");
}

} // namespace mmm::config_tool
