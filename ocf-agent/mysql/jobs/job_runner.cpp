// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/jobs/job_runner.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/format.h"
#include "lib/base/log.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"

#include <unistd.h>

#include <csignal>

namespace mmm::mysql {

namespace {

using model::Job;
using model::JobRecord;

Result<FileLock> lock_job(const std::string& resource, const Job& job, Deadline deadline)
{
    return FileLock::take(model::lock_or_socket(resource, cat(".job-", job.name)), deadline);
}

JobRecord record_of_job(const AgentState& state, const Job& job)
{
    const auto found = state.jobs.find(job.name);
    return found == state.jobs.end() ? JobRecord() : JobRecord::parse(found->second);
}

void change_job_record(
    const std::string& resource, const Job& job, const std::function<void(JobRecord&)>& change)
{
    update_agent_state(resource, [&](AgentState& state) {
        auto record = record_of_job(state, job);
        change(record);
        if (record == JobRecord()) {
            state.jobs.erase(std::string(job.name));
        } else {
            state.jobs[std::string(job.name)] = record.to_text();
        }
    });
}

void record_job_failure(const std::string& resource, const Job& job, const std::string& error)
{
    if (record_of_job(read_agent_state(resource), job).error != error) {
        log::warning(formatted("{} failed: {}", job.title, error));
    }
    change_job_record(resource, job, [&](JobRecord& record) {
        record = {.since_ms = uptime_ms(), .failures = record.failures + 1, .error = error};
    });
}

void run_job(
    const std::string& resource, const Job& job, const std::function<Result<>(Deadline)>& work)
{
    // A monitor takes the lock for a moment, to see whether the job runs.
    constexpr std::chrono::milliseconds moment{100};
    const auto lock = lock_job(
        resource, job, Deadline::after(job.overlap == Job::Overlap::wait ? job.budget : moment));
    if (!lock) {
        return;
    }
    change_job_record(resource, job, [](JobRecord& record) {
        record.pid = ::getpid();
        record.since_ms = uptime_ms();
    });
    if (const auto done = work(Deadline::after(job.budget)); !done) {
        record_job_failure(resource, job, done.error().message);
    } else {
        change_job_record(resource, job, [](JobRecord& record) { record = {}; });
    }
}

} // namespace

void start_job(
    const std::string& resource, const Job& job, const std::function<Result<>(Deadline)>& work)
{
    if (!model::may_start(job, record_of_job(read_agent_state(resource), job), uptime_ms()) ||
        (job.overlap == Job::Overlap::skip && !lock_job(resource, job, Deadline::after({})))) {
        return;
    }
    const auto begun =
        run_in_background(std::string(job.process), {}, [=] { run_job(resource, job, work); });
    if (!begun) {
        record_job_failure(resource, job, begun.error().message);
    }
}

void postpone_job(const std::string& resource, const Job& job, unsigned failures)
{
    if (!read_agent_state(resource).jobs.contains(job.name)) {
        change_job_record(resource, job, [&](JobRecord& record) {
            record = {.since_ms = uptime_ms(), .failures = failures};
        });
    }
}

void forget_job(const std::string& resource, const Job& job)
{
    if (record_of_job(read_agent_state(resource), job).failures != 0) {
        change_job_record(resource, job, [](JobRecord& record) {
            record = record.pid == 0 ? JobRecord() : JobRecord{record.pid, record.since_ms};
        });
    }
}

model::Checked check_jobs(const std::string& resource)
{
    const auto record_of = [&](const Job& job) {
        return record_of_job(read_agent_state(resource), job);
    };
    model::Checked checked;
    for (const auto* job : jobs::all) {
        if (const auto record = record_of(*job); record.pid != 0) {
            // The record is read again under the lock, because the job may have ended just now.
            if (const auto lock = lock_job(resource, *job, Deadline::after({})); lock) {
                if (record_of(*job).pid != 0) {
                    record_job_failure(resource, *job, "its process ended unexpectedly");
                }
            } else if (model::is_overdue(*job, record, uptime_ms()) && record == record_of(*job)) {
                ::kill(static_cast<pid_t>(record.pid), SIGKILL);
                record_job_failure(
                    resource, *job, formatted("it took longer than {} s", job->budget.count()));
            }
        }
        if (auto line = model::describe_job(*job, record_of(*job), uptime_ms())) {
            checked.doubts.push_back({model::Trouble::job, *std::move(line)});
        }
    }
    return checked;
}

} // namespace mmm::mysql
