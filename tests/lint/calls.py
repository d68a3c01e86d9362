# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Programs are started by argument list: nothing calls a shell, and nothing searches PATH. No function is std::quoted's rival.
Replication is stopped in one place."""
import re

SOURCES = r"^(lib|ocf-agent|mmm-compat|snmp|stonith)/.*\.(cpp|h)$"
CALL = re.compile(r"(?<![\w.>])(system|popen|execlp|execvp|execvpe|posix_spawnp|wordexp)\s*\(|\"(?:/usr)?/bin/(sh|bash)\"")
# With newer libraries than Debian 12's, a std::string as its argument finds std::quoted first.
QUOTED = re.compile(r"^std::string quoted\(")
PLAIN_STOP = re.compile(r"(?:\.|->|&(?:db::)?Server::)(stop_replication|stop_receiver)\b")
OWNER_OF_STOPS = "lib/node/replica_stop.cpp"


def check(tree):
    findings = []
    for path in tree.matching(SOURCES):
        for number, line in enumerate(tree.text(path).split("\n"), 1):
            match = CALL.search(line.split("//")[0])
            if match:
                findings.append(f"{path}:{number}: {match[0]}: start programs by run_program(), without a shell")
            stop = PLAIN_STOP.search(line.split("//")[0])
            if stop and path != OWNER_OF_STOPS:
                findings.append(f"{path}:{number}: {stop[1]}: call stop_replica(), which takes the precautions")
            if QUOTED.match(line):
                findings.append(f"{path}:{number}: g++ 14 takes std::quoted for this function; give it another name")
    return findings
