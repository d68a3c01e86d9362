// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/take_over_steps.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/cib_description.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/configuration/configuration_in_effect.h"
#include "lib/model/host/joining_mark.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/login_keeper.h"
#include "lib/tools/adapters/cib_tools.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"
#include "lib/tools/setup/host_hand_over.h"
#include "mmm-compat/mmm_config/host_changes.h"
#include "mmm-compat/mmm_config/host_requests.h"
#include "mmm-compat/mmm_config/running_servers.h"
#include "mmm-compat/mmm_config/time_out_look.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

constexpr std::chrono::minutes step_limit{2};
constexpr std::chrono::milliseconds step_pause{250};

std::string score_of_primary_id()
{
    return cat(model::take_over_pin, "-primary");
}

/// Without the hosts that wait for their data, whose servers cannot run.
Result<model::MmmView> read_roles_with_data(ConfigCluster& cluster)
{
    const auto cib = cluster.read_cib();
    const auto configuration = cib ? cluster::parse_cib(*cib) : cib.error();
    const auto status = configuration ? cluster.read_status() : configuration.error();
    RETURN_IF_ERROR(status);
    auto roles = model::view_roles({*status, *configuration}, model::database_id);
    if (roles) {
        std::erase_if(roles->hosts, [&](const model::Host& host) {
            return !configuration->permanent(host.name, model::attribute_name("mmm-joining"))
                        .empty();
        });
    }
    return roles;
}

class TakeOver {
public:
    TakeOver(const TakeOverMeans& means, std::string primary)
        : wanted_(means.wanted)
        , host_(means.host)
        , cluster_(means.cluster)
        , servers_(means.servers)
        , primary_(std::move(primary))
        , database_(model::in_effect(wanted_.description).resources.front())
    {
    }

    Result<> begin(const std::vector<SurveyedHost>& hosts, const TakeOverPlan& plan)
    {
        const auto settings = mysql::configured_settings(database_);
        // Nothing runs in a cluster that fences by watchdog until it has these properties.
        RETURN_IF_ERROR(put({wanted_.description.properties, {}, {}}));
        host_.tell("check each host");
        auto running = plan.replicas;
        running.push_back(primary_);
        RETURN_IF_ERROR(ask_hosts(take_over_check, running));
        if (!plan.rivals.empty()) {
            host_.tell("compare the hosts' data");
            RETURN_IF_ERROR(compare_rivals(settings, plan));
        }
        for (const auto& name : running) {
            host_.tell(formatted("configure settings and replication on {}", name));
            const auto& host = *std::ranges::find(hosts, name, &SurveyedHost::name);
            if (auto done = adapt_server(wanted_.config, settings, hosts, host, primary_); !done) {
                return std::move(done).error().during(name);
            }
        }
        RETURN_IF_ERROR(note_data(hosts, plan));
        host_.tell("put the running servers under cluster control");
        return put(description_in_take_over(wanted_.description, primary_, false));
    }

    Result<> finish()
    {
        const auto roles = wait_for_reports();
        RETURN_IF_ERROR(roles);
        host_.tell("stop systemd from managing the servers");
        std::vector<std::string> running;
        for (const auto& host : roles->hosts) {
            if (!host.standby) {
                running.push_back(host.name);
            }
        }
        RETURN_IF_ERROR(ask_hosts(take_over_host, running));
        host_.tell("put the virtual IPs under cluster control");
        RETURN_IF_ERROR(put(description_in_take_over(wanted_.description, primary_, true)));
        RETURN_IF_ERROR(finish_host_changes());
        RETURN_IF_ERROR(wait_for_replica());
        host_.tell("enable failover");
        RETURN_IF_ERROR(put(wanted_.description, true));
        return cluster_.wait_until_settled();
    }

