// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/confinement.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"

#include <unistd.h>

#include <algorithm>
#include <chrono>

namespace mmm {

namespace {

bool has_selinux()
{
    return ::access("/sys/fs/selinux/enforce", F_OK) == 0;
}

Result<> run_labelling(const std::vector<std::string>& argv)
{
    constexpr std::chrono::minutes patience{10}; // a data directory may have a million files
    const auto done =
        has_selinux() ? run_program(argv, Deadline::after(patience)) : ProgramOutput{};
    if (!done || done->exit_status != 0) {
        return Error{
            Errc::tool_failed,
            cat("could not set the SELinux label of \"",
                argv.back(),
                "\": ",
                done ? trim(done->standard_error) : std::string_view(done.error().message))};
    }
    return {};
}

} // namespace

bool may_confine_server()
{
    const auto is_of_server = [](const std::string& line) {
        return line.ends_with("(enforce)") &&
               (line.contains("mysqld") || line.contains("mariadbd"));
    };
    return has_selinux() ||
           std::ranges::any_of(
               split(read_whole_file("/sys/kernel/security/apparmor/profiles"), "\n"),
               is_of_server);
}

Result<> label_like(const std::string& model, const std::string& directory)
{
    return run_labelling(
        {"/usr/bin/chcon",
         "--recursive",
         "--no-dereference",
         cat("--reference=", model),
         directory});
}

Result<> label_by_policy(const std::string& directory)
{
    return run_labelling({"/sbin/restorecon", directory});
}

} // namespace mmm
