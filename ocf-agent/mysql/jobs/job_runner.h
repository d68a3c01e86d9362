// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Runs a job of job_table.h in a detached process, one run at a time, and records how it ends.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/host/check_schedule.h"
#include "ocf-agent/mysql/jobs/job_table.h"

#include <functional>
#include <string>

namespace mmm::mysql {

/// Does nothing while the job pauses after a failure, or runs and has Overlap::skip. `work` gets
/// the end of the job's budget, and must hold copies of what it needs (lib/base/background.h).
void start_job(
    const std::string& resource,
    const model::Job& job,
    const std::function<Result<>(Deadline)>& work);

/// Treats a job that has no record as if it had just failed so many times.
void postpone_job(const std::string& resource, const model::Job& job, unsigned failures);

/// Forgets the failures of a job that is no longer needed.
void forget_job(const std::string& resource, const model::Job& job);

/// For the monitor: records the jobs whose process has died, ends those that are overdue, and
/// returns a line for each that is running or has failed.
model::Checked check_jobs(const std::string& resource);

} // namespace mmm::mysql
