// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/vip/waiting.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/haste.h"
#include "lib/base/log.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/runtime/open_server.h"

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <thread>

namespace mmm::vip {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds time_to_begin{2000};
constexpr milliseconds shortest_pause{2};
constexpr milliseconds longest_pause{100};

std::string lock_path(const std::string& resource)
{
    return cat(model::runtime_directory, "/vip-", resource, ".waiting");
}

/// False when the address was stopped before. Clients wait in the first seconds; a promotion that
/// takes longer has much to apply, or has failed.
bool wait_for_server(const std::string& database, const ProcessLock& lock)
{
    const auto begun = std::chrono::steady_clock::now();
    while (!ocf::is_server_open(database)) {
        if (!lock.still_in_place()) {
            return false;
        }
        const auto waited = std::chrono::steady_clock::now() - begun;
        std::this_thread::sleep_for(
            std::min<std::chrono::nanoseconds>(shortest_pause + waited / 50, longest_pause));
    }
    return true;
}

/// Holds the lock until it returns.
AfterWaiting wait_and_add(
    const std::string& path, Deadline begin_by, const std::string& database, const AddAddress& add)
{
    const auto lock = ProcessLock::take(path, begin_by);
    if (!lock) {
        log::error(lock.error().message);
        return {};
    }
    const bool has_opened = !begin_by.passed() && wait_for_server(database, *lock);
    return has_opened ? add(*lock) : AfterWaiting();
}

} // namespace

Result<>
wait_in_background(const std::string& resource, const std::string& database, const AddAddress& add)
{
    const auto path = lock_path(resource);
    end_waiting(resource);
    const auto begin_by = Deadline::after(time_to_begin);
    auto begun = run_in_background("vip-waiting", {}, [=] {
        make_haste();
        if (const auto rest = wait_and_add(path, begin_by, database, add)) {
            rest();
        }
    });
    // A monitor must find the address, or who waits for it. The file stays when that one is done.
    while (begun && ::access(path.c_str(), F_OK) != 0) {
        if (begin_by.passed()) {
            end_waiting(resource); // should it have begun in this moment
            return Error{
                Errc::internal,
                "could not start the background process that adds the address when the database "
                "server becomes writable"};
        }
        std::this_thread::sleep_for(milliseconds{1});
    }
    return begun;
}

bool is_waiting(const std::string& resource)
{
    return ProcessLock::holder(lock_path(resource)).has_value();
}

void end_waiting(const std::string& resource)
{
    ::unlink(lock_path(resource).c_str());
}

} // namespace mmm::vip