    Result<> compare()
    {
        auto doubted = read_doubted_hosts();
        if (doubted && !doubted->empty()) {
            host_.tell(
                "compare the replicas' data with the writer's (writes continue; failover is not "
                "safe until this finishes)");
            doubted->insert(doubted->begin(), {"mmm_control", "compare"});
            // It fails at a difference too. What it has recorded for each host decides.
            if (const auto compared = host_.run_to_its_end(*doubted); !compared) {
                host_.tell(compared.error().message);
            }
            doubted = read_doubted_hosts();
        }
        RETURN_IF_ERROR(doubted);
        if (doubted->empty()) {
            return {};
        }
        return Error{
            Errc::refused,
            formatted(
                "the cluster now manages the database and {0} accepts writes, but the data on {1} "
                "could not be confirmed to match {0}; list the differences with \"mmm_control "
                "compare\", or replace a host's data with \"mmm_clone HOST\"",
                primary_,
                join(*doubted, " and "))};
    }

private:
    /// Pacemaker records a probe that finds a running server a second time, as a failure, and
    /// without the list of the parameters that can be reloaded. By that entry any new parameter
    /// restarts the server. The reload in the last step counts as a start, after which no probe
    /// matters.
    Result<> forget_unexpected_probes()
    {
        RETURN_IF_ERROR(host_.run(
            {"cibadmin",
             "--delete-all",
             "--force",
             "--xpath",
             cat("//lrm_rsc_op[@id='",
                 database_.id,
                 "_last_failure_0' and @operation='monitor' and @interval='0' and "
                 "(@rc-code='0' or @rc-code='8')]")}));
        return {};
    }

    /// `is_last`: the constraints of the take-over go in the same change.
    Result<> put(const model::ClusterDescription& description, bool is_last = false)
    {
        RETURN_IF_ERROR(forget_unexpected_probes());
        const auto cib = cluster_.read_cib();
        const auto current = cib ? cluster::describe_cib(*cib) : cib.error();
        RETURN_IF_ERROR(current);
        auto ours = model::parameters_from(wanted_.config);
        ours.emplace_back("acknowledgement_timeout");
        auto difference = model::compare(*current, description, ours);
        if (is_last) {
            difference.removed_constraints.emplace_back(model::take_over_pin);
            difference.removed_constraints.push_back(score_of_primary_id());
        } else if (difference.empty()) {
            return {};
        }
        const auto changed = cluster::change_cib(*cib, difference);
        RETURN_IF_ERROR(changed);
        return cluster_.change_cib(*cib, *changed);
    }

    Result<> ask_hosts(std::string_view work, const std::vector<std::string>& hosts)
    {
        HostRequest request{model::take_over_pin, work, database_, hosts, step_limit};
        auto& parameters = request.database.parameters;
        parameters["writer"] = primary_;
        parameters["addresses"] = join(role_addresses(wanted_.config), " ");
        parameters["writer_addresses"] = join(writer_addresses(wanted_.config), " ");
        const auto cib = cluster_.read_cib();
        RETURN_IF_ERROR(cib);
        auto done = send_request(cluster_, request, *cib, *cib);
        RETURN_IF_ERROR(drop_requests(cluster_));
        return done;
    }

    /// An empty value removes the attribute.
    Result<>
    set_attribute(const std::string& node, const std::string& name, const std::string& value)
    {
        RETURN_IF_ERROR(host_.run(
            {"crm_attribute",
             "--node",
             node,
             "--name",
             name,
             value.empty() ? "--delete" : cat("--update=", value)}));
        return {};
    }

    /// What each host's data is worth, before any of them can be promoted.
    Result<> note_data(const std::vector<SurveyedHost>& hosts, const TakeOverPlan& plan)
    {
        const model::LastComparison inherited{
            .at = wall_clock(), .reference = primary_, .is_inherited = true};
        const bool has_tables =
            !std::ranges::find(hosts, primary_, &SurveyedHost::name)->server->tables.empty();
        for (const auto& host : hosts) {
            const bool is_empty = contains(plan.empty_hosts, host.name);
            RETURN_IF_ERROR(set_attribute(
                host.name,
                model::attribute_name("taken-over", database_.id),
                has_tables ? "1" : ""));
            RETURN_IF_ERROR(set_attribute(
                host.name,
                model::attribute_name("compared", database_.id),
                host.name == primary_ || is_empty ? "" : inherited.to_text()));
            RETURN_IF_ERROR(set_attribute(
                host.name,
                model::attribute_name("mmm-joining"),
                std::string(is_empty ? model::awaits_data : "")));
            RETURN_IF_ERROR(is_empty ? set_attribute(host.name, "standby", "on") : Result<>());
        }
        return {};
    }

