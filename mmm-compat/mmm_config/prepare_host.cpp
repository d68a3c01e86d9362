// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/prepare_host.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/model/server/local_changes.h"
#include "lib/model/server/restart_changes.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/account_look.h"
#include "lib/tools/setup/audit_warning.h"
#include "lib/tools/setup/described_settings.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/host_survey.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/interim_settings.h"
#include "lib/tools/setup/machine_look.h"
#include "lib/tools/setup/running_server.h"
#include "lib/tools/setup/settings_files.h"
#include "lib/tools/setup/site_settings.h"
#include "mmm-compat/mmm_config/host_shell.h"

#include <algorithm>
#include <iterator>

namespace mmm::config_tool {

namespace {

/// Carries out one step.
struct Doer {
    ThisHost& host;
    ServerLogin root;
    /// A script that stops at an error leaves super_read_only off.
    bool was_super_read_only = false;
    /// AccountChange::undo, while the accounts have passwords that their file lacks.
    std::string undo = {};

    [[nodiscard]] Result<> run_sql(const std::string& statements) const
    {
        auto done = statements.empty() ? Result<>() : run_script(host, root, statements);
        if (!done && was_super_read_only) {
            static_cast<void>(
                run_script(host, root, "SET GLOBAL super_read_only = @@GLOBAL.read_only;\n"));
        }
        return done;
    }

    [[nodiscard]] Error with_old_passwords(const Error& error) const
    {
        const auto undone = run_sql(undo);
        return {
            error.code,
            cat(error.message,
                undone ? "; the old passwords are still valid"
                       : cat("; the old passwords could not be set again (",
                             undone.error().message,
                             "), so the agent may be locked out: fix the cause, and run "
                             "\"mmm_config host\" again"))};
    }

    Result<> operator()(const MakeAccounts& step)
    {
        if (const auto tried = run_sql(step.change.trial); !tried) {
            return Error{
                tried.error().code,
                cat(tried.error().message,
                    ". Nothing was changed. If the server's password policy is the cause, give "
                    "agent_password and replication_password in cluster.conf values that meet the "
                    "policy, on all hosts")};
        }
        const auto done = run_sql(step.change.statements);
        undo = done || !step.change.is_atomic ? step.change.undo : "";
        return done || step.change.undo.empty() ? done : Result<>(with_old_passwords(done.error()));
    }

    template<typename Step>

        requires requires(Step step) { step.statements; }

    Result<> operator()(const Step& step) const
    {
        return run_sql(step.statements);
    }

    Result<> operator()(const ChangeRunningServer& step) const
    {
        constexpr std::chrono::seconds patience{30};
        constexpr std::chrono::milliseconds pause{500};
        for (const auto& statement : step.statements) {
            RETURN_IF_ERROR(ask_until(
                Deadline::after(patience),
                pause,
                [&] { return run_sql(statement); },
                [](const Result<>& done) { return done.has_value(); }));
        }
        return {};
    }

    Result<> operator()(const SetVariable& step) const
    {
        const auto assignment = cat("SET GLOBAL ", step.name, " = ");
        const bool is_dynamic = run_sql(cat(assignment, "@@GLOBAL.", step.name, ";\n")).has_value();
        if (!is_dynamic) {
            return {};
        }
        const auto statements = cat("SET sql_mode = '';\n", assignment, step.value, ";\n");
        if (!step.is_secret) {
            return run_sql(statements);
        }
        // The server's error message would quote the value.
        const auto done =
            run_sql(cat(model::query_logs_off, ", long_query_time = 3600;\n", statements));
        return done ? done : Error{done.error().code, "the server does not accept the value"};
    }

    Result<> operator()(const WriteSettings& step) const
    {
        return write_settings(host, step.path, step.text, step.server_user);
    }

    Result<> operator()(const WriteCertificates& step) const
    {
        RETURN_IF_ERROR(write_certificates(step, host));
        return run_sql(step.reload);
    }

    Result<> operator()(const WritePasswords& step) const
    {
        const auto written = host.write(step.path, step.text, true);
        return written || undo.empty() ? written : Result<>(with_old_passwords(written.error()));
    }

