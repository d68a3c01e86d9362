// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/audit_warning.h"

namespace mmm::config_tool {

std::vector<std::string> warnings_of_audit(ThisHost& host)
{
    const bool runs = host.exists("/run/auditd.pid") || host.exists("/run/audit/auditd.pid");
    if (!runs || host.read("/etc/audit/audit.rules").value_or("").contains("NETFILTER_CFG")) {
        return {};
    }
    return {"warning: auditd is running, and lease fencing would add four events a second to its "
            "log. To exclude them, put \"-a always,exclude -F msgtype=NETFILTER_CFG\" into "
            "/etc/audit/rules.d/mmm-ha.rules, and run augenrules --load"};
}

} // namespace mmm::config_tool
