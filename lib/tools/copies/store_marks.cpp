// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/store_marks.h"

#include "lib/base/deadline.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/known_backups.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/log_files.h"
#include "lib/tools/adapters/backup_times_file.h"
#include "lib/tools/copies/archive_files.h"
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/cluster_marks.h"
#include "lib/tools/copies/own_binary_log.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/copies/store.h"
#include "lib/tools/copies/transaction_reader.h"
#include "lib/tools/model/copies/archive_index.h"
#include "lib/tools/model/copies/archive_outline.h"
#include "lib/tools/model/copies/backup_set.h"
#include "lib/tools/model/copies/split_marks.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

namespace mmm::copies {

namespace {

/// The hosts remember when their last backup ended, and each knows the files of its own data.
bool was_taken_by_cluster(const model::Backup& backup, const ThisHost& host)
{
    if (host.roles.find_host(backup.host) == nullptr) {
        return false;
    }
    if (backup.host == host.name && !backup.data_mark.empty() &&
        backup.data_mark == mysql::mark_of_data(host.server.datadir)) {
        return true;
    }
    const auto reports = cluster::PacemakerTools().read_attribute_of_all(
        model::attribute_name("backed-up", host.roles.database),
        Deadline::after(std::chrono::seconds(30)));
    return std::ranges::any_of(reports.value_or({}), [&](const auto& report) {
        return model::KnownBackups::parse(report.second).backed_up_at == backup.taken_at;
    });
}

/// True if this host has archived before, and the archive ends in one of its binary logs.
bool was_archived_by_host(const model::ArchiveIndex& head, const ThisHost& host)
{
    if (!config::read_backup_times(host.roles.database).chain_checked_at) {
        return false;
    }
    const auto log = read_own_binary_log(host.server);
    return log && std::ranges::any_of(log->files, [&](const std::string& file) {
               const auto reader = TransactionReader::open(file);
               return reader && reader->mark() == head.bookmark.file;
           });
}

/// Reads the whole index, so callers make their cheaper checks first.
bool began_with_archive(
    const Store& store, const model::Backup& first, const model::ArchiveIndex& head)
{
    const auto archive = read_archive_behind(store, head, {model::Landmarks({first})});
    return archive && model::may_have_split_marks(first, archive->index);
}

} // namespace

std::vector<std::string> own_marks_in(const Store& store, const ThisHost& host)
{
    auto marks = marks_of_cluster(host);
    const auto head = read_archive_head(store).value_or({});
    if (marks.empty() || !head) {
        return marks;
    }
    if (const auto list = list_backups(store); list && !list->backups.empty()) {
        const auto& first = list->backups.front();
        const bool owns_archive = contains(marks, head->cluster);
        if (owns_archive != contains(marks, first.cluster) &&
            (owns_archive ? was_taken_by_cluster(first, host)
                          : was_archived_by_host(*head, host)) &&
            began_with_archive(store, first, *head)) {
            marks.push_back(owns_archive ? first.cluster : head->cluster);
        }
    }
    std::ranges::stable_partition(
        marks, [&](const std::string& mark) { return mark == head->cluster; });
    return marks;
}

std::vector<std::string> marks_of_archive(const Store& store)
{
    const auto head = read_archive_head(store).value_or({});
    if (!head) {
        return {};
    }
    const auto backups = list_backups(store).value_or({}).backups;
    if (!backups.empty() && backups.front().cluster != head->cluster &&
        began_with_archive(store, backups.front(), *head)) {
        return {head->cluster, backups.front().cluster};
    }
    return {head->cluster};
}

} // namespace mmm::copies
