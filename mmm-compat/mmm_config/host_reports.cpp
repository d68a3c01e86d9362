// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/host_reports.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/tools/setup/brought_files.h"
#include "lib/tools/setup/host_hand_over.h"
#include "lib/tools/setup/inherited_settings.h"
#include "lib/tools/setup/machine_look.h"
#include "lib/tools/setup/running_server.h"
#include "lib/tools/setup/take_over_plan.h"
#include "mmm-compat/mmm_config/prepare_host.h"
#include "mmm-compat/mmm_config/prepare_third_vote.h"

namespace mmm::config_tool {

namespace {

/// Begins each report, so that several may share a file.
constexpr std::string_view report_heading = "#report of mmm_config plan\n";

HostPreview preview_third_vote(const model::MmmConfig& config, ThisHost& host)
{
    HostPreview preview;
    Confirm listener;
    listener.note = [&](const std::string&) { preview.has_steps = true; };
    const auto outcome = prepare_third_vote(config, {.dry_run = true}, host, listener);
    preview.text = outcome.text;
    preview.summary = preview.has_steps ? outcome.text : "";
    preview.refusal = join(outcome.messages, "\n");
    return preview;
}

/// Empty while the server cannot be asked.
std::vector<std::string>
copy_answer(const Wanted& wanted, const HostPreview& preview, ThisHost& host, Preflight& preflight)
{
    const auto server = survey_of(answers_in(preview.survey));
    const auto look = !server ? server.error()
                              : preflight.look_at_copy(
                                    wanted.description,
                                    own_name(wanted.config, host),
                                    server->facts,
                                    [&](const std::string& statement) {
                                        return ask_rows(host, preview.root, statement);
                                    });
    return look ? std::vector{look->to_text()} : std::vector<std::string>();
}

/// The other host has read a temporary copy of this host's cluster.conf.
std::string with_own_path(std::string text)
{
    constexpr std::string_view folder = "/run/mmm_config.";
    for (auto at = text.find(folder); at != std::string::npos; at = text.find(folder, at + 1)) {
        text.replace(at, text.find('/', at + folder.size()) - at, shared_directory);
    }
    return text;
}

/// What decides whether a new host can have the writer's caches and plugins.
std::string room_answers(const HostPreview& preview, ThisHost& host)
{
    const auto ask = [&](const std::string& statement) {
        return ask_values(host, preview.root, statement).value_or({});
    };
    const auto caches = ask_rows(
        host,
        preview.root,
        formatted(
            "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('{}')",
            join(split(cache_sizes), "', '")));
    const auto directory = join(ask("SELECT @@GLOBAL.plugin_dir"), "");
    return cat(
        answer_text("memory", "value", {cat(memory_in(host.read("/proc/meminfo").value_or("")))}),
        answer_text("caches", caches.value_or({})),
        answer_text("plugins", "value", ask(std::string(site_plugins_statement))),
        answer_text("options", "value", preview.options.lines),
        answer_text("paths", "value", preview.options.paths),
        answer_text("libraries", "value", split(host.run({"ls", directory}).value_or(""), "\n")));
}

} // namespace

std::string report_of_this_host(const Wanted& wanted, ThisHost& host, Preflight& preflight)
{
    const auto preview = is_third_vote(wanted.config, host)
                             ? preview_third_vote(wanted.config, host)
                             : preview_host(wanted, host);
    const auto answer = [](std::string_view name, const std::vector<std::string>& values) {
        return answer_text(name, "value", values);
    };
    const auto if_so = [](bool is_so) { return split(is_so ? "yes" : ""); };
    const auto files = look_at_files(wanted.config, host);
    return cat(
        report_heading,
        answer("host", {own_name(wanted.config, host)}),
        answer("stopped", if_so(preview.is_stopped)),
        answer("member", if_so(preview.is_member)),
        answer("node", if_so(present_cluster(host) == PresentCluster::real)),
        answer("unprepared", if_so(preview.has_steps)),
        answer("steps", split(preview.text, "\n")),
        answer("summary", split(preview.summary, "\n")),
        answer("restarts", if_so(preview.restarts)),
        answer("extras", extras_in_use(host)),
        preview.survey.empty() ? "" : room_answers(preview, host),
        answer("refusal", split(preview.refusal, "\n")),
        answer("managers", other_managers(host, role_addresses(wanted.config))),
        answer("addresses", held_addresses(host, writer_addresses(wanted.config)).value_or({})),
        answer("copy", copy_answer(wanted, preview, host, preflight)),
        answer("files", split(files.present.to_text(), "\n")),
        answer("brought", split(files.brought.to_text(), "\n")),
        preview.survey);
}

void add_reports(std::string text, Reports& reports)
{
    std::erase(text, '\r');
    for (auto at = text.find(report_heading); at != std::string::npos;) {
        const auto next = text.find(report_heading, at + 1);
        auto answers = answers_in(std::string_view(text).substr(at, next - at));
        if (const auto names = values_of(answers, "host"); !names.empty()) {
            reports.insert_or_assign(names.front(), std::move(answers));
        }
        at = next;
    }
}

Result<ShellAnswer> run_with_description(
    const Wanted& wanted, const std::string& name, std::string_view command, HostShell& shell)
{
    return shell.run(
        name,
        with_description_from_input(command),
        wanted.config.host(name) == nullptr
            ? description_for_third_vote(wanted, shell.this_host()).for_setup
            : wanted.shared_text);
}

Result<SurveyAnswers> ask_for_report(
    const Wanted& wanted, const std::string& name, const MmmFiles& files, HostShell& shell)
{
    std::string command = "mmm_config plan --this-host";
    for (const auto& [option, value] :
         {std::pair{"--config-dir", files.directory}, std::pair{"--cluster", files.cluster}}) {
        command += value.empty() ? "" : cat(" ", option, " ", for_shell(value));
    }
    const auto answer =
        wanted.shared_text.empty()
            ? shell.run(name, command)
            : run_with_description(wanted, name, "mmm_config plan --this-host", shell);
    RETURN_IF_ERROR(answer);
    Reports found;
    add_reports(with_own_path(answer->text), found);
    if (found.contains(name)) {
        return found.at(name);
    }
    return Error{
        Errc::tool_failed,
        found.empty() ? std::string(trim(answer->text))
                      : "another host has answered at its address"};
}

bool says(const Result<SurveyAnswers>& report, std::string_view question)
{
    return report && !values_of(*report, question).empty();
}

} // namespace mmm::config_tool