    Result<model::MmmView> read_roles() { return read_roles_with_data(cluster_); }

    Result<std::vector<std::string>> read_doubted_hosts()
    {
        return read_uncompared_hosts(cluster_);
    }

    /// Pacemaker would take the readers' addresses from a host that is not ONLINE yet.
    Result<model::MmmView> wait_for_reports()
    {
        const auto is_awaited = [](const model::Host& host) {
            const bool serves = host.state == model::HostState::online ||
                                host.state == model::HostState::replication_delay ||
                                host.state == model::HostState::replication_fail;
            return !host.standby && !serves && host.why() != model::HostReason::quarantine &&
                   host.why() != model::HostReason::data_in_doubt;
        };
        const auto look = [&] {
            auto roles = read_roles();
            for (const auto& host : roles ? roles->hosts : std::vector<model::Host>()) {
                // It has served until now, whatever auto_set_online says.
                if (host.running && host.why() == model::HostReason::recovery) {
                    static_cast<void>(host_.run({"mmm_control", "set_online", host.name}));
                }
            }
            return roles;
        };
        const auto has_writer = [&](const Result<model::MmmView>& roles) {
            return roles && roles->writer() == primary_;
        };
        auto roles = ask_until(Deadline::after(step_limit), step_pause, look, [&](const auto& now) {
            return has_writer(now) && std::ranges::none_of(now->hosts, is_awaited);
        });
        if (roles && !has_writer(roles)) {
            return Error{Errc::timeout, cat(primary_, " is not the writer; see mmm_control why")};
        }
        return roles;
    }

    /// Empty hosts join as they would join a running cluster, and Corosync may get its timing.
    Result<> finish_host_changes()
    {
        RETURN_IF_ERROR(cluster_.wait_until_settled());
        const auto cib = cluster_.read_cib();
        const auto current = cib ? cluster::describe_cib(*cib) : cib.error();
        const auto status = current ? cluster_.read_status() : current.error();
        RETURN_IF_ERROR(status);
        auto rest = plan_host_change(wanted_.config, {*current, *status}, true);
        plan_timing(wanted_.config, host_, rest);
        return run_steps(rest.after, host_);
    }

    Result<> wait_for_replica()
    {
        const auto settings = mysql::configured_settings(database_);
        const auto is_acknowledged = [&] {
            const auto facts = servers_.ask_server(database_, primary_);
            return facts && facts->semi_sync.replicas > 0 && facts->semi_sync.source_active;
        };
        // A server that has stopped waiting for replicas begins again at the next event that one
        // acknowledges, and no client may be writing.
        if (const auto facts = servers_.ask_server(database_, primary_);
            facts && facts->semi_sync.source_enabled && !facts->semi_sync.source_active) {
            auto connection = mysql::log_in(settings, primary_, Deadline::after(step_limit));
            RETURN_IF_ERROR(connection);
            RETURN_IF_ERROR(connection->execute("FLUSH LOCAL BINARY LOGS"));
        }
        // Without the parameter the writer itself waits for the right moment.
        if (settings.durability == model::Durability::lossless && !settings.continues_alone &&
            !settings.is_durability_default &&
            !wait_for(Deadline::after(step_limit), step_pause, is_acknowledged)) {
            return Error{
                Errc::timeout,
                cat("no replica acknowledges the commits of ",
                    primary_,
                    ", so durability=lossless would stop them; see mmm_control why")};
        }
        return {};
    }

