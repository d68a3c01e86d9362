// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/listener/seal.h"

#include "lib/base/errno_text.h"

#include <link.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/net.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <array>
#include <bit>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <vector>

/// The program's own ELF header, by the linker's name for it.
extern const ElfW(Ehdr) own_elf_header __asm__("__ehdr_start")
    __attribute__((visibility("hidden")));

namespace mmm::monitoring {

namespace {

// clang-format off
constexpr std::array harmless_calls{
    SYS_read, SYS_readv, SYS_write, SYS_writev, SYS_close, SYS_pipe2,
    SYS_accept4, SYS_recvfrom, SYS_recvmsg, SYS_sendto, SYS_sendmsg, SYS_shutdown, SYS_getsockname,
    SYS_ppoll, SYS_pselect6, SYS_epoll_ctl, SYS_epoll_pwait, SYS_futex,
    SYS_brk, SYS_munmap, SYS_mremap, SYS_madvise, SYS_getrandom, SYS_getpid, SYS_gettid,
    SYS_clock_gettime, SYS_gettimeofday, SYS_clock_nanosleep,
    SYS_rt_sigprocmask, SYS_rt_sigreturn, SYS_restart_syscall, SYS_exit, SYS_exit_group,
    SYS_sigaltstack, // AddressSanitizer needs it at an exit
    // Only some architectures have the following variants.
#ifdef SYS_accept
    SYS_accept,
#endif
#ifdef SYS_recv
    SYS_recv,
#endif
#ifdef SYS_send
    SYS_send,
#endif
#ifdef SYS_poll
    SYS_poll,
#endif
#ifdef SYS_select
    SYS_select,
#endif
#ifdef SYS__newselect
    SYS__newselect,
#endif
#ifdef SYS_epoll_wait
    SYS_epoll_wait,
#endif
#ifdef SYS_mmap
    SYS_mmap,
#endif
#ifdef SYS_mmap2
    SYS_mmap2,
#endif
#ifdef SYS_sigreturn
    SYS_sigreturn,
#endif
#ifdef SYS_time
    SYS_time,
#endif
#ifdef SYS_pipe
    SYS_pipe,
#endif
#ifdef SYS_clock_gettime64
    SYS_clock_gettime64, SYS_ppoll_time64, SYS_pselect6_time64, SYS_futex_time64,
#endif
};
// clang-format on

/// The numbers of system calls hold for one architecture, and a kernel may run several.
std::uint32_t own_architecture()
{
    return std::uint32_t{own_elf_header.e_machine} |
           (sizeof(void*) == sizeof(std::uint64_t) ? std::uint32_t{__AUDIT_ARCH_64BIT} : 0U) |
           (std::endian::native == std::endian::little ? std::uint32_t{__AUDIT_ARCH_LE} : 0U);
}

std::vector<sock_filter> seal_filter()
{
    constexpr sock_filter refuse{BPF_RET, 0, 0, SECCOMP_RET_ERRNO | EPERM};
    std::vector<sock_filter> filter;
    const auto load = [&](std::uint32_t offset) {
        filter.push_back({BPF_LD | BPF_ABS, 0, 0, offset});
    };
    const auto require = [&](std::uint32_t value) {
        filter.push_back({BPF_JMP | BPF_JEQ, 1, 0, value});
        filter.push_back(refuse);
    };
    const auto allow = [&](int value) {
        filter.push_back({BPF_JMP | BPF_JEQ, 0, 1, static_cast<std::uint32_t>(value)});
        filter.push_back({BPF_RET, 0, 0, SECCOMP_RET_ALLOW});
    };
    load(offsetof(seccomp_data, arch));
    require(own_architecture());
    load(offsetof(seccomp_data, nr));
    for (const int call : harmless_calls) {
        allow(call);
    }
#ifdef SYS_socketcall
    // Here the C library may make all calls on sockets through this one.
    require(SYS_socketcall);
    load(offsetof(seccomp_data, args) + (std::endian::native == std::endian::big ? 4 : 0));
    for (const int call :
         {SYS_ACCEPT,
          SYS_ACCEPT4,
          SYS_RECV,
          SYS_RECVFROM,
          SYS_RECVMSG,
          SYS_SEND,
          SYS_SENDTO,
          SYS_SENDMSG,
          SYS_SHUTDOWN,
          SYS_GETSOCKNAME}) {
        allow(call);
    }
#endif
    filter.push_back(refuse);
    return filter;
}

} // namespace

Result<> seal_process()
{
    auto filter = seal_filter();
    const sock_fprog program{static_cast<std::uint16_t>(filter.size()), filter.data()};
    if (::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
        ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0) {
        return system_error("confine the listening process with a seccomp filter");
    }
    return {};
}

} // namespace mmm::monitoring
