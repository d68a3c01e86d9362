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
    EXPECT_FALSE(is_overdue(a_job, {.is_running = true}, 160000));
    EXPECT_TRUE(is_overdue(a_job, {.is_running = true}, 160001));
    EXPECT_FALSE(is_overdue(a_job, {.failures = 1}, 160001));
}

TEST(ARunningJob, IsShownOnlyIfItTakesLong)
{
    EXPECT_EQ(describe_job(a_job, {.is_running = true}, 14999), std::nullopt);
    EXPECT_EQ(
        describe_job(a_job, {.is_running = true}, 15000),
        "the comparison is running in the background");
}

TEST(AFailedJob, IsShownUntilItsRetryOrElseForFifteenMinutes)
{
    constexpr Job once{"event", "mmm-recorder", "recording an event", std::chrono::seconds(30)};
    const JobRecord failed{.failures = 1, .error = "it died"};
    EXPECT_EQ(describe_job(once, failed, 899999), "recording an event failed: it died");
    EXPECT_EQ(describe_job(once, failed, 900000), std::nullopt);
    EXPECT_EQ(describe_job(a_job, failed, 900000), "the comparison failed: it died");
}

TEST(AJobsRecord, KeepsAnyErrorText)
{
    const JobRecord record{false, 5, 2, "pid=3; 100%\nfailed"};
    EXPECT_EQ(JobRecord::parse(record.to_text()), record);
    EXPECT_EQ(describe_job(a_job, {.error = "it died"}, 0), "the comparison failed: it died");
}

} // namespace
} // namespace mmm::model
