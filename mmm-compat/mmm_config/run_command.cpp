// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/run_command.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/json.h"
#include "lib/model/server/variable_table.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/configuration/cluster_commands.h"
#include "lib/tools/setup/credentials_file.h"
#include "lib/tools/setup/host_plan.h"
#include "mmm-compat/mmm_config/alert_setup.h"
#include "mmm-compat/mmm_config/all_hosts.h"
#include "mmm-compat/mmm_config/create_description.h"
#include "mmm-compat/mmm_config/leave.h"
#include "mmm-compat/mmm_config/make_cluster.h"
#include "mmm-compat/mmm_config/prepare_third_vote.h"
#include "mmm-compat/mmm_config/privilege_table.h"
#include "mmm-compat/mmm_config/show_plan.h"
#include "mmm-compat/mmm_config/take_over_steps.h"
#include "mmm-compat/mmm_config/wait_for_writes.h"

namespace mmm::config_tool {

namespace {

std::vector<std::string>
messages_of(const std::vector<std::string>& errors, const std::vector<std::string>& warnings)
{
    auto messages = errors;
    for (const auto& warning : warnings) {
        messages.push_back(cat("warning: ", warning));
    }
    return messages;
}

Outcome not_usable(const Wanted& wanted)
{
    return {.messages = messages_of(wanted.errors, wanted.warnings), .exit_status = exit_failed};
}

std::string
rendered(Format format, const model::ClusterDescription& description, const Surroundings& around)
{
    switch (format) {
    case Format::pcs:
        return model::pcs_commands(
            description, model::pcs_forms(around.pcs_version ? around.pcs_version() : ""));
    case Format::crmsh:
        return model::crmsh_commands(description);
    case Format::cib:
        return model::cib_configuration(description);
    }
    return {};
}

/// "Nothing to do" must not be said of a cluster that would not survive the loss of its writer.
Outcome with_failover_check(Outcome outcome, const Surroundings& around)
{
    const auto writer = outcome.text.ends_with(nothing_to_do) ? writer_of(around.cluster) : "";
    if (writer.empty()) {
        return outcome;
    }
    const auto forecast = around.host.run({"mmm_control", "--strict", "plan", "lose", writer});
    if (!forecast && forecast.error().code == Errc::tool_failed) {
        outcome.text.resize(outcome.text.size() - nothing_to_do.size());
        outcome.text += formatted(
            "the cluster is as the files say, but a failover would not work now; see: mmm_control "
            "plan lose {}\n",
            writer);
    }
    return outcome;
}

struct Runner {
    const Surroundings& around;
    const Confirm& confirm;

    Outcome operator()(const ShowText& command) const { return {.text = command.text}; }

    Outcome operator()(const CreateDescription& command) const
    {
        return create_description(command, around.host, around.names, confirm);
    }

    Outcome operator()(const ShowPlan& command) const
    {
        const auto wanted = plan_of(load_cluster_files(command.files, around.names));
        return wanted.errors.empty()
                   ? with_failover_check(show_plan(wanted, command, around), around)
                   : with_json_failure(not_usable(wanted), command.json);
    }

    Outcome operator()(const PrepareHost& command) const
    {
        const auto wanted = plan_of(load_cluster_files(command.files, around.names));
        if (!wanted.errors.empty()) {
            return not_usable(wanted);
        }
        const HostWish wish{command.yes, command.dry_run};
        return is_third_vote(wanted.config, around.host)
                   ? prepare_third_vote(wanted.config, wish, around.host, confirm)
                   : prepare_host(wanted, wish, around.host, around.preflight, confirm);
    }

    Outcome operator()(const MakeCluster& command) const
    {
        const auto wanted = plan_of(load_cluster_files(command.files, around.names));
        return wanted.errors.empty() ? make_cluster(
                                           wanted,
                                           {command.yes, command.dry_run, command.keeps_nodes},
                                           around.host,
                                           around.cluster,
                                           confirm)
                                     : not_usable(wanted);
    }

    Outcome operator()(const SetUpAlerts& command) const
    {
        return set_up_alerts(command, around.host, around.cluster, confirm);
    }

    Outcome operator()(const PrintGrants& command) const
    {
        auto statements = model::account_statements(command.series, command.names);
        if (!statements) {
            return {.messages = {statements.error().message}, .exit_status = exit_failed};
        }
        return {.text = std::move(*statements)};
    }

    Outcome operator()(const PrintPrivilegeTable&) const { return {.text = privilege_tables()}; }

    Outcome operator()(const PrintDirectiveTable&) const
    {
        return {.text = model::mmm_directive_table()};
    }

    Outcome operator()(const PrintVariableTable&) const
    {
        return {.text = model::variable_table_text()};
    }

