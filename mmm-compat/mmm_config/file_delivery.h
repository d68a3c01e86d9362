// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Copies this host's files and services to another host, with POSIX commands and tar.
#pragma once

#include "mmm-compat/mmm_config/host_shell.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// The files are relative to shared_directory, and keep their owners and modes. A file that is
/// replaced stays as NAME.old.
Result<>
deliver_files(HostShell& shell, const std::string& host, const std::vector<std::string>& files);

/// Those of this host's extras_in_use() that the other host has neither enabled nor masked.
std::vector<std::string>
missing_extras(const std::vector<std::string>& own, const std::vector<std::string>& theirs);

/// Copies the schedule of backups, and starts and enables the units. One that does not start is not
/// enabled, so that the next plan still lists it.
Result<>
deliver_extras(HostShell& shell, const std::string& host, const std::vector<std::string>& extras);

} // namespace mmm::config_tool
