// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Runs a job of job_table.h in a detached process, one run at a time, and records how it ends.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/host/check_schedule.h"
#include "ocf-agent/mysql/jobs/job_table.h"

#include <cstdint>
#include <functional>
#include <string>

namespace mmm::mysql {

/// Gets the end of the job's budget. It must hold copies of what it needs (lib/base/background.h).
using JobWork = std::function<Result<>(Deadline)>;

/// What a new run does while the job is running. `overlap` is for work that a failover needs now,
/// even if the run of an earlier failover is still waiting.
enum class IfRunning : std::uint8_t { skip, wait, overlap };

/// Does nothing while the job pauses after a failure. Errors: no process could be created.
Result<> start_job(
    const std::string& resource,
    const model::Job& job,
    const JobWork& work,
    IfRunning if_running = IfRunning::skip);

/// Runs the job in this process, for a detached process that has more to do before or after it.
/// Errors: those of `work`; conflict if the job was running.
Result<> run_job(
    const std::string& resource,
    const model::Job& job,
    const JobWork& work,
    IfRunning if_running = IfRunning::skip);

/// The job's own process must not ask: that would release its lock (fcntl(2)).
bool is_job_running(const std::string& resource, const model::Job& job);

/// Ends the job's process, which is no failure of the job. Errors: timeout.
Result<> end_job(const std::string& resource, const model::Job& job, Deadline deadline);

/// Treats a job that has no record as if it had just failed so many times.
void postpone_job(const std::string& resource, const model::Job& job, unsigned failures);

/// Forgets the failures of a job that is no longer needed.
void forget_job(const std::string& resource, const model::Job& job);

/// For the monitor: records the jobs whose process has died, ends those that are overdue, and
/// returns a line for each that is running or has failed.
model::Checked check_jobs(const std::string& resource);

} // namespace mmm::mysql