    Outcome operator()(const Check& command) const
    {
        std::vector<std::string> files;
        Wanted found;
        for (auto& set : check_files(command.paths, around.names)) {
            add_new(files, set.files);
            // A file by itself may leave things to others; all together make a cluster, or do not.
            if (set.config.role(set.config.top.text("active_master_role")) != nullptr) {
                const auto wanted = plan_of(std::move(set));
                add_new(found.errors, wanted.errors);
                add_new(found.warnings, wanted.warnings);
            } else {
                add_new(found.errors, set.errors);
                add_new(found.warnings, set.warnings);
            }
        }
        const bool is_valid = found.errors.empty();
        Outcome outcome{
            .messages = messages_of(found.errors, found.warnings),
            .exit_status = is_valid ? exit_done : exit_failed};
        if (command.json) {
            outcome.text = Json::object({{"valid", is_valid},
                                         {"files", files},
                                         {"errors", found.errors},
                                         {"warnings", found.warnings}})
                               .line();
        } else if (is_valid) {
            outcome.text = cat("valid: ", join(files, ", "), "\n");
        }
        return outcome;
    }

    Outcome operator()(const PrintCluster& command) const
    {
        const auto wanted = plan_of(load_cluster_files(command.files, around.names));
        if (!wanted.errors.empty()) {
            return not_usable(wanted);
        }
        return {
            .text = rendered(command.format, wanted.description, around),
            .messages = messages_of({}, wanted.warnings)};
    }

    Outcome operator()(const PrintHaproxy& command) const
    {
        const auto wanted = plan_of(load_cluster_files(command.files, around.names));
        return wanted.errors.empty()
                   ? Outcome{.text = model::haproxy_text(wanted.config, command.ports)}
                   : not_usable(wanted);
    }

    Outcome operator()(const ShowDifference& command) const
    {
        const auto wanted = plan_of(load_cluster_files(command.files, around.names));
        if (!wanted.errors.empty()) {
            return with_json_failure(not_usable(wanted), command.json);
        }
        // A site that goes host by host has prepared this one, but has never applied by ssh.
        const bool uses_ssh = around.host.exists(model::stored_path("description")) ||
                              !around.host.exists(passwords_path(wanted.config));
        const auto work = uses_ssh ? find_work_left(wanted, around, false) : std::nullopt;
        const auto left = work.value_or(WorkLeft());
        auto outcome = show_difference(
            wanted, around.host, around.cluster, command.json, left.of_hosts, left.obstacles);
        if (uses_ssh && !work && !wanted.shared_text.empty()) {
            outcome.messages.emplace_back(
                "warning: ssh does not reach all hosts from here, so their files and settings were "
                "not compared");
        }
        return with_failover_check(with_json_failure(std::move(outcome), command.json), around);
    }

    Outcome operator()(const Apply& command) const
    {
        const auto wanted = plan_of(load_cluster_files(command.files, around.names));
        if (!wanted.errors.empty()) {
            return not_usable(wanted);
        }
        std::vector<std::string> warnings;
        auto on_all = apply_on_all_hosts(wanted, command, around, confirm, warnings);
        auto outcome =
            on_all ? *std::move(on_all)
                   : apply(wanted, command, around.host, around.cluster, around.preflight, confirm);
        add_new(outcome.messages, warnings);
        outcome = with_failover_check(std::move(outcome), around);
        if (!command.wait || command.dry_run || outcome.exit_status != exit_done) {
            return outcome;
        }
        const auto ready =
            wait_for_writes(around.host, around.cluster, around.preflight, *command.wait);
        if (ready) {
            outcome.text += cat(*ready, "\n");
        } else {
            outcome.messages.push_back(ready.error().message);
            outcome.exit_status = exit_failed;
        }
        return outcome;
    }

    Outcome operator()(const Leave& command) const
    {
        return leave(command, around.host, around.cluster, confirm);
    }

    Outcome operator()(const WriteCredentials& command) const
    {
        const auto loaded = load_cluster_files(command.files, around.names);
        auto errors = loaded.errors;
        const auto found = model::mmm_accounts(loaded.config);
        errors.append_range(found.errors);
        if (!errors.empty()) {
            return {.messages = std::move(errors), .exit_status = exit_failed};
        }
        const auto done = write_credentials(command.output, credentials_text(found.accounts));
        if (!done) {
            return {.messages = {done.error().message}, .exit_status = exit_failed};
        }
        return {.text = cat("written: ", command.output, "\n")};
    }
};

/// Only the commands that change something answer in this way.
template<typename Change>
Outcome run_with_json(const Change& command, const Surroundings& around)
{
    std::vector<std::string> changes;
    Confirm listener([](const std::string&) { return false; });
    listener.note = [&](const std::string& change) { changes.push_back(change); };
    auto outcome = command.yes || command.dry_run
                       ? Runner{around, listener}(command)
                       : Outcome{
                             .messages = {"--json cannot ask; add --yes or --dry-run"},
                             .exit_status = exit_usage};
    const bool is_done = outcome.exit_status == exit_done;
    outcome.text = Json::object({{"event", is_done ? "done" : "failed"},
                                 {"changed", !changes.empty()},
                                 {"dry_run", command.dry_run},
                                 {"changes", changes},
                                 {"messages", outcome.messages},
                                 {"text", is_done ? outcome.text : join(outcome.messages, "; ")}})
                       .line();
    return outcome;
}

} // namespace

Outcome run_command(const Command& command, const Surroundings& around, const Confirm& confirm)
{
    return std::visit(
        [&](const auto& chosen) {
            if constexpr (requires { chosen.json && chosen.yes; }) {
                if (chosen.json) {
                    return run_with_json(chosen, around);
                }
            }
            return Runner{around, confirm}(chosen);
        },
        command);
}

} // namespace mmm::config_tool
