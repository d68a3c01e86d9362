// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/jobs/job_runner.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/format.h"
#include "lib/base/haste.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"

namespace mmm::mysql {

namespace {

using model::Job;
using model::JobRecord;

std::string lock_of_job(const std::string& resource, const Job& job)
{
    return model::lock_or_socket(resource, cat(".", job.name));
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

void remove_job_record(const std::string& resource, const Job& job)
{
    change_job_record(resource, job, [](JobRecord& record) { record = {}; });
}

} // namespace

Result<>
run_job(const std::string& resource, const Job& job, const JobWork& work, IfRunning if_running)
{
    const auto lock = ProcessLock::take(
        lock_of_job(resource, job),
        Deadline::after(if_running == IfRunning::wait ? job.budget : std::chrono::seconds(0)));
    if (!lock && lock.error().code == Errc::conflict && if_running != IfRunning::overlap) {
        return lock.error();
    }
    if (lock) {
        change_job_record(resource, job, [](JobRecord& record) {
            record.is_running = true;
            record.since_ms = uptime_ms();
        });
    }
    auto done = work(Deadline::after(job.budget));
    if (!done) {
        record_job_failure(resource, job, done.error().message);
    } else if (lock) {
        remove_job_record(resource, job);
    }
    return done;
}

Result<>
start_job(const std::string& resource, const Job& job, const JobWork& work, IfRunning if_running)
{
    if (!model::may_start(job, record_of_job(read_agent_state(resource), job), uptime_ms()) ||
        (if_running == IfRunning::skip && is_job_running(resource, job))) {
        return {};
    }
    return run_in_background(std::string(job.process), {}, [=] {
        if (job.is_urgent) {
            make_haste();
        }
        static_cast<void>(run_job(resource, job, work, if_running)); // a failure is recorded
    });
}

bool is_job_running(const std::string& resource, const Job& job)
{
    return ProcessLock::holder(lock_of_job(resource, job)).has_value();
}

Result<> end_job(const std::string& resource, const Job& job, Deadline deadline)
{
    if (!is_job_running(resource, job)) {
        return {};
    }
    RETURN_IF_ERROR(ProcessLock::end_holder(lock_of_job(resource, job), deadline));
    remove_job_record(resource, job);
    return {};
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
            record = record.is_running ? JobRecord{true, record.since_ms} : JobRecord();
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
        const auto record = record_of(*job);
        // The record is read again, because the job may have ended in between.
        if (record.is_running && !is_job_running(resource, *job) && record == record_of(*job)) {
            record_job_failure(resource, *job, "its process ended unexpectedly");
        } else if (model::is_overdue(*job, record, uptime_ms())) {
            log::failure(end_job(resource, *job, Deadline::after(std::chrono::milliseconds(500))));
            record_job_failure(
                resource, *job, formatted("it took longer than {} s", job->budget.count()));
        }
        if (auto line = model::describe_job(*job, record_of(*job), uptime_ms())) {
            checked.doubts.emplace_back(model::Trouble::job, *std::move(line));
        }
    }
    return checked;
}

} // namespace mmm::mysql