    Result<> operator()(const RestartServer& step) const
    {
        RETURN_IF_ERROR(start_unit(host, "restart", step.unit));
        return run_sql(step.afterwards);
    }

    Result<> operator()(const DisableUnits& step) const { return disable_units(host, step.units); }

    Result<> operator()(const MaskUnit& step) const
    {
        return said_nothing(host.run({"systemctl", "mask", step.unit}));
    }

    Result<> operator()(const MachineStep& step) const
    {
        return said_nothing(host.run(step.argv, step.input));
    }

    Result<> operator()(const LeaveSampleCluster&) const
    {
        return said_nothing(host.run({"pcs", "cluster", "destroy"}));
    }

    Result<> operator()(const SetClusterPassword& step) const
    {
        return said_nothing(host.run({"chpasswd"}, cat("hacluster:", step.password, "\n")));
    }

    static Result<> said_nothing(const Result<std::string>& done)
    {
        RETURN_IF_ERROR(done);
        return {};
    }
};

/// Option files that cannot be read are a fault of the preflight.
std::vector<std::string>
foreign_changes(const HostSituation& situation, const std::vector<HostStep>& steps)
{
    if (situation.defaults.empty()) {
        return {};
    }
    auto own = situation.settings;
    for (const auto& step : steps) {
        const auto* const written = std::get_if<WriteSettings>(&step);
        own += written == nullptr ? "" : final_settings(written->text);
    }
    const auto& variables = situation.server.variables;
    return model::changes_at_next_start(
        {{variables.begin(), variables.end()}, situation.origins},
        model::by_name(model::list_options(situation.defaults)),
        own,
        situation.values_after_start);
}

std::string text_of(const HostSituation& situation, const std::vector<HostStep>& steps)
{
    auto text = formatted("{} ({}):\n", situation.name, situation.series.to_text());
    const auto old_lines = split(situation.settings, "\n");
    for (const auto& step : steps) {
        text += cat("  ", describe(step), "\n");
        const auto* const written = std::get_if<WriteSettings>(&step);
        auto new_lines = split(written == nullptr ? "" : written->text, "\n");
        std::erase_if(new_lines, [&](const auto& line) { return contains(old_lines, line); });
        for (const auto& effect : effects_on_application(situation.server, join(new_lines, "\n"))) {
            text += cat("    ", effect, "\n");
        }
        if (written != nullptr && limits_log(written->text) && !limits_log(situation.settings)) {
            text += cat("    ", effect_of_log_limit(), "\n");
        }
    }
    text += steps.empty() ? "  nothing to do\n" : "";
    if (const auto changes = foreign_changes(situation, steps); !changes.empty()) {
        text +=
            cat("  the server's next start also changes these settings, which are not mmm-ha's; to "
                "keep "
                "a value, put it into an option file first\n    ",
                join(changes, "\n    "),
                "\n");
    }
    return situation.waits_for_apply()
               ? cat(text,
                     "  the server is in use: until \"mmm_config apply\" it keeps its role and its "
                     "replication, also after a reboot\n")
               : text;
}

/// What restarts, and what the application or a replica can notice. A member has few steps.
std::string
summary_of(const HostSituation& situation, const std::vector<HostStep>& steps, bool is_member)
{
    if (is_member || steps.empty()) {
        return steps.empty() ? "" : text_of(situation, steps);
    }
    const bool is_used = situation.survey.is_in_use();
    const bool restarts = std::ranges::any_of(
        steps, [](const HostStep& step) { return std::holds_alternative<RestartServer>(step); });
    auto text = formatted(
        "{} ({}, {}): install the cluster's accounts and settings{}\n",
        situation.name,
        situation.series.to_text(),
        is_used ? "in use" : "empty",
        restarts && !is_used ? ", and restart the server" : "");
    for (const auto& step : steps) {
        const bool matters = std::holds_alternative<RestartServer>(step) ||
                             std::holds_alternative<SetVariable>(step) ||
                             std::holds_alternative<DropAccounts>(step);
        if (is_used && matters) {
            text += cat("  ", describe(step), "\n");
        }
        const auto* const written = std::get_if<WriteSettings>(&step);
        for (const auto& change : is_used&& written != nullptr
                                      ? changes_for_application(situation.server, written->text)
                                      : split("")) {
            text += cat("  ", change, "\n");
        }
    }
    for (const auto& change : is_used ? foreign_changes(situation, steps) : split("")) {
        text += formatted("  will change at the next restart: {}\n", change);
    }
    return text;
}

std::string failure_of(const HostStep& step)
{
    const auto* const variable = std::get_if<SetVariable>(&step);
    return variable != nullptr ? formatted("could not set {}", variable->name)
                               : formatted("could not {}", describe(step));
}

/// A password that may be right already is set without a question.
bool needs_a_question(const std::vector<HostStep>& steps)
{
    return !std::ranges::all_of(steps, [](const HostStep& step) {
        return std::holds_alternative<SetClusterPassword>(step);
    });
}

std::string next_step(const model::MmmConfig& config, const HostSituation& host)
{
    const auto& name = host.name;
    if (host.has_cluster) {
        return cat(
            name,
            " is ready",
            host.waits_for_apply()
                ? "; when all hosts are ready, run on one of them: mmm_config apply"
                : "",
            "\n");
    }
    if (!host.running_member.empty()) {
        return formatted(
            "{} is ready to join the running cluster; run on {}: mmm_config apply\n",
            name,
            host.running_member);
    }
    std::vector<std::string> others;
    for (const auto& other : config.hosts) {
        if (other.name() != name) {
            others.push_back(other.name());
        }
    }
    if (const auto vote = model::third_vote_of(config)) {
        others.push_back(vote->name);
    }
    return formatted(
        "{} is ready; when {} are ready too, run on one of them: mmm_config cluster\n",
        name,
        join(others, " and "));
}

std::optional<WriteSettings>
step_without_server(const Wanted& wanted, const HostSurvey& look, ThisHost& host)
{
    return look.is_stopped && look.has_database
               ? settings_for_stopped_server(wanted.config, own_name(wanted.config, host), host)
               : std::nullopt;
}

std::string text_of_step(const Wanted& wanted, const WriteSettings& step, ThisHost& host)
{
    return formatted(
        "{} (its server is down):\n  {}\n", own_name(wanted.config, host), describe(step));
}

WritersOptions options_of_site(const model::MmmConfig& config, const HostSituation& situation)
{
    auto described = model::options_named_in(with_site_settings(
        situation.settings, {.described = described_lines(config, situation.name)}));
    described.append_range(options_set_apart(config));
    const auto& variables = situation.server.variables;
    return options_to_pass_on(
        model::list_options(situation.defaults), {variables.begin(), variables.end()}, described);
}

/// `coming`: as Preflight::Outlook::settings.
Outcome judge(
    const Wanted& wanted,
    const HostSituation& host,
    Preflight& preflight,
    const std::string& coming)
{
    const auto found = preflight.look(
        wanted.description,
        host.name,
        {!host.running_member.empty(), coming, host.waits_for_apply()});
    if (!found) {
        return failed(found.error());
    }
    Outcome outcome{.messages = found->faults};
    for (const auto& warning : found->warnings) {
        outcome.messages.push_back(cat("warning: ", warning));
    }
    if (found->faults.empty()) {
        outcome.text = next_step(wanted.config, host);
    } else {
        outcome.exit_status = exit_failed;
    }
    return outcome;
}

} // namespace

Outcome prepare_host(
    const Wanted& wanted,
    const HostWish& wish,
    ThisHost& host,
    Preflight& preflight,
    const Confirm& confirm)
{
    const auto look = survey_this_host(wanted.config, host, !wish.dry_run);
    const auto& situation = look.situation;
    if (!look.start.empty()) {
        confirm.note(look.start);
        if (wish.dry_run) {
            return {.text = cat(look.start, "; the further steps depend on the running server\n")};
        }
    }
    if (const auto step = step_without_server(wanted, look, host)) {
        const auto text = text_of_step(wanted, *step, host);
        confirm.note(describe(*step));
        if (!wish.dry_run && !wish.yes && !confirm(text)) {
            return {.messages = {"nothing was changed"}, .exit_status = exit_failed};
        }
        const auto done = wish.dry_run
                              ? Result<>()
                              : write_settings(host, step->path, step->text, step->server_user);
        return done ? Outcome{.text = wish.yes || wish.dry_run ? text : ""} : failed(done.error());
    }
    if (!situation) {
        return failed(situation.error());
    }
    const auto steps = plan_host(wanted.config, *situation);
    if (!steps) {
        return failed(steps.error());
    }
    const auto text =
        text_of(*situation, *steps) + settings_without_variable(wanted.config, *situation);
    std::ranges::for_each(*steps, [&](const HostStep& step) { confirm.note(describe(step)); });
    if (wish.dry_run) {
        return {.text = text};
    }
    if (needs_a_question(*steps) && !wish.yes && !confirm(text)) {
        return {.messages = {"nothing was changed"}, .exit_status = exit_failed};
    }
    const auto super_read_only = situation->server.variables.find("super_read_only");
    Doer doer{
        host,
        look.root,
        super_read_only != situation->server.variables.end() && super_read_only->second == "ON"};
    const auto carry_out = [&](bool after_preflight) -> Result<> {
        for (const auto& step : *steps) {
            const bool is_due = std::holds_alternative<MaskUnit>(step) == after_preflight;
            if (auto done = is_due ? std::visit(doer, step) : Result<>(); !done) {
                return std::move(done).error().during(failure_of(step));
            }
        }
        return {};
    };
    if (const auto done = carry_out(false); !done) {
        return failed(done.error());
    }
    const auto addresses = member_addresses(wanted.config, situation->account_use);
    auto recorded = record_account_addresses(host, addresses);
    recorded = recorded && !look.has_database ? forget_verified_servers(host) : recorded;
    const auto apart = join(options_set_apart(wanted.config), "\n");
    if (const auto path = model::stored_path("settings-apart");
        recorded && host.read(path).value_or("") != apart) {
        recorded = host.write(path, apart, false);
    }
    if (!recorded) {
        return failed(recorded.error());
    }
    const auto coming = look.has_old_settings ? read_settings(host, situation->settings_path) : "";
    auto outcome = judge(wanted, *situation, preflight, coming);
    if (const auto done = outcome.exit_status == exit_done ? carry_out(true) : Result<>(); !done) {
        return failed(done.error());
    }
    std::ranges::move(
        firewall_warnings(wanted.config, host, MachineKind::database),
        std::back_inserter(outcome.messages));
    if (const auto warning = warning_of_endless_log(*situation); !warning.empty()) {
        outcome.messages.push_back(warning);
    }
    add_new(outcome.messages, situation->certificates.warnings);
    add_new(outcome.messages, warnings_of_described(wanted.config, *situation));
    add_new(outcome.messages, warnings_of_audit(host));
    add_new(outcome.messages, warnings_of_upgrades(host, situation->series));
    if (wish.yes) {
        outcome.text.insert(0, text);
    }
    return outcome;
}

HostPreview preview_host(const Wanted& wanted, ThisHost& host)
{
    const auto look = survey_this_host(wanted.config, host, false);
    const auto& situation = look.situation;
    if (const auto step = step_without_server(wanted, look, host)) {
        const auto text = text_of_step(wanted, *step, host);
        return {
            .is_stopped = true,
            .is_member = true,
            .text = text,
            .has_steps = true,
            .summary = text};
    }
    const auto steps = situation ? plan_host(wanted.config, *situation) : situation.error();
    const auto later = steps ? settings_without_variable(wanted.config, *situation) : "";
    return {
        .is_stopped = look.is_stopped,
        .is_member = look.has_database || (situation && !situation->running_member.empty()),
        .survey = look.answers,
        .text = steps ? text_of(*situation, *steps) + later : "",
        .refusal = steps ? "" : steps.error().message,
        .has_steps = steps && !steps->empty(),
        .root = look.root,
        .summary = steps ? summary_of(*situation, *steps, look.has_database) + later : "",
        .restarts = steps && std::ranges::any_of(
                                 *steps,
                                 [](const HostStep& step) {
                                     return std::holds_alternative<RestartServer>(step);
                                 }),
        .options = situation ? options_of_site(wanted.config, *situation) : WritersOptions()};
}

} // namespace mmm::config_tool
