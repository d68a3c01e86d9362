// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/page_lists.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/base/replace_file.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/buffer_pool.h"
#include "lib/model/stored/stored_state.h"

#include <pwd.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>

namespace mmm::mond {

namespace {

using model::WarmMessage;

constexpr std::chrono::seconds warming_answer_limit{10};
constexpr std::chrono::milliseconds warming_order_interval{300};

/// The server names the file, and can plant links beside it. So root must not touch that file.
template<typename Work>
auto as_user_of_server(const mysql::Settings& settings, const Work& work) -> decltype(work())
{
    const auto* account = ::getpwnam(settings.user.c_str());
    if (account == nullptr) {
        return Error{Errc::bad_on_this_host, cat("there is no account \"", settings.user, "\"")};
    }
    const auto user = ::geteuid();
    const auto group = ::getegid();
    auto result = ::setegid(account->pw_gid) == 0 && ::seteuid(account->pw_uid) == 0
                      ? work()
                      : system_error(cat("become the user ", settings.user));
    if (::seteuid(user) != 0 || ::setegid(group) != 0) {
        return system_error("become root again");
    }
    return result;
}

Result<model::PageRuns> read_page_list(const std::string& path)
{
    std::ifstream file(path);
    std::vector<model::PageId> pages;
    for (std::string line; std::getline(file, line);) {
        if (const auto page = model::parse_page_line(line)) {
            pages.push_back(*page);
        }
    }
    if (!file.eof()) {
        return system_error(cat("read \"", path, "\""));
    }
    return model::sum_up_pages(std::move(pages));
}

Result<model::PageRuns>
carry_out_warming(const mysql::Settings& settings, db::BufferPool& pool, const WarmMessage& order)
{
    const auto path = pool.read_list_path();
    RETURN_IF_ERROR(path);
    if (order.kind == WarmMessage::Kind::list) {
        RETURN_IF_ERROR(pool.dump_list(order.percent));
        return as_user_of_server(settings, [&] { return read_page_list(*path); });
    }
    RETURN_IF_ERROR(as_user_of_server(settings, [&] {
        // Not durable: after a crash the server may load either list.
        return replace_file(
            *path, model::page_lines(order.runs), for_owner_only, Lasting::until_reboot);
    }));
    // The server passes over a page that it has, and may displace it later in the same load.
    RETURN_IF_ERROR(pool.load_list());
    RETURN_IF_ERROR(pool.load_list());
    return model::PageRuns();
}

Result<> follow_warming_orders(const mysql::Settings& settings, const std::string& node)
{
    const auto accounts = mysql::read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    db::Endpoint local;
    local.socket = settings.socket;
    auto pool = db::BufferPool::open(local, accounts->agent, warming_answer_limit);
    RETURN_IF_ERROR(pool);
    const cluster::PacemakerTools tools;
    const auto name = model::attribute_name("warm", settings.resource);
    const auto is_awaited = [&] { return pool->is_warming_ordered().value_or(false); };
    const auto answer = [&](const WarmMessage& message) {
        return tools.set_private_attribute(
            name, message.to_text(), Deadline::after(warming_answer_limit));
    };
    for (; is_awaited(); pause_for(warming_order_interval)) {
        const auto text =
            tools.read_node_attribute(name, node, Deadline::after(warming_answer_limit));
        RETURN_IF_ERROR(text);
        const auto order = WarmMessage::parse(*text);
        if (!order || !order->is_order()) {
            continue;
        }
        log::info(
            order->kind == WarmMessage::Kind::list
                ? "listing the pages of the buffer pool for the next writer"
                : "loading the writer's pages into the buffer pool, before a switchover");
        RETURN_IF_ERROR(answer({.kind = WarmMessage::Kind::working, .id = order->id}));
        auto runs = carry_out_warming(settings, *pool, *order);
        if (auto restored = pool->put_back(); !restored) {
            runs = std::move(restored).error();
        }
        if (is_awaited()) {
            RETURN_IF_ERROR(answer(
                {.kind = runs ? WarmMessage::Kind::done : WarmMessage::Kind::failed,
                 .id = order->id,
                 .runs = runs.value_or({}),
                 .error = runs ? "" : runs.error().message}));
        }
        RETURN_IF_ERROR(runs);
    }
    return {};
}

} // namespace

void serve_warming(const mysql::Settings& settings, const std::string& node, db::Server& server)
{
    ::waitpid(-1, nullptr, WNOHANG); // the process of the last order
    const auto lock_path = model::lock_or_socket(settings.resource, ".warming");
    if (!server.is_warming_ordered().value_or(false) || ProcessLock::holder(lock_path)) {
        return;
    }
    log::failure(run_in_background("mmm-warming", {}, [=] {
        const auto lock = ProcessLock::take(lock_path, Deadline::after({}));
        if (auto done = lock ? follow_warming_orders(settings, node) : Result<>(); !done) {
            log::notice(cat("the warming of the next writer has ended: ", done.error().message));
        }
    }));
}

} // namespace mmm::mond
