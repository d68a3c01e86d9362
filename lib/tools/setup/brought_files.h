// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The files of /etc/mmm-ha that "mmm_config apply" brings to all hosts.
#pragma once

#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/setup/this_host.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

constexpr const char* shared_directory = "/etc/mmm-ha";

constexpr const char* schedule_of_backups = "/etc/cron.d/mmm-backup";

/// They use these files. The other hosts get those that this host has enabled.
constexpr std::string_view units_of_a_host =
    "mmm-archive-logs.timer mmm-metrics.timer mmm-metrics-listener mmm-agentx mmm-alert mmm-health";

struct FileDigests {
    std::map<std::string, std::string> by_name = {}; ///< relative to shared_directory
    /// Of a record: grows with each "apply" that brings something new.
    std::int64_t number = 0;

    [[nodiscard]] std::string of(const std::string& name) const;
    [[nodiscard]] std::string to_text() const;
    static FileDigests parse(std::string_view text);
    bool operator==(const FileDigests&) const = default;
};

struct HostFiles {
    /// Without those that are each host's own: what "mmm_config host" writes, and certificates.
    FileDigests present;
    FileDigests brought; ///< the record of the last "apply"
};

/// Those of units_of_a_host that are enabled or masked here, and schedule_of_backups if it exists.
/// A masked unit has "masked " in front.
std::vector<std::string> extras_in_use(ThisHost& host);

HostFiles look_at_files(const model::MmmConfig& config, ThisHost& host);

struct FilePlan {
    std::vector<std::string> to_bring = {};
    /// Somebody has made these different on that host, and they stay so. Never cluster.conf.
    std::vector<std::string> different = {};
};

/// Pure.
FilePlan plan_files(const FileDigests& own, const HostFiles& other);

/// Parses the output of "sha256sum --zero" for files below shared_directory. Pure.
FileDigests parse_checksums(std::string_view listing);

/// mmm-ha's own files that hold passwords.
constexpr std::string_view files_with_passwords =
    "cluster.conf credentials.cnf monitor.cnf alert.cnf client.cnf drill.cnf grants.sql";

/// Which of its files a host loses when it is removed: files_with_passwords and all their copies,
/// and the site's files that this host has too. Any other may be the only key of a backup. Pure.
std::vector<std::string> files_to_delete(const FileDigests& own, const FileDigests& removed);

} // namespace mmm::config_tool
