// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/listener/seal.h"

#include "lib/base/errno_text.h"

#include <seccomp.h>

#include <array>
#include <cerrno>
#include <memory>

namespace mmm::monitoring {

namespace {

/// With the variants of all architectures. libseccomp passes over those that this one lacks, and
/// knows where the calls on sockets go through socketcall(2).
// clang-format off
constexpr std::array harmless_calls{
    "read", "readv", "write", "writev", "close", "pipe", "pipe2",
    "accept", "accept4", "recv", "recvfrom", "recvmsg", "send", "sendto", "sendmsg", "shutdown",
    "getsockname",
    "poll", "ppoll", "ppoll_time64", "select", "_newselect", "pselect6", "pselect6_time64",
    "epoll_ctl", "epoll_wait", "epoll_pwait", "futex", "futex_time64",
    "brk", "mmap", "mmap2", "munmap", "mremap", "madvise", "getrandom", "getpid", "gettid",
    "time", "gettimeofday", "clock_gettime", "clock_gettime64", "clock_nanosleep",
    "rt_sigprocmask", "sigreturn", "rt_sigreturn", "restart_syscall", "exit", "exit_group",
    "sigaltstack", // AddressSanitizer needs it at an exit
};

// clang-format on

/// Returns 0, or a negative errno.
int load_filter(scmp_filter_ctx filter)
{
    int result = ::seccomp_attr_set(filter, SCMP_FLTATR_ACT_BADARCH, SCMP_ACT_ERRNO(EPERM));
    for (const auto* call : harmless_calls) {
        if (result == 0) {
            result = ::seccomp_rule_add_array(
                filter, SCMP_ACT_ALLOW, ::seccomp_syscall_resolve_name(call), 0, nullptr);
        }
    }
    return result == 0 ? ::seccomp_load(filter) : result;
}

} // namespace

Result<> seal_process()
{
    // By prctl(2) alone: systemd's SystemCallFilter=@system-service kills a caller of seccomp(2).
    ::seccomp_api_set(1);
    const std::unique_ptr<void, decltype(&::seccomp_release)> filter(
        ::seccomp_init(SCMP_ACT_ERRNO(EPERM)), ::seccomp_release);
    if (const int result = filter ? load_filter(filter.get()) : -ENOMEM; result != 0) {
        return system_error("confine the listening process with a seccomp filter", -result);
    }
    return {};
}

} // namespace mmm::monitoring
