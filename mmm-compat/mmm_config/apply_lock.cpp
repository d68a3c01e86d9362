// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/apply_lock.h"

#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <unistd.h>

#include <utility>

namespace mmm::config_tool {

namespace {

std::string apply_lock_path()
{
    return formatted("{}/apply.lock", model::runtime_directory);
}

} // namespace

ApplyLock::ApplyLock(HostShell& shell, std::string self, std::string keeper)
    : shell_(shell)
    , self_(std::move(self))
    , keeper_(std::move(keeper))
{
}

// NOLINTNEXTLINE(bugprone-exception-escape): only a lack of memory throws, which ends the program
ApplyLock::~ApplyLock()
{
    if (is_held_) {
        static_cast<void>(shell_.run(keeper_, formatted("rm -f {}", apply_lock_path())));
    }
}

Result<> ApplyLock::take()
{
    const auto owner = formatted("{} {}", self_, ::getpid());
    // With "set -C" only one process can create the file.
    const auto create = [&](std::string_view stale) {
        return shell_.run(
            keeper_,
            formatted(
                "umask 022; mkdir -p {0}; [ \"$(cat {1} 2>/dev/null)\" != {2} ] || rm -f {1}; (set "
                "-C; echo {3} >{1}) 2>/dev/null; cat {1}",
                model::runtime_directory,
                apply_lock_path(),
                for_shell(stale),
                for_shell(owner)));
    };
    auto answer = create("");
    RETURN_IF_ERROR(answer);
    auto holder = split(answer->text);
    if (holder.size() == 2 && trim(answer->text) != owner) {
        // A host that cannot be reached cannot change the others either.
        const auto name =
            shell_.run(holder[0], formatted("cat /proc/{}/comm", for_shell(holder[1])));
        if (!name || trim(name->text) != "mmm_config") {
            answer = create(std::string(trim(answer->text)));
            RETURN_IF_ERROR(answer);
            holder = split(answer->text);
        }
    }
    is_held_ = trim(answer->text) == owner;
    if (is_held_) {
        return {};
    }
    return Error{
        Errc::conflict,
        holder.size() == 2
            ? formatted(
                  "another \"mmm_config apply\" is running on {} (pid {}); wait until it has ended",
                  holder[0],
                  holder[1])
            : formatted(
                  "could not create {} on {}: {}", apply_lock_path(), keeper_, trim(answer->text))};
}

} // namespace mmm::config_tool
