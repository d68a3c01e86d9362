// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// fence_mmm_lease: a fence agent by the FenceAgentAPI that needs no device.
#include "lib/base/cat.h"
#include "lib/base/haste.h"
#include "lib/base/text.h"
#include "stonith/lease/fencing_attempt.h"

#include <cstdio>
#include <iostream>
#include <iterator>
#include <span>
#include <string>
#include <vector>

namespace {

using namespace mmm;

constexpr std::string_view metadata = R"(<?xml version="1.0"?>
<resource-agent name="fence_mmm_lease" shortdesc="Fences a database host of mmm-ha without a power switch">
<longdesc>fence_mmm_lease waits until the lease of a lost host has run out, so that its own kernel lets neither its server nor its floating addresses answer. Then it has the other hosts stop replicating with that host. It fails whenever it cannot be sure of both. If the host is still a member of the cluster and has no other fencing device, its lease is revoked first, which makes it leave. mmm_config apply creates the device.</longdesc>
<vendor-url>https://github.com/mmm-ha/mmm-ha</vendor-url>
<parameters>
<parameter name="action" unique="0" required="1"><getopt mixed="--action=[action]"/><content type="string" default="reboot"/><shortdesc lang="en">What to do; reboot is the same as off</shortdesc></parameter>
<parameter name="plug" unique="0" required="0"><getopt mixed="--plug=[name]"/><content type="string"/><shortdesc lang="en">The node to fence; the cluster gives it</shortdesc></parameter>
</parameters>
<actions>
<action name="off"/>
<action name="reboot"/>
<action name="monitor"/>
<action name="validate-all"/>
<action name="metadata"/>
</actions>
</resource-agent>
)";

/// Each of `lines` is "name=value", with or without "--" in front. The last of a name counts.
std::string value_in(const std::vector<std::string>& lines, std::string_view name)
{
    std::string value;
    for (const auto& each : lines) {
        const auto line = trim(each).substr(each.starts_with("--") ? 2 : 0);
        if (line.starts_with(cat(name, "="))) {
            value = line.substr(name.size() + 1);
        }
    }
    return value;
}

int complain(std::string_view why)
{
    std::fputs(cat("fence_mmm_lease: ", why, "\n").c_str(), stderr);
    return 1;
}

} // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): Pacemaker takes a crash for a failed fencing
int main(int argc, char** argv)
{
    const std::span all(argv, static_cast<std::size_t>(argc));
    std::vector<std::string> lines(std::next(all.begin()), all.end());
    if (lines.empty()) {
        lines = split(std::string(std::istreambuf_iterator<char>(std::cin), {}), "\n");
    } else if (lines == std::vector<std::string>{"-o", "metadata"}) {
        lines = {"action=metadata"};
    }
    const auto action = value_in(lines, "action");
    const auto target = value_in(lines, "plug");
    if (action == "metadata") {
        std::cout << metadata;
        return 0;
    }
    if (action == "monitor" || action == "validate-all") {
        return 0; // there is no device that could fail; each host reports a fault of its own lease
    }
    if ((action != "off" && action != "reboot") || target.empty()) {
        return complain("usage: fence_mmm_lease --action=off --plug=NODE; see fence_mmm_lease(8)");
    }
    make_haste();
    const auto fenced = fence::fence_node(target);
    return fenced ? 0
                  : complain(
                        cat("could not fence ", target, " by its lease: ", fenced.error().message));
}
