// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/worker.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/process_handle.h"
#include "lib/base/process_lock.h"
#include "lib/base/wait.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/replace/journal.h"
#include "ocf-agent/transfer/leaving.h"
#include "ocf-agent/transfer/receiver.h"
#include "ocf-agent/transfer/restoring.h"
#include "ocf-agent/transfer/sender.h"

#include <chrono>
#include <csignal>
#include <exception>
#include <filesystem>
#include <fstream>

namespace mmm::transfer {

namespace {

constexpr std::chrono::milliseconds begin_limit{5000};
constexpr std::chrono::milliseconds poll_pause{5};

volatile std::sig_atomic_t told_to_end = 0;

extern "C" void note_end(int /*signal*/)
{
    told_to_end = 1;
}

bool is_told_to_end()
{
    return told_to_end != 0;
}

std::string lock_path(const std::string& resource)
{
    return cat(model::runtime_directory, "/transfer-", resource, ".worker");
}

void catch_signals()
{
    struct sigaction action{};

    // Without SA_RESTART: whoever waits sees it at once.
    action.sa_handler = note_end;
    ::sigaction(SIGTERM, &action, nullptr);
    std::signal(SIGPIPE, SIG_IGN);
}

void work(const Order& order)
{
    catch_signals();
    const auto lock = ProcessLock::take(lock_path(order.resource), Deadline::after(begin_limit));
    if (!lock) {
        log::error(lock.error().message);
        return;
    }
    try {
        if (!order.leave_work.empty()) {
            take_part_in_leaving(order);
            mark_done(order.resource);
        } else if (order.restore_step) {
            take_part_in_restore(order, is_told_to_end);
            mark_done(order.resource);
        } else if (order.self != order.to) {
            send_data(order, is_told_to_end);
            mark_done(order.resource);
        } else if (replace::read_journal(order.database.resource).transfer == order.transfer) {
            settle_interrupted(order, is_told_to_end);
        } else {
            receive_data(order, is_told_to_end);
        }
    } catch (const std::exception& failure) {
        log::error(cat("internal error: ", failure.what()));
    }
}

} // namespace

std::optional<pid_t> find_worker(const std::string& resource)
{
    return ProcessLock::holder(lock_path(resource));
}

void mark_done(const std::string& resource)
{
    std::error_code ignored; // the next monitor would find it stopped, nothing more
    std::filesystem::create_directories(model::runtime_directory, ignored);
    std::ofstream(model::stored_path("transfer-R.done", resource)).put('\n');
}

void forget_worker(const std::string& resource)
{
    std::error_code ignored; // they may not be there
    std::filesystem::remove(model::stored_path("transfer-R.done", resource), ignored);
    std::filesystem::remove(lock_path(resource), ignored);
}

bool is_active(const std::string& resource)
{
    std::error_code failed;
    return find_worker(resource) ||
           std::filesystem::exists(model::stored_path("transfer-R.done", resource), failed);
}

Result<> start_worker(const Order& order)
{
    if (find_worker(order.resource)) {
        return {};
    }
    RETURN_IF_ERROR(run_in_background("mmm_transfer", {}, [&order] { work(order); }));
    if (!wait_for(
            Deadline::after(begin_limit), poll_pause, [&] { return is_active(order.resource); })) {
        return Error{Errc::timeout, "the transfer did not begin; the log says why"};
    }
    return {};
}

bool end_worker(const std::string& resource, Deadline deadline)
{
    const auto pid = find_worker(resource);
    const auto process = pid ? process_handle(*pid) : Fd();
    if (!process.valid() || find_worker(resource) != pid) {
        return true;
    }
    send_signal(process, SIGTERM);
    return ends_by(process, deadline);
}

} // namespace mmm::transfer
