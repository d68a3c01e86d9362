// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/early_writing.h"

#include "lib/base/fd.h"

#include <fcntl.h>
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <utility>

namespace mmm::copies {

namespace {

constexpr std::chrono::milliseconds interval{250};

/// Only begins: the kernel goes on by itself. What fails is written later, as it would have been.
void begin_writing(const std::filesystem::path& file)
{
    const Fd open(::open(file.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK));
    if (open.valid()) {
        ::sync_file_range(open.get(), 0, 0, SYNC_FILE_RANGE_WRITE);
    }
}

} // namespace

EarlyWriting::EarlyWriting(std::string directory)
    : directory_(std::move(directory))
    , thread_([this] { work(); })
{
}

EarlyWriting::~EarlyWriting()
{
    {
        const std::lock_guard lock(mutex_);
        is_over_ = true;
    }
    ended_.notify_one();
    thread_.join();
}

void EarlyWriting::work()
{
    using std::filesystem::recursive_directory_iterator;
    auto written = std::filesystem::file_time_type::min();
    std::unique_lock lock(mutex_);
    while (!ended_.wait_for(lock, interval, [this] { return is_over_; })) {
        const auto now = std::filesystem::file_time_type::clock::now();
        std::error_code failed;
        for (recursive_directory_iterator entry(directory_, failed);
             !failed && entry != recursive_directory_iterator();
             entry.increment(failed)) {
            std::error_code gone;
            if (entry->is_regular_file(gone) && entry->last_write_time(gone) >= written && !gone) {
                begin_writing(entry->path());
            }
        }
        written = now - interval; // the clock of files is coarse
    }
}

} // namespace mmm::copies
