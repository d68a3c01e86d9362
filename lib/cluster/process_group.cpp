// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/process_group.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/cluster/corosync_error.h"

#include <corosync/cpg.h>
#include <poll.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <span>
#include <utility>

namespace mmm::cluster {

struct ProcessGroup::Member {
    cpg_handle_t handle = 0;
    std::uint32_t own_node = 0;
    Hears hears = Hears::other_hosts;
    int fd = -1;
    int on_their_way = 0; ///< own messages that have not come back
    std::vector<Message> received;
    std::vector<Change> changes;

    Member() = default;
    Member(const Member&) = delete;
    Member& operator=(const Member&) = delete;
    Member(Member&&) = delete;
    Member& operator=(Member&&) = delete;

    ~Member()
    {
        if (handle != 0) {
            ::cpg_finalize(handle);
        }
    }

    static Member& of(cpg_handle_t handle)
    {
        void* context = nullptr;
        ::cpg_context_get(handle, &context);
        return *static_cast<Member*>(context);
    }
};

ProcessGroup::ProcessGroup(std::unique_ptr<Member> member)
    : member_(std::move(member))
{
}

ProcessGroup::ProcessGroup(ProcessGroup&&) noexcept = default;
ProcessGroup::~ProcessGroup() = default;

Result<ProcessGroup> ProcessGroup::join(const std::string& name, Hears hears)
{
    auto member = std::make_unique<Member>();
    member->hears = hears;
    cpg_callbacks_t callbacks{
        .cpg_deliver_fn =
            [](cpg_handle_t handle,
               const cpg_name*,
               std::uint32_t node,
               std::uint32_t process,
               void* text,
               std::size_t size) {
                auto& told = Member::of(handle);
                if (node == told.own_node && process == static_cast<std::uint32_t>(::getpid())) {
                    --told.on_their_way;
                } else if (node != told.own_node || told.hears == Hears::other_processes) {
                    told.received.push_back(
                        {node, std::string(static_cast<const char*>(text), size), uptime_ms()});
                }
            },
        .cpg_confchg_fn =
            [](cpg_handle_t handle,
               const cpg_name*,
               const cpg_address*,
               std::size_t,
               const cpg_address* left,
               std::size_t left_count,
               const cpg_address* joined,
               std::size_t joined_count) {
                auto& changes = Member::of(handle).changes;
                for (const auto& process : std::span(left, left_count)) {
                    if (process.reason == CPG_REASON_NODEDOWN) {
                        changes.push_back({Change::Kind::lost, process.nodeid});
                    }
                }
                for (const auto& process : std::span(joined, joined_count)) {
                    changes.push_back({Change::Kind::joined, process.nodeid});
                }
            }};
    cpg_name group{};
    group.length = static_cast<std::uint32_t>(std::min(name.size(), sizeof(group.value) - 1));
    std::ranges::copy_n(name.begin(), group.length, &group.value[0]);
    auto code = ::cpg_initialize(&member->handle, &callbacks);
    if (code != CS_OK) {
        member->handle = 0;
        return corosync_error("connect to corosync", code);
    }
    code = ::cpg_context_set(member->handle, member.get());
    if (code == CS_OK) {
        code = ::cpg_local_get(member->handle, &member->own_node);
    }
    if (code == CS_OK) {
        code = ::cpg_fd_get(member->handle, &member->fd);
    }
    if (code == CS_OK) {
        code = ::cpg_join(member->handle, &group);
    }
    if (code != CS_OK) {
        return corosync_error(cat("join the group ", name), code);
    }
    return ProcessGroup(std::move(member));
}

std::uint32_t ProcessGroup::own_node() const
{
    return member_->own_node;
}

int ProcessGroup::fd() const
{
    return member_->fd;
}

void ProcessGroup::wait(Deadline deadline) const
{
    pollfd arrival{fd(), POLLIN, 0};
    ::poll(&arrival, 1, static_cast<int>(deadline.remaining().count()));
}

Result<bool> ProcessGroup::send(std::string text)
{
    const iovec part{.iov_base = text.data(), .iov_len = text.size()};
    const auto code = ::cpg_mcast_joined(member_->handle, CPG_TYPE_AGREED, &part, 1);
    if (code != CS_OK && code != CS_ERR_TRY_AGAIN) {
        return corosync_error("send a message", code);
    }
    member_->on_their_way += code == CS_OK ? 1 : 0;
    return code == CS_OK;
}

Result<> ProcessGroup::dispatch()
{
    const auto code = ::cpg_dispatch(member_->handle, CS_DISPATCH_ALL);
    if (code != CS_OK && code != CS_ERR_TRY_AGAIN) {
        return corosync_error("receive messages", code);
    }
    return {};
}

Result<std::vector<ProcessGroup::Message>> ProcessGroup::receive()
{
    RETURN_IF_ERROR(dispatch());
    return std::exchange(member_->received, {});
}

std::vector<ProcessGroup::Change> ProcessGroup::changes()
{
    return std::exchange(member_->changes, {});
}

Result<bool> ProcessGroup::passes_messages(Deadline deadline, const std::string& text)
{
    // A node that happens to hold the token delivers one message to itself without the others.
    for (int to_send = 2;;) {
        RETURN_IF_ERROR(dispatch());
        if (member_->on_their_way <= 0) {
            if (to_send-- == 0) {
                return true;
            }
            if (auto sent = send(text); !sent || !*sent) {
                return sent;
            }
        }
        pollfd arrival{fd(), POLLIN, 0};
        if (::poll(&arrival, 1, static_cast<int>(deadline.remaining().count())) == 0) {
            return false;
        }
    }
}

} // namespace mmm::cluster
