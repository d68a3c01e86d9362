// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/job_record.h"

#include <gtest/gtest.h>

#include <array>

namespace mmm::model {
namespace {

constexpr std::array job_pauses{std::chrono::seconds(10), std::chrono::seconds(60)};
constexpr Job a_job{
    "compare", "mmm-compare", "the comparison", std::chrono::seconds(100), job_pauses};

TEST(AFailedJob, WaitsLongerAfterEachFailure)
{
    EXPECT_TRUE(may_start(a_job, {}, 0));
    EXPECT_FALSE(may_start(a_job, {.failures = 1}, 9999));
    EXPECT_TRUE(may_start(a_job, {.failures = 1}, 10000));
    EXPECT_FALSE(may_start(a_job, {.failures = 9}, 59999));
    EXPECT_TRUE(may_start(a_job, {.failures = 9}, 60000));
}

TEST(ARunningJob, IsOverdueAMinuteAfterItsBudget)
{
    EXPECT_FALSE(is_overdue(a_job, {.pid = 7}, 160000));
    EXPECT_TRUE(is_overdue(a_job, {.pid = 7}, 160001));
    EXPECT_FALSE(is_overdue(a_job, {.failures = 1}, 160001));
}

TEST(AJobsRecord, KeepsAnyErrorText)
{
    const JobRecord record{0, 5, 2, "pid=3; 100%\nfailed"};
    EXPECT_EQ(JobRecord::parse(record.to_text()), record);
    EXPECT_EQ(describe_job(a_job, {.error = "it died"}, 0), "the comparison failed: it died");
}

} // namespace
} // namespace mmm::model
