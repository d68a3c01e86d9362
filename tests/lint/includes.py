# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Which folder may include which (ARCHITECTURE.md).

This keeps the decisions free of I/O, the core free of the tools, and each C library in one place.
"""
import re

ADAPTERS = {f"lib/{name}/" for name in ("config", "db", "cluster", "net", "http")}
CORE = {"lib/base/", "lib/model/", *ADAPTERS, "lib/node/"}
TOOLS = {f"lib/tools/{name}/" for name in ("model", "adapters", "compare", "copies", "observe", "replace", "setup")}
AGENT = {*CORE, "lib/command/", "ocf-agent/runtime/"}
COMMAND = {*CORE, *TOOLS, "lib/command/"}
# Each folder, and the other folders that it may include.
FOLDERS = {
    "lib/base/": set(),
    "lib/command/": {"lib/base/"},
    "lib/model/": {"lib/base/"},
    **{adapter: {"lib/base/", "lib/model/"} for adapter in ADAPTERS},
    "lib/node/": CORE,
    "lib/tools/model/": {"lib/base/", "lib/model/"},
    "lib/tools/adapters/": {"lib/base/", "lib/model/", *ADAPTERS, "lib/tools/model/"},
    **{f"lib/tools/{name}/": {*CORE, "lib/tools/model/", "lib/tools/adapters/"} for name in ("compare", "copies", "observe", "setup")},
    "lib/tools/replace/": {*CORE, *TOOLS},
    **{f"ocf-agent/{name}/": AGENT for name in ("runtime", "mysql", "vip", "health", "broker")},
    "ocf-agent/mond/": {*AGENT, "ocf-agent/mysql/", "ocf-agent/vip/"},
    "ocf-agent/transfer/": {*AGENT, *TOOLS},
    **{f"mmm-compat/mmm_{name}/": COMMAND for name in ("control", "config", "clone", "backup", "restore", "site")},
    "snmp/": {*CORE, "lib/command/", "lib/tools/model/", "lib/tools/adapters/", "lib/tools/observe/"},
    "stonith/": CORE,
}
PURE = ("lib/model/", "lib/tools/model/")
# What of lib/base neither waits, reads, writes nor logs.
PURE_BASE = {"lib/base/" + name for name in (
    "byte_cursor.h", "cat.h", "encoded_field.h", "field_table.h", "format.h",
    "ip_address.h", "json.h", "percent_text.h", "result.h", "text.h",
    "text_fields.h", "foreign_text.h", "xml_text.h")}
PURE_SYSTEM = {"iconv.h", "regex.h", "zlib.h"}  # they only compute
IMPURE_STANDARD = {"iostream", "fstream", "filesystem", "thread", "mutex", "future", "random", "cstdio", "ctime"}
# What a room of these folders knows of the others. No arrow may point back.
ROOMS = {
    "lib/model/": {
        "gtid": set(),
        "stored": set(),
        "server": {"gtid", "stored"},
        "history": set(),
        "host": {"server", "stored"},
        "log": {"gtid", "server"},
        "binlog": {"gtid", "log"},
        "term": {"gtid", "history", "server"},
        "notes": {"gtid", "host", "server", "stored", "term"},
        "recovery": {"server", "term"},
        "writer": {"server", "term"},
        "following": {"gtid", "log", "notes", "server", "term", "writer"},
        "promotion": {"following", "host", "notes", "stored", "term", "writer"},
        "cluster": {"host", "server", "stored", "term"},
        "configuration": {"cluster", "server"},
    },
    "lib/tools/model/": {
        "copies": set(),
        "configuration": set(),
        "mmm_files": set(),
        "report": {"mmm_files"},
        "stranded": set(),
        "compare": {"stranded"},
        "control": {"copies"},
        "forecast": {"control"},
        "findings": {"control", "copies", "forecast"},
        "monitoring": {"control", "findings", "forecast"},
    },
    # The actions themselves stand before the rooms, and know all of them.
    "ocf-agent/mysql/": {
        "jobs": set(),
        "server": set(),
        "memory": {"jobs", "server"},
        "host": {"jobs", "memory", "server"},
        "recovery": {"host", "jobs", "memory", "server"},
        "steps": {"host", "jobs", "memory", "server"},
        "checks": {"host", "jobs", "memory", "server", "steps"},
        "following": {"host", "jobs", "memory", "server", "steps"},
        "writer": {"following", "host", "memory", "server", "steps"},
        "promotion": {"following", "host", "memory", "server", "steps", "writer"},
    },
}
# C library by the prefix of its headers: the files that may see it.
LIBRARIES = {
    r"qb/": r"ocf-agent/mond/event_loop\.cpp",
    r"mysql": r"lib/db/(.*\.cpp|client_library\.h)",
    r"errmsg\.h|mysqld_error\.h": r"lib/db/.*\.cpp",
    r"libxml/": r"lib/(cluster/.*|tools/adapters/(cib_change|temporary_resources))\.cpp",
    r"crm/": r"lib/cluster/pacemaker_daemons\.cpp",
    r"corosync/": r"lib/cluster/(membership|process_group|quorum)\.cpp",
    r"netlink/": r"lib/net/(.*\.cpp|netlink_parts\.h)",
    r"net-snmp/": r"snmp/.*\.cpp",
    r"openssl/": r"lib/tools/adapters/tls/(.*\.cpp|subject\.h)",
    r"microhttpd\.h": r"lib/http/.*\.cpp",
    r"seccomp\.h": r"snmp/listener/seal\.cpp",
    r"crypt\.h": r"lib/tools/setup/machine_look\.cpp",
    r"CLI/": r"lib/command/parser\.cpp",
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
        if path.startswith(PURE) and re.search(r"\b(now|time|getenv)\(", text):
            findings.append(f"{path}: a decision asks the clock or the environment; hand the value in")
    return findings


def _quoted(path, included, tree):
    if included not in tree.paths:
        return "not a path from the root of the repository"
    if included.split("/")[0] == "tests":
        return "a program must not need its tests"
    own, other = _folder_of(path), _folder_of(included)
    if own is None:
        return "its folder is not in FOLDERS of tests/lint/includes.py"
    if own == other:
        return _between_rooms(own, path, included)
    if own in PURE and other not in PURE and included not in PURE_BASE:
        return "the model takes only the pure headers of lib/base"
    return None if other in FOLDERS[own] or _validates_a_host(path, included) else f"{own} may not include {other}"


def _between_rooms(folder, path, included):
    known = ROOMS.get(folder, {})
    own, other = (each.removeprefix(folder).split("/")[0] for each in (path, included))
    if own == other or own not in known:
        return None
    return None if other in known[own] else f"{own} does not know {other}"


def _folder_of(path):
    return next((folder for folder in FOLDERS if path.startswith(folder)), None)


def _validates_a_host(path, included):
    """mmm_config runs the agents' own validation on a new host."""
    return path == "mmm-compat/mmm_config/agent_preflight.cpp" and included in AGENT_EYES


def _system(path, header):
    for prefix, allowed in LIBRARIES.items():
        if re.match(prefix, header) and not re.fullmatch(allowed, path):
            return f"only {allowed} may see this library"
    if path.startswith(PURE) and header not in PURE_SYSTEM and (header.endswith(".h") or header in IMPURE_STANDARD):
        return "the model is pure: no system, no file, no clock"
    return None
