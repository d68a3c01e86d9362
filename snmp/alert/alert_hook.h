// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A recipient of alerts that is a program of the user's: its group of alert.cnf, and one run of it.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/config/option_file.h"
#include "lib/tools/model/monitoring/alert_event.h"

#include <chrono>
#include <string>
#include <vector>

namespace mmm::monitoring {

struct Hook {
    std::string program;
    std::string target;              ///< for the program: an address of mail, a URL
    std::vector<std::string> events; ///< empty for all
    std::chrono::seconds timeout{10};
};

/// The recipient's group names a program.
bool is_hook(const config::OptionGroups& groups, const std::string& recipient);

/// Of a recipient that is_hook(). Errors: bad_on_this_host, naming the option.
Result<Hook> read_hook(const config::OptionGroups& groups, const std::string& recipient);

/// Runs the program with a low priority, unless the hook wants other events only. At the hook's
/// time-out, or at the deadline, the program is killed with its children. Errors: it could not be
/// started, was killed, or ended with another status than 0.
Result<> run_hook(const Hook& hook, const model::Notification& notification, Deadline deadline);

} // namespace mmm::monitoring
