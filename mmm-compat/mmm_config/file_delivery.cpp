// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/file_delivery.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/tools/setup/brought_files.h"

namespace mmm::config_tool {

Result<>
deliver_files(HostShell& shell, const std::string& host, const std::vector<std::string>& files)
{
    std::vector<std::string> argv{"tar", "-cf", "-", "-C", shared_directory};
    std::string names;
    for (const auto& file : files) {
        argv.push_back(cat("./", file));
        names += cat(" ", for_shell(argv.back()));
    }
    const auto packed = shell.this_host().run(argv);
    RETURN_IF_ERROR(packed);
    // The old file stays in place until the new one is complete.
    return shell.demand(
        host,
        formatted(
            "umask 022 && d={0}/.new.$$ && mkdir -p {0} && mkdir -m 700 $d && trap 'rm -rf $d' "
            "EXIT && (cd $d && tar -xmf -) && cd {0} &&"
            " (for f in{1}; do mkdir -p \"${{f%/*}}\" && rm -f \"$f.old\" && {{ [ ! -e \"$f\" ] || "
            "ln \"$f\" \"$f.old\"; }} && mv -f \"$d/$f\" \"$f\" || exit 1; done)",
            shared_directory,
            names),
        *packed);
}

std::vector<std::string>
missing_extras(const std::vector<std::string>& own, const std::vector<std::string>& theirs)
{
    auto missing = own;
    std::erase_if(missing, [&](const std::string& extra) {
        return extra.starts_with("masked ") || contains(theirs, extra) ||
               contains(theirs, cat("masked ", extra));
    });
    return missing;
}

Result<>
deliver_extras(HostShell& shell, const std::string& host, const std::vector<std::string>& extras)
{
    for (const auto& extra : extras) {
        RETURN_IF_ERROR(
            extra == schedule_of_backups
                ? shell.demand(
                      host,
                      command_to_write(extra, "644"),
                      shell.this_host().read(extra).value_or(""))
                : shell.demand(
                      host, formatted("systemctl start {0} && systemctl enable {0}", extra)));
    }
    return {};
}

} // namespace mmm::config_tool
