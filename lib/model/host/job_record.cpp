// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/job_record.h"

#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"
#include "lib/base/format.h"

#include <algorithm>

namespace mmm::model {

namespace {

void list_job_fields(auto& table, auto& record)
{
    table.field_if_set("running", record.is_running);
    table.field("since", record.since_ms);
    table.field_if_set("failures", record.failures);
    table.field_if_set("error", record.error, FieldFormat{encode_field, decode_field});
}

} // namespace

std::string JobRecord::to_text() const
{
    FieldWriter writer;
    list_job_fields(writer, *this);
    return writer.line();
}

JobRecord JobRecord::parse(std::string_view text)
{
    JobRecord record;
    FieldReader reader(text);
    list_job_fields(reader, record);
    return record;
}

bool may_start(const Job& job, const JobRecord& record, std::int64_t now_ms)
{
    if (record.failures == 0 || job.pauses.empty()) {
        return true;
    }
    const auto pause = job.pauses[std::min<std::size_t>(record.failures, job.pauses.size()) - 1];
    return std::chrono::milliseconds(now_ms - record.since_ms) >= pause;
}

bool is_overdue(const Job& job, const JobRecord& record, std::int64_t now_ms)
{
    constexpr std::chrono::minutes time_to_end{1};
    return record.is_running &&
           std::chrono::milliseconds(now_ms - record.since_ms) > job.budget + time_to_end;
}

std::optional<std::string>
describe_job(const Job& job, const JobRecord& record, std::int64_t now_ms)
{
    // Each change of the line changes a node attribute, so it has no times and no counts.
    constexpr std::chrono::seconds short_run{15};
    constexpr std::chrono::minutes failure_is_shown{15};
    const std::chrono::milliseconds age(now_ms - record.since_ms);
    if (record.is_running && age >= short_run) {
        return formatted("{} is running in the background", job.title);
    }
    if (record.error.empty() || (job.pauses.empty() && age >= failure_is_shown)) {
        return std::nullopt;
    }
    return formatted("{} failed: {}", job.title, record.error);
}

} // namespace mmm::model
