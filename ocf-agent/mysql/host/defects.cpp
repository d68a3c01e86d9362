// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/defects.h"

#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/base/subprocess.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/system_certificates.h"
#include "lib/model/server/error_log.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/defect_file.h"
#include "lib/node/mount_points.h"
#include "lib/node/note_store.h"
#include "ocf-agent/mysql/host/awaited_data.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/server/server_log.h"

#include <unistd.h>

#include <cerrno>

namespace mmm::mysql {

namespace {

constexpr std::chrono::seconds report_budget{5};
/// MySQL crashes at a damaged page, and looks healthy until it meets that page again.
constexpr std::int64_t damage_lasts_ms = 600000;

void start_rebuilder(const std::string& node, const Settings& settings, const model::Defect& defect)
{
    std::vector<std::string> variables;
    for (char** variable = environ; *variable != nullptr; ++variable) {
        if (!std::string_view(*variable).starts_with("OCF_") &&
            *variable != db::without_system_certificates) {
            variables.emplace_back(*variable);
        }
    }
    const auto started = start_detached(
        {MMM_CLONE_PROGRAM, "--auto", "--database", settings.resource, node}, variables);
    if (!started) {
        const model::RebuildReport report{
            defect.cause, started.error().message, "install the package mmm-ha-tools on that host"};
        log::failure(
            cluster::PacemakerTools().set_node_attribute(
                model::attribute_name("rebuild", settings.resource),
                report.to_text(),
                Deadline::after(report_budget)));
    }
}

std::optional<model::Defect> defect_of_data(ocf::Call call, const Settings& settings)
{
    if (::access(cat(settings.datadir, "/mysql").c_str(), F_OK) != 0 && errno == ENOENT) {
        return model::Defect{
            model::Defect::Kind::no_data, "its data directory holds no system tables"};
    }
    call.deadline = Deadline::after(report_budget); // the action has ended
    if (is_empty_after_take_over(call, settings).value_or(false)) {
        return model::Defect{model::Defect::Kind::no_data, "its server has no tables"};
    }
    for (auto log : ends_of_logs(settings)) {
        log.size = 0;
        if (model::has_died_of_damage(read_new_lines(settings, log))) {
            return model::Defect{model::Defect::Kind::damage, "InnoDB reports damaged data", true};
        }
    }
    return std::nullopt;
}

} // namespace

void report_defect(
    const ocf::Call& call, const Settings& settings, const std::optional<model::Defect>& defect)
{
    const auto& resource = settings.resource;
    const auto has_rebuilder = [&] {
        return ProcessLock::holder(rebuild_lock_path(resource)).has_value();
    };
    if (defect && settings.rebuilds) {
        log::failure(write_defect(settings, *defect));
        if (!has_rebuilder()) {
            const auto start = [=](Deadline) {
                start_rebuilder(call.environment.node, settings, *defect);
                return Result<>();
            };
            log::failure(start_job(resource, jobs::defect, start, IfRunning::overlap));
        }
        return;
    }
    const auto noted = settings.rebuilds ? read_defect(settings) : std::nullopt;
    const bool lasts =
        noted && noted->has_ended_server && uptime_ms() - noted->seen_at_ms < damage_lasts_ms;
    if (!lasts && remove_defect(resource) && !has_rebuilder()) {
        log::failure(
            cluster::PacemakerTools().delete_node_attribute(
                model::attribute_name("rebuild", resource), call.deadline.within(report_budget)));
    }
}

void look_for_defect_of_data(const ocf::Call& call, const Settings& settings)
{
    if (!settings.rebuilds || !call.environment.promotable) {
        return;
    }
    const auto check = [=](Deadline) {
        if (const auto defect = defect_of_data(call, settings)) {
            report_defect(call, settings, defect);
        }
        return Result<>();
    };
    log::failure(start_job(settings.resource, jobs::defect, check, IfRunning::wait));
}

void note_place_of_data(const Settings& settings)
{
    const auto place = copies::place_of_data(settings.datadir);
    log::failure(change_notes(
        settings.resource, [&](model::HostNotes& notes) { notes.data_place = place; }));
}

} // namespace mmm::mysql
