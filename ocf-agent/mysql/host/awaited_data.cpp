// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/awaited_data.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/joining_mark.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/user_tables.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/insist.h"

namespace mmm::mysql {

namespace {

Result<std::string> attribute_of_this_node(const ocf::Call& call, std::string_view name)
{
    return cluster::PacemakerTools().read_permanent_attribute(
        name, call.environment.node, call.deadline.within(tool_budget));
}

Error waits_for_data()
{
    return {
        Errc::bad_on_this_host,
        "this host has not got the cluster's data yet; type mmm_config apply, which copies it"};
}

} // namespace

Result<bool> is_empty_after_take_over(const ocf::Call& call, const Settings& settings)
{
    if (may_have_user_tables(settings.datadir)) {
        return false;
    }
    // The users may have dropped all their tables.
    const auto notes = read_host_notes(settings.resource).value_or({});
    if (notes.is_data_new ||
        (notes.data && notes.data->files == identity_of_files(settings.datadir))) {
        return false;
    }
    // A node that is new, or was removed and added again, has no attributes.
    for (const auto& master : settings.masters) {
        const auto mark = insist(call.deadline, [&] {
            return cluster::PacemakerTools().read_permanent_attribute(
                model::attribute_name("taken-over", settings.resource),
                master,
                call.deadline.within(tool_budget));
        });
        RETURN_IF_ERROR(mark);
        if (!mark->empty()) {
            return true;
        }
    }
    return false;
}

Result<> check_has_data(const ocf::Call& call, const Settings& settings)
{
    if (!call.environment.promotable) {
        return {};
    }
    const auto joining = insist(call.deadline, [&] {
        return attribute_of_this_node(call, model::attribute_name("mmm-joining"));
    });
    RETURN_IF_ERROR(joining);
    if (*joining == model::awaits_data) {
        return waits_for_data();
    }
    const auto is_empty = is_empty_after_take_over(call, settings);
    RETURN_IF_ERROR(is_empty);
    if (!*is_empty) {
        return {};
    }
    return Error{
        Errc::bad_on_this_host,
        cat("this server has no tables, and the cluster's data is older than its binary logs; type "
            "mmm_clone ",
            call.environment.node)};
}

Result<> check_found_server_has_data(const ocf::Call& call)
{
    // A failed probe stops a server, and that may be the writer's: so only on a clear answer.
    const bool is_waiting =
        call.environment.promotable &&
        attribute_of_this_node(call, model::attribute_name("mmm-joining")).value_or("") ==
            model::awaits_data;
    const auto is_in_standby = [&] {
        return parse_boolean(attribute_of_this_node(call, "standby").value_or("")).value_or(false);
    };
    return is_waiting && !is_in_standby() ? Result<>(waits_for_data()) : Result<>();
}

} // namespace mmm::mysql