    const Wanted& wanted_;
    ThisHost& host_;
    ConfigCluster& cluster_;
    Preflight& servers_;
    std::string primary_;
    model::ResourceDefinition database_;
};

} // namespace

std::string writer_of(ConfigCluster& cluster)
{
    const auto roles = read_roles_with_data(cluster);
    return roles ? roles->writer() : "";
}

Result<std::vector<std::string>> read_uncompared_hosts(ConfigCluster& cluster)
{
    const auto roles = read_roles_with_data(cluster);
    RETURN_IF_ERROR(roles);
    std::vector<std::string> names;
    for (const auto& host : roles->hosts) {
        // A delayed or filtered slave cannot be equal, and never becomes the writer.
        if (host.has_inherited_data() && host.running && host.bystander.empty() && !host.promoted) {
            names.push_back(host.name);
        }
    }
    return names;
}

std::string primary_in_take_over(const model::ClusterDescription& current)
{
    for (const auto& constraint : current.constraints) {
        const auto* place = std::get_if<model::LocationSpec>(&constraint);
        if (place != nullptr && place->id == model::take_over_pin && !place->expressions.empty()) {
            return place->expressions.front().value;
        }
    }
    return {};
}

model::ClusterDescription description_in_take_over(
    model::ClusterDescription wanted, const std::string& primary, bool has_addresses)
{
    auto& database = wanted.resources.front();
    if (model::find_pair(database.parameters, "durability") != nullptr) {
        model::set_pair(database.parameters, "durability", "available");
    }
    // The first commit without a replica waits for so long. Its removal makes each agent reload.
    model::set_pair(database.parameters, "acknowledgement_timeout", "100");
    const auto clone = database.clone;
    if (!has_addresses) {
        wanted.resources.resize(1);
        std::erase_if(wanted.constraints, [&](const model::ConstraintSpec& constraint) {
            return model::constrained_resource(constraint) != clone;
        });
    }
    wanted.constraints.emplace_back(
        model::LocationSpec{
            .id = std::string(model::take_over_pin),
            .resource = clone,
            .score = "-INFINITY",
            .role = "Promoted",
            .expressions = {{"#uname", "ne", primary}}});
    // Pacemaker would demote a writer whose agent has not reported a score yet.
    wanted.constraints.emplace_back(
        model::LocationSpec{
            .id = score_of_primary_id(),
            .resource = clone,
            .score = "1000",
            .role = "Promoted",
            .expressions = {{"#uname", "eq", primary}}});
    return wanted;
}

std::vector<SurveyedHost>
survey_hosts(const Wanted& wanted, const model::ClusterStatus& status, Preflight& servers)
{
    std::vector<SurveyedHost> hosts;
    for (const auto& described : wanted.config.hosts) {
        const auto& name = described.name();
        const auto* node = status.find_node(name);
        auto server = servers.survey(wanted.description, name);
        if (!server) {
            server = Error{
                server.error().code,
                cat(server.error().message,
                    "; check that its server is running, and run \"mmm_config host\" there")};
        }
        hosts.push_back({name, std::move(server), node != nullptr && node->standby});
    }
    return hosts;
}

std::vector<std::string> take_over_changes(const TakeOverPlan& plan)
{
    std::vector<std::string> lines;
    lines.reserve(plan.lines.size());
    for (const auto& line : plan.lines) {
        lines.push_back(line.starts_with(' ') ? line : cat("~ ", line));
    }
    return lines;
}

Result<> begin_take_over(
    const TakeOverMeans& means, const std::vector<SurveyedHost>& hosts, const TakeOverPlan& plan)
{
    return TakeOver(means, plan.primary).begin(hosts, plan);
}

Result<> finish_take_over(const TakeOverMeans& means, const std::string& primary)
{
    return TakeOver(means, primary).finish();
}

Result<> compare_inherited_data(const TakeOverMeans& means, const std::string& primary)
{
    return TakeOver(means, primary).compare();
}

} // namespace mmm::config_tool
