// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_restore/restore_context.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/tools/copies/archive_files.h"
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/cluster_marks.h"
#include "lib/tools/copies/local_time.h"
#include "lib/tools/copies/store_marks.h"
#include "lib/tools/model/copies/cluster_restore_plan.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace mmm::restore {

namespace {

/// If only the marks keep a backup from being restored with the archived logs, returns the advice
/// on how to join them. The newest backup with which that works is chosen.
std::string advice_to_join_marks(const RestoreContext& context)
{
    const auto head = copies::read_archive_head(context.store).value_or({});
    const auto backups = copies::list_backups(context.store).value_or({}).backups;
    std::set<std::string> tried;
    for (const auto& backup : std::views::reverse(backups)) {
        if (!head || backup.cluster == head->cluster || !tried.insert(backup.cluster).second) {
            continue;
        }
        auto order = context.command.order;
        order.marks = {head->cluster, backup.cluster};
        if (copies::Restoration::plan(context.host.server, context.store, order)) {
            return cat(
                ". If both ",
                backup.name,
                " and the archived logs come from this cluster, type: ",
                copies::adoption_command(context.host, order.marks));
        }
    }
    return {};
}

} // namespace

Result<copies::Restoration> RestoreContext::plan() const
{
    auto order = command.order;
    order.marks = copies::own_marks_in(store, host);
    auto made = copies::Restoration::plan(host.server, store, order);
    if (!made && made.error().code == Errc::refused) {
        return Error{Errc::refused, cat(made.error().message, advice_to_join_marks(*this))};
    }
    for (const auto& warning : made ? made->warnings() : std::vector<std::string>()) {
        tell(cat("warning: ", warning));
    }
    return made;
}

Result<> RestoreContext::check_mark(const model::Backup& backup, bool has_to_follow) const
{
    const auto marks = copies::own_marks_in(store, host);
    // Adopting a backup must not cost the cluster its archive.
    auto adopted = copies::marks_of_archive(store);
    std::erase_if(adopted, [&](const std::string& mark) { return !contains(marks, mark); });
    adopted.push_back(backup.cluster);
    auto own = model::check_backup_mark(
        backup.cluster, marks, has_to_follow, copies::adoption_command(host, adopted));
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
