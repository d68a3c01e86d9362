// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_alert: an alert agent of Pacemaker that sends the notifications of MMM-HA-MIB, or runs a
// hook.
#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/log.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/command/command_frame.h"
#include "lib/config/option_file.h"
#include "lib/model/stored/stored_state.h"
#include "snmp/alert/alert_hook.h"
#include "snmp/alert/alert_run.h"
#include "snmp/alert/alert_settings.h"
#include "snmp/alert/finding_watch.h"
#include "snmp/alert/trap_sender.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <functional>
#include <string_view>

namespace {

using mmm::cat;
using mmm::environment_value;

/// Pacemaker kills an alert agent after 30 s, and a hook would live on.
constexpr std::chrono::seconds time_for_all{28};

mmm::model::AlertCall read_call()
{
    return {
        .kind = environment_value("CRM_alert_kind"),
        .node = environment_value("CRM_alert_node"),
        .description = environment_value("CRM_alert_desc"),
        .resource = environment_value("CRM_alert_rsc"),
        .task = environment_value("CRM_alert_task"),
        .rc = mmm::parse_number<int>(environment_value("CRM_alert_rc")),
        .attribute = environment_value("CRM_alert_attribute_name"),
        .value = mmm::decode_from_pacemaker(environment_value("CRM_alert_attribute_value"))};
}

int fail(const mmm::Error& error)
{
    mmm::log::error(cat("could not notify: ", error.message));
    return EXIT_FAILURE;
}

/// `find` is called only if the recipient is set up correctly. Returns the exit status.
int notify(
    const std::string& settings,
    const std::string& recipient,
    const std::function<std::vector<mmm::model::Notification>()>& find)
{
    using namespace mmm::monitoring;
    const auto deadline = mmm::Deadline::after(time_for_all);
    const auto groups =
        mmm::config::read_secret_option_file(settings, mmm::config::SecretFor::group);
    if (!groups) {
        return fail(groups.error());
    }
    const bool has_program = is_hook(*groups, recipient);
    const auto hook = has_program ? read_hook(*groups, recipient) : Hook();
    const auto target = has_program ? TrapTarget() : read_target(*groups, recipient);
    if (!hook || !target) {
        return fail(hook ? target.error() : hook.error());
    }
    int status = EXIT_SUCCESS;
    for (const auto& one : find()) {
        const auto sent = has_program ? run_hook(*hook, one, deadline)
                                      : send_notification(*target, one, mmm::host_name());
        status = sent ? status : fail(sent.error());
    }
    return status;
}

/// As Pacemaker does it: a process for each recipient, so that a slow one delays no other.
void notify_all(const mmm::model::Alert& alert, const std::vector<mmm::model::Notification>& news)
{
    for (const auto& recipient : alert.recipients) {
        mmm::log::failure(mmm::run_in_background("mmm-alert", {}, [=] {
            notify(alert.settings, recipient, [&] { return news; });
        }));
    }
}

int run()
{
    const auto call = read_call();
    if (mmm::model::subject_of(call).topic == mmm::model::AlertTopic::nothing) {
        return EXIT_SUCCESS;
    }
    const mmm::monitoring::AlertPlaces places{
        .tools = environment_value("MMM_PACEMAKER_TOOLS", "/usr/sbin"),
        .history_directory =
            environment_value("MMM_HISTORY_DIRECTORY", mmm::model::lasting_directory),
        .memory_directory = environment_value("MMM_ALERT_MEMORY", "/run/mmm-ha-alert"),
        .recipient = environment_value("CRM_alert_recipient"),
        .node = mmm::host_name()};
    return notify(
        environment_value("settings", mmm::model::Alert().settings), places.recipient, [&] {
            return find_notifications(call, places);
        });
}

struct AlertCommand {
    bool prints_engine_id = false;
    bool watches = false;
    std::string text; ///< help or version: to be printed, and nothing else done
};

mmm::Result<AlertCommand> parse_alert_command(const mmm::command::Words& arguments)
{
    AlertCommand parsed;
    mmm::command::Program program{
        {"mmm_alert",
         "Notifies a recipient, a group of /etc/mmm-ha/alert.cnf, by SNMP or by a program; see "
         "mmm_alert(8)."},
        MMM_VERSION};
    program.add("--engine-id", &parsed.prints_engine_id, "print the SNMPv3 engine ID of this node");
    program.add("--watch", &parsed.watches, "keep running, and tell when a finding begins or ends");
    program.chosen = [&] {
        return parsed.prints_engine_id || parsed.watches ||
                       !environment_value("CRM_alert_kind").empty()
                   ? mmm::Result<>()
                   : mmm::command::wrong_usage(
                         "this program is run by Pacemaker, not by hand (see "
                         "mmm_config alerts)");
    };
    return parse_into(parsed, program, arguments);
}

} // namespace

int main(int argc, char** argv)
{
    using namespace mmm::command;
    return run_main(
        "mmm_alert", parse_alert_command(arguments_of(argc, argv)), [](const AlertCommand& parsed) {
            if (parsed.prints_engine_id) {
                return Outcome{cat("0x", mmm::monitoring::engine_id_of(mmm::host_name()), "\n")};
            }
            mmm::log::open_for_agent("mmm_alert");
            if (parsed.watches) {
                mmm::monitoring::watch_findings(notify_all);
                return Outcome();
            }
            return Outcome{.exit_status = run()};
        });
}
