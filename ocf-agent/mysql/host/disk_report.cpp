// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/disk_report.h"

#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"

#include <sys/stat.h>
#include <sys/statvfs.h>

#include <algorithm>
#include <filesystem>
#include <map>

namespace mmm::mysql {

namespace {

constexpr std::chrono::seconds disk_report_budget{2};
constexpr std::chrono::seconds between_questions_for_logs{60};

std::string directory_of_log(const std::string& base)
{
    return std::filesystem::path(base).parent_path().string();
}

} // namespace

void DiskReport::find_logs(db::Server& server)
{
    if (!next_question_.passed()) {
        return;
    }
    if (const auto logs = server.read_binary_log()) {
        binary_log_ = logs->base;
        relay_directory_ = logs->relay_base.empty() ? datadir_ : directory_of_log(logs->relay_base);
        next_question_ = Deadline::after(between_questions_for_logs);
    }
}

void DiskReport::recall(const ocf::Call& call)
{
    const auto text = cluster::PacemakerTools().read_node_attribute(
        model::attribute_name("disks", call.environment.resource),
        call.environment.node,
        Deadline::after(disk_report_budget));
    measured_ = told_ = model::parse_disks(text.value_or(""));
    for (const auto& disk : told_) {
        if (binary_log_.empty()) {
            binary_log_ = disk.binary_log;
        }
        if (relay_directory_.empty() && disk.has_relay_log) {
            relay_directory_ = disk.directory;
        }
    }
    has_recalled_ = true;
}

std::vector<model::DiskSpace> DiskReport::measure() const
{
    std::vector<model::DiskSpace> disks;
    std::map<dev_t, std::size_t> places;
    const auto disk_of = [&](const std::string& directory) -> model::DiskSpace* {
        struct stat file{};

        struct statvfs space{};

        if (::stat(directory.c_str(), &file) != 0 || ::statvfs(directory.c_str(), &space) != 0 ||
            space.f_blocks == 0) {
            return nullptr;
        }
        const auto [place, is_new] = places.try_emplace(file.st_dev, disks.size());
        if (is_new) {
            const std::uint64_t block = space.f_frsize;
            disks.push_back(
                {.directory = directory,
                 .size = block * (space.f_blocks - space.f_bfree + space.f_bavail),
                 .free = block * space.f_bavail});
        }
        return &disks.at(place->second);
    };
    if (auto* disk = disk_of(datadir_)) {
        disk->has_data = true;
    }
    if (auto* disk = disk_of(directory_of_log(binary_log_))) {
        disk->binary_log = binary_log_;
    }
    if (auto* disk = disk_of(relay_directory_)) {
        disk->has_relay_log = true;
    }
    for (auto& disk : disks) {
        const auto last =
            std::ranges::find(measured_, disk.directory, &model::DiskSpace::directory);
        disk.room = last == measured_.end() ? model::DiskRoom::enough : last->room;
        disk.room = model::judge_room(disk);
    }
    return disks;
}

void DiskReport::renew(const ocf::Call& call)
{
    if (!has_recalled_) {
        recall(call);
    }
    measured_ = measure();
    if (model::is_worth_telling(told_, measured_) &&
        cluster::PacemakerTools().set_private_attribute(
            model::attribute_name("disks", call.environment.resource),
            model::encode_disks(measured_),
            Deadline::after(disk_report_budget),
            call.environment.node)) {
        told_ = measured_;
    }
}

bool DiskReport::has_full_disk() const
{
    return std::ranges::contains(measured_, model::DiskRoom::full, &model::DiskSpace::room);
}

} // namespace mmm::mysql
