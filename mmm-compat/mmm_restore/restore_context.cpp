// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_restore/restore_context.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/base/wait.h"
#include "lib/tools/copies/cluster_marks.h"
#include "lib/tools/copies/local_time.h"
#include "lib/tools/model/copies/cluster_restore_plan.h"

#include <algorithm>

namespace mmm::restore {

Result<copies::Restoration> RestoreContext::plan() const
{
    auto made = copies::Restoration::plan(host.server, store, command.order);
    for (const auto& warning : made ? made->warnings() : std::vector<std::string>()) {
        tell(cat("warning: ", warning));
    }
    return made;
}

Result<> RestoreContext::check_mark(const model::Backup& backup, bool has_to_follow) const
{
    auto own = model::check_backup_mark(
        backup.cluster,
        copies::marks_of_cluster(host),
        has_to_follow,
        copies::adoption_command(host, backup.cluster));
    return own ? own : std::move(own).error().during(store.where(backup.name));
}

Result<copies::ThisHost> RestoreContext::look_again() const
{
    constexpr std::chrono::milliseconds moment{500};
    pause_for(moment);
    return copies::read_this_host(command.database, Deadline::after(cluster_limit));
}

const model::Host* RestoreContext::writer() const
{
    const auto found = std::ranges::find(host.roles.hosts, true, &model::Host::promoted);
    return found == host.roles.hosts.end() ? nullptr : &*found;
}

Outcome planned(const RestoreContext& context, const std::string& plan)
{
    return {
        .text = context.command.json ? Json::object({{"plan", plan}}).line()
                                     : cat("Plan: ", plan, ". Nothing is changed.\n")};
}

Outcome planned(
    const RestoreContext& context, const copies::Restoration& restoration, const std::string& what)
{
    const auto& backup = restoration.backup();
    const auto logs = restoration.logs_text();
    return planned(
        context,
        cat("the data of ",
            backup.name,
            " (",
            backup.host,
            ", up to ",
            backup.position.to_text(),
            ") ",
            logs,
            logs.empty() ? "" : " ",
            what));
}

Outcome restored(
    const RestoreContext& context,
    const std::string& who,
    const std::string& backup,
    const copies::RestoredData& data,
    const std::string& word)
{
    if (context.command.json) {
        return {
            .text = Json::object({{"backup", backup},
                                  {"host", who},
                                  {"position", data.position.to_text()},
                                  {"transactions", data.transactions},
                                  {"state", word}})
                        .line()};
    }
    return {
        .text =
            cat("OK: ",
                who,
                " has the data of ",
                backup,
                ", up to ",
                data.position.to_text(),
                data.last_time ? cat(" (written at ", copies::local_time_text(*data.last_time), ")")
                               : "",
                ", and ",
                word,
                "\n")};
}

} // namespace mmm::restore
