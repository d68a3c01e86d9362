// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/corosync_nodes.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"

#include <string>

namespace mmm::cluster {

namespace {

Result<std::string> run_cfgtool(const std::string& option, std::uint32_t node, Deadline deadline)
{
    const auto output = run_program({"/usr/sbin/corosync-cfgtool", option, cat(node)}, deadline);
    RETURN_IF_ERROR(output);
    if (output->exit_status != 0) {
        return Error{Errc::tool_failed, cat("corosync-cfgtool: ", trim(output->standard_error))};
    }
    return output->standard_output;
}

} // namespace

Result<std::vector<net::IpAddress>> read_link_addresses(std::uint32_t node, Deadline deadline)
{
    const auto text = run_cfgtool("-a", node, deadline);
    RETURN_IF_ERROR(text);
    std::vector<net::IpAddress> addresses;
    for (const auto& word : split(*text, " \n")) {
        if (const auto address = net::parse_ip_address(word)) {
            addresses.push_back(*address);
        }
    }
    return addresses;
}

Result<> end_corosync_on(std::uint32_t node, Deadline deadline)
{
    RETURN_IF_ERROR(run_cfgtool("-k", node, deadline));
    return {};
}

} // namespace mmm::cluster
