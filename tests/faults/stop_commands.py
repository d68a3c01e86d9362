# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands that stop a server on purpose. A scenario that types one has declared that restart. Pure."""
import re

OF_A_NAMED_HOST = re.compile(r"mmm_clone (\w+)|pcs node standby (\w+)|pcs stonith fence (\w+)"
                             r"|crm_standby --node (\w+) --update on"
                             r"|mmm_control (?:--strict )?restart (\w+)")
OF_ALL_HOSTS = re.compile(r"mmm_control (?:--strict )?restart --all|pcs resource (?:restart|disable) mysql")
OF_THIS_HOST = re.compile(r"systemctl stop (?:pacemaker|corosync)|pacemakerd --shutdown")


def stopped_by(argv, node, nodes):
    """Returns the hosts whose servers this command stops when it is typed on the node."""
    command = " ".join(argv)
    if OF_ALL_HOSTS.search(command):
        return list(nodes)
    named = [match[match.lastindex] for match in OF_A_NAMED_HOST.finditer(command)]
    return [*named, node] if OF_THIS_HOST.search(command) else named
