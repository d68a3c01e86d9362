// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/packet_filter.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/process_handle.h"

#include <dlfcn.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <optional>
#include <string_view>

namespace mmm::net {

namespace {

struct Nftables {
    void* context = nullptr;
    int (*run)(void*, const char*) = nullptr;
    void (*set_trial)(void*, bool) = nullptr;
    const char* (*output_text)(void*) = nullptr;
    const char* (*error_text)(void*) = nullptr;
};

template<typename Function>
bool find_function(void* library, const char* name, Function*& function)
{
    function = reinterpret_cast<Function*>(::dlsym(library, name));
    return function != nullptr;
}

std::optional<Nftables> load_nftables()
{
    Nftables loaded;
    void* (*new_context)(std::uint32_t) = nullptr;
    int (*keep_errors)(void*) = nullptr;
    int (*keep_output)(void*) = nullptr;
    void* library = ::dlopen("libnftables.so.1", RTLD_LAZY | RTLD_LOCAL);
    if (library == nullptr || !find_function(library, "nft_ctx_new", new_context) ||
        !find_function(library, "nft_ctx_buffer_error", keep_errors) ||
        !find_function(library, "nft_ctx_buffer_output", keep_output) ||
        !find_function(library, "nft_ctx_set_dry_run", loaded.set_trial) ||
        !find_function(library, "nft_ctx_get_output_buffer", loaded.output_text) ||
        !find_function(library, "nft_run_cmd_from_buffer", loaded.run) ||
        !find_function(library, "nft_ctx_get_error_buffer", loaded.error_text)) {
        return std::nullopt;
    }
    loaded.context = new_context(0);
    const bool keeps_texts = keep_errors(loaded.context) == 0 && keep_output(loaded.context) == 0;
    return keeps_texts ? std::optional(loaded) : std::nullopt;
}

Result<std::string> run_in_library(const std::string& commands, FilterRun run)
{
    // A child may have closed the socket of its parent's context.
    static std::optional<Nftables> nftables;
    static pid_t owner = 0;
    if (owner != ::getpid()) {
        owner = ::getpid();
        nftables = load_nftables();
    }
    if (!nftables) {
        return Error{Errc::missing_software, "the package nftables is not installed"};
    }
    nftables->set_trial(nftables->context, run == FilterRun::trial);
    const bool has_worked = nftables->run(nftables->context, commands.c_str()) == 0;
    const char* said =
        (has_worked ? nftables->output_text : nftables->error_text)(nftables->context);
    const std::string_view text = said == nullptr ? "" : said;
    if (has_worked) {
        return std::string(text);
    }
    return Error{Errc::tool_failed, cat("nftables: ", text.substr(0, text.find('\n')))};
}

// The first byte of a child's answer. Its output or its error's message follows.
constexpr char child_has_worked = '+';
constexpr char child_lacks_library = '?';
constexpr char child_has_failed = '-';

[[noreturn]] void answer_in_child(int file, const std::string& commands, FilterRun run)
{
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    const auto done = run_in_library(commands, run);
    const bool lacks_library = !done && done.error().code == Errc::missing_software;
    const auto answer =
        done ? child_has_worked + *done
             : (lacks_library ? child_lacks_library : child_has_failed) + done.error().message;
    ::_exit(::write(file, answer.data(), answer.size()) < 0 ? 1 : 0);
}

Result<std::string> answer_of_child(int file)
{
    std::string answer(static_cast<std::size_t>(std::max<off_t>(::lseek(file, 0, SEEK_END), 0)), 0);
    if (::pread(file, answer.data(), answer.size(), 0) <= 0) {
        return Error{
            Errc::tool_failed,
            "nftables: its library has ended without an answer; does the kernel have netfilter?"};
    }
    if (answer.front() == child_has_worked) {
        return answer.substr(1);
    }
    return Error{
        answer.front() == child_lacks_library ? Errc::missing_software : Errc::tool_failed,
        answer.substr(1)};
}

} // namespace

Result<> run_filter_commands(const std::string& commands)
{
    RETURN_IF_ERROR(run_in_library(commands, FilterRun::real));
    return {};
}

Result<std::string>
run_filter_in_child(const std::string& commands, Deadline deadline, FilterRun run)
{
    constexpr std::chrono::milliseconds time_to_die{200};
    const Fd answer(::memfd_create("nftables", MFD_CLOEXEC));
    const auto child = answer.valid() ? ::fork() : -1;
    if (child < 0) {
        return system_error("start a process for nftables");
    }
    if (child == 0) {
        answer_in_child(answer.get(), commands, run);
    }
    const auto process = process_handle(child);
    const bool has_ended = ends_by(process, deadline);
    if (!has_ended) {
        ::kill(child, SIGKILL);
        ends_by(process, Deadline::after(time_to_die));
    }
    ::waitpid(child, nullptr, WNOHANG);
    return has_ended ? answer_of_child(answer.get())
                     : Error{Errc::timeout, "nftables did not finish in time"};
}

} // namespace mmm::net
