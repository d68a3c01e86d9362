# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Who may include whom: base <- model <- adapters <- node <- copies <- programs (docs/architecture.md).

Nothing else keeps a decision free of the world it decides about, or a C library in its one place.
"""
import re

ADAPTERS = {"config", "db", "cluster", "net", "tls", "http"}
# What of lib/base neither waits, reads, writes nor logs.
PURE_BASE = {"lib/base/" + name for name in (
    "byte_cursor.h", "cat.h", "encoded_field.h", "ip_address.h", "json_text.h", "percent_text.h", "result.h", "text.h",
    "text_fields.h", "xml_text.h")}
IMPURE_STANDARD = {"iostream", "fstream", "filesystem", "thread", "mutex", "future", "random", "cstdio", "ctime"}
# What a room of these folders knows of the others. No arrow may point back.
ROOMS = {
    "lib/model/": {
        "gtid": set(),
        "server": {"gtid"},
        "history": set(),
        "host": {"server"},
        "log": {"gtid", "server"},
        "term": {"history", "server"},
        "notes": {"host", "server", "term"},
        "recovery": {"server", "term"},
        "writer": {"server", "term"},
        "following": {"log", "notes", "server", "term", "writer"},
        "promotion": {"following", "host", "notes", "term", "writer"},
        "cluster": {"host", "server", "term"},
        "configuration": {"cluster", "server"},
        "mmm_files": {"cluster", "configuration", "host", "server"},
        "stranded": {"copies"},
        "report": set(),
        "copies": {"cluster", "gtid", "server"},
        "control": {"cluster", "copies", "host", "promotion", "server", "term", "writer"},
        "forecast": {"cluster", "control", "following", "host", "promotion", "server", "writer"},
        "monitoring": {"cluster", "control", "forecast", "history", "host", "server"},
    },
    # The actions themselves stand before the rooms, and know all of them.
    "ocf-agent/mysql/": {
        "server": set(),
        "memory": {"server"},
        "host": {"memory", "server"},
        "recovery": {"host", "memory", "server"},
        "replication": {"host", "memory", "server"},
    },
}
# C library by the prefix of its headers: the files that may see it.
LIBRARIES = {
    r"qb/": r"ocf-agent/mond/event_loop\.cpp",
    r"mysql": r"lib/db/(.*\.cpp|client_library\.h)",
    r"errmsg\.h|mysqld_error\.h": r"lib/db/.*\.cpp",
    r"libxml/": r"lib/cluster/.*\.cpp",
    r"crm/": r"lib/cluster/pacemaker_daemons\.cpp",
    r"corosync/": r"lib/cluster/(process_group|quorum)\.cpp",
    r"netlink/": r"lib/net/(.*\.cpp|netlink_parts\.h)",
    r"net-snmp/": r"snmp/.*\.cpp",
    r"openssl/": r"lib/tls/.*\.cpp",
    r"microhttpd\.h": r"lib/http/.*\.cpp",
    r"CLI/": r"mmm-compat/mmm_config/.*\.cpp|lib/copies/command_options\.h",
}
AGENT_EYES = {"ocf-agent/mysql/" + name for name in ("actions.h", "host_setup.h", "server/check_settings.h")} | {
    "ocf-agent/vip/actions.h"}
INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]*(?:"([^"]+)"|<([^>]+)>)', re.MULTILINE)


def check(tree):
    findings = []
    for path in tree.cpp():
        if path.startswith("tests/"):
            continue
        text = tree.text(path)
        for quoted, system in INCLUDE.findall(text):
            why = _quoted(path, quoted, tree) if quoted else _system(path, system)
            if why:
                findings.append(f"{path}: includes {quoted or system}: {why}")
        if path.startswith("lib/model/") and re.search(r"\b(now|time|getenv)\(", text):
            findings.append(f"{path}: a decision asks the clock or the environment; hand the value in")
    return findings


def _quoted(path, included, tree):
    if included not in tree.paths:
        return "not a path from the root of the repository"
    if included.split("/")[0] == "tests":
        return "a program must not need its tests"
    if _own_folder(path) == _own_folder(included):
        return _between_rooms(path, included)
    if included.startswith("lib/"):
        return _from_lib(path, included)
    if (path.startswith(_own_folder(included)) or _is_runtime(path, included) or _validates_a_host(path, included)
            or _serves_the_agent(path, included)):
        return None
    return "programs know nothing of each other"


def _between_rooms(path, included):
    """Both are in one folder of the second level."""
    known = ROOMS.get(_own_folder(path))
    if not known:
        return None
    own, other = path.split("/")[2], included.split("/")[2]
    if own == other or own not in known:
        return None
    return None if other in known[own] else f"{own} does not know {other}"


def _from_lib(path, included):
    own, other = _own_folder(path), _own_folder(included)
    if not path.startswith("lib/"):
        return None
    if own == "lib/base/":
        return "lib/base knows nobody"
    if own == "lib/model/":
        return None if included in PURE_BASE else "lib/model takes only the pure headers of lib/base"
    if own == "lib/copies/":
        return None
    if other == "lib/copies/" or (other == "lib/node/" and own != other):
        return "adapters <- node <- copies: no arrow points back"
    if own != "lib/node/" and other.split("/")[1] in ADAPTERS:
        return "adapters know nothing of each other"
    return None


def _own_folder(path):
    """The first two folders: lib/db/, ocf-agent/vip/; one for programs with one folder only."""
    folders = path.split("/")[:-1]
    return "/".join(folders[:2]) + "/"


def _is_runtime(path, included):
    return path.startswith("ocf-agent/") and included.startswith("ocf-agent/runtime/")


def _validates_a_host(path, included):
    """mmm_config runs the agents' own validation on a new host."""
    return path == "mmm-compat/mmm_config/agent_preflight.cpp" and included in AGENT_EYES


def _serves_the_agent(path, included):
    """mmm_mond and the transfer judge, start and stop the server as the mysql agent does."""
    return path.startswith(("ocf-agent/mond/", "ocf-agent/transfer/")) and included.startswith("ocf-agent/mysql/")


def _system(path, header):
    for prefix, allowed in LIBRARIES.items():
        if re.match(prefix, header) and not re.fullmatch(allowed, path):
            return f"only {allowed} may see this library"
    if path.startswith("lib/model/") and (header.endswith(".h") or header in IMPURE_STANDARD):
        return "lib/model is pure: no system, no file, no clock"
    return None
