// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/published_facts.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/state_file.h"
#include "lib/base/whole_file.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/config/option_file.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/host/known_backups.h"
#include "lib/model/host/reported_settings.h"
#include "lib/model/server/restart_changes.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/login_keeper.h"
#include "lib/node/read_options.h"
#include "ocf-agent/mond/checks/option_watch.h"

namespace mmm::mond {

namespace {

/// The time zone SYSTEM means something else on a host or in a unit with another zone.
Result<std::string> offset_of_system_zone(db::Connection& connection)
{
    const auto rows = connection.query(
        "SELECT TIMESTAMPDIFF(MINUTE, t, CONVERT_TZ(t, '+00:00', 'SYSTEM')) AS minutes FROM "
        "(SELECT UTC_TIMESTAMP() AS t) AS now");
    RETURN_IF_ERROR(rows);
    return cat(" (", rows->text(0, "minutes"), " minutes from UTC)");
}

Result<model::Checked> tell_if_new(
    const ocf::Call& call,
    const std::string& name,
    const model::NameValues& told,
    const std::string& text)
{
    const auto& node = call.environment.node;
    if (model::value_of(told, node) != text) {
        RETURN_IF_ERROR(
            cluster::PacemakerTools().set_private_attribute(name, text, call.deadline, node));
    }
    return model::Checked();
}

} // namespace

const model::ServerOptions& SettingsReport::options_in_files()
{
    if (const auto changed = last_change_of_options(settings_.config);
        changed != files_changed_ms_) {
        const auto options = mysql::read_server_options(
            settings_.binary, settings_.config, settings_.additional_parameters);
        in_files_ = model::by_name(options.value_or({}));
        files_changed_ms_ = options ? changed : -1;
    }
    return in_files_;
}

Result<model::Checked> SettingsReport::run(const ocf::Call& call)
{
    constexpr auto recent_ms = std::chrono::milliseconds(model::time_for_a_change).count();
    auto connection = mysql::log_in(settings_, "", call.deadline);
    const auto read = connection ? mysql::read_global_variables(*connection) : connection.error();
    const auto offset = read ? offset_of_system_zone(*connection) : read.error();
    RETURN_IF_ERROR(offset);
    auto variables = *read;
    const auto series = model::series_of_version(connection->server_version());
    model::ReportedSettings report{
        .series = series ? series->to_text() : "",
        .in_force = model::digests_in_force(variables, options_in_files()),
        .description = model::digest_of_description(read_whole_file(model::description_path)),
        .applied = number_of(read_state_file(model::stored_path("description")), "number")};
    variables["time_zone"] += variables["time_zone"] == "SYSTEM" ? *offset : "";
    report.variables = model::settings_to_report(
        variables, split(read_whole_file(model::stored_path("settings-apart"))));
    for (const auto& [name, value] : report.variables) {
        if (last_.contains(name) && last_.at(name) != value) {
            changed_at_ms_[name] = uptime_ms();
        }
        if (changed_at_ms_.contains(name) && uptime_ms() < changed_at_ms_[name] + recent_ms) {
            report.recent.push_back(name);
        }
    }
    last_ = report.variables;
    if (wall_clock_ms() < last_change_of(model::description_path) + recent_ms) {
        report.recent.emplace_back(model::description_path);
    }
    const auto name = model::attribute_name("variables", settings_.resource);
    const auto told = cluster::PacemakerTools().read_attribute_of_all(name, call.deadline);
    RETURN_IF_ERROR(told);
    return tell_if_new(call, name, *told, report.to_text());
}

Result<model::Checked> report_backups(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto name = model::attribute_name("backed-up", resource);
    const auto told = cluster::PacemakerTools().read_attribute_of_all(name, call.deadline);
    RETURN_IF_ERROR(told);
    const auto own = read_state_file(model::stored_path("mysql-R.backups", resource));
    model::KnownBackups known;
    known.hear_of(
        {number_of(own, "backed_up_at"), number_of(own, "restorable_until")}, wall_clock());
    for (const auto& [host, text] : *told) {
        known.hear_of(model::KnownBackups::parse(text), wall_clock());
    }
    // One backup by hand does not mean that more are to come.
    const std::string file = "/etc/mmm-ha/backup.cnf";
    const auto parsed = config::parse_option_file(read_whole_file(file));
    auto groups = parsed.value_or({});
    // With a malformed file every backup fails, so the usual limits apply.
    if (!parsed || !groups.empty()) {
        known.backups_since = last_change_of(file) / 1000;
        // A site that has neither tried to archive nor set a limit has chosen to do without.
        known.archiving_since = number_of(own, "archiving_since");
        if (known.archiving_since == 0 && groups["backup"].contains("max_archive_age")) {
            known.archiving_since = known.backups_since;
        }
        // Editing the file must not restart the clock.
        auto earlier = model::KnownBackups::parse(model::value_of(*told, call.environment.node));
        earlier.archiving_since = known.archiving_since == 0 ? 0 : earlier.archiving_since;
        known.take_earlier_setup(earlier);
        const auto limit = [&](const char* setting, const char* usual) {
            const auto& text = groups["backup"].try_emplace(setting, usual).first->second;
            return model::parse_age_limit(model::parse_age_limit(text) < 0 ? usual : text);
        };
        known.max_backup_age = limit("max_backup_age", "26h");
        known.max_archive_age = limit("max_archive_age", "5m");
    }
    const bool is_news = known != model::KnownBackups() || told->contains(call.environment.node);
    return is_news ? tell_if_new(call, name, *told, known.to_text()) : model::Checked();
}

} // namespace mmm::mond
