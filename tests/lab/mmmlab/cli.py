# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The command line: parse, dispatch, one line on stderr and exit 1 or 2 when it cannot be done."""
import argparse
import dataclasses
import functools
import importlib
import os
import subprocess
import sys

from . import topology
from .base import LabError, UsageError
from .lab import Lab
from .node import Node
from .topology import CLIENT


DEFAULT_NODES = ["M1", "M2", "slave1"]


class LateModule:
    """Imported at its first use. A test types hundreds of commands, and most of them need few modules."""

    def __init__(self, name):
        self._name = name

    def __getattr__(self, attribute):
        return getattr(importlib.import_module(f".{self._name}", __package__), attribute)


(conditions, configure, database, disk, faults, mmm_files, mysqld, network, power, rebuild, servers, setup, status, systems, verify,
 workload) = map(LateModule, ("conditions", "configure", "database", "disk", "faults", "mmm_files", "mysqld", "network", "power", "rebuild",
                              "servers", "setup", "status", "systems", "verify", "workload"))
application = LateModule("application")
logs = LateModule("logs")


class Parser(argparse.ArgumentParser):
    """argparse, but a wrong command line is one line like every other refusal."""

    def error(self, message):
        raise UsageError(f"{message} ({self.prog} --help)")


def _names(text):
    return [name for name in text.replace(",", " ").split() if name]


def _seconds(text):
    value = float(text)
    if not 0 <= value < 1e7:
        raise ValueError(text)
    return value


def _positive(text):
    value = _seconds(text)
    if not value:
        raise ValueError(text)
    return value


def _factor(text: str) -> int:
    value = int(text)
    if value < 1:
        raise ValueError(text)
    return value


def _add_up(commands):
    up = commands.add_parser("up", help="start a cluster")
    up.add_argument("--nodes", type=_names)
    up.add_argument("--masters", type=_names)
    up.add_argument("--system", default=os.environ.get("MMM_LAB_SYSTEM") or topology.HOST)
    up.add_argument("--server")
    up.add_argument("--durability", choices=topology.DURABILITIES, default="")
    up.add_argument("--param", action="append", default=[], metavar="NAME=VALUE")
    up.add_argument("--my-cnf", action="append", default=[], metavar="NAME=VALUE")
    up.add_argument("--layout", type=_names, nargs="?", default=(), const=topology.LAYOUTS, metavar=",".join(topology.LAYOUTS))
    up.add_argument("--third-vote", choices=topology.THIRD_VOTES, default="")
    up.add_argument("--timing", choices=("quick", "product"), default="quick")
    up.add_argument("--fencing", choices=("power", "lease", "both"), default="power")
    up.add_argument("--monitoring", action="store_true")
    up.add_argument("--housekeeping", type=_factor, default=1, metavar="N")
    up.add_argument("--config", metavar="DIR")
    up.add_argument("--beside", metavar="LAB")
    up.add_argument("--no-configure", action="store_true")


def _add_workload(commands):
    write = commands.add_parser("write", help="numbered writes through the writer address")
    write.add_argument("--rate", type=_positive, default=100, metavar="N", help="per second")
    write.add_argument("--for", type=_seconds, default=None, dest="seconds", metavar="S")
    write.add_argument("--workers", type=int, default=4, metavar="N", choices=range(1, 65))
    write.add_argument("--timeout", type=_positive, default=250, metavar="MS",
                       help="how long one statement may take before its connection is given up")
    write.add_argument("--cancel-after", type=_positive, metavar="MS",
                       help="behave like an application: transactions, reads, KILL QUERY after MS, retries")
    write.add_argument("--to", metavar="ADDRESS", help="another one than the writer address, such as a load balancer's")
    write.add_argument("--log", required=True, metavar="FILE")
    verify = commands.add_parser("verify", help="acknowledged writes against every server")
    verify.add_argument("--log", required=True, metavar="FILE")
    verify.add_argument("--nodes", type=_names, metavar="A,B", help="only these")
    verify.add_argument("--within", type=_seconds, default=30, metavar="S", help="for the replicas to catch up (30)")


def parser():
    top = Parser(prog="lab", description="A Pacemaker cluster with replicating servers on one "
                                         "machine. README.md tells every command.")
    commands = top.add_subparsers(dest="command", required=True, parser_class=Parser)
    _add_up(commands)
    for name, help_text in (("exec", "run in a node"), ("client", "run in the client host")):
        runner = commands.add_parser(name, help=help_text)
        if name == "exec":
            runner.add_argument("node")
        runner.usage = f"lab {name}{' NODE' if name == 'exec' else ''} -- CMD..."
    sql = commands.add_parser("sql", help="query a node's server")
    sql.add_argument("node")
    sql.add_argument("sql")
    commands.add_parser("status", help="everything at a glance")
    server = commands.add_parser("mysqld", help="treat a node's server badly")
    server.add_argument("node")
    server.add_argument("action", choices=["kill", "stop", "freeze", "thaw", "start"])
    again = commands.add_parser("rebuild", help="give a node's server a new data directory")
    again.add_argument("node")
    current = commands.add_parser("power", help="the node's power")
    current.add_argument("node")
    current.add_argument("action", choices=["off", "on", "pause", "resume"])
    release = commands.add_parser("system", help="what the node runs, while it is off")
    release.add_argument("node")
    release.add_argument("system")
    upgrade = commands.add_parser("upgrade", help="the programs of another server, while the node's does not run")
    upgrade.add_argument("node")
    upgrade.add_argument("server")
    storage = commands.add_parser("disk", help="the disk of a node's data")
    storage.add_argument("node")
    storage.add_argument("action", choices=["own", "stall", "fail", "mend"])
    net = commands.add_parser("net", help="the node's network")
    net.add_argument("node")
    net.add_argument("action", choices=["cut", "heal", "cut-from", "loss", "delay"])
    net.add_argument("value", nargs="?")
    link = commands.add_parser("link", help="the cable to the lab beside this one")
    link.add_argument("action", choices=["cut", "heal"])
    fencing = commands.add_parser("fencing", help="how long the fencing device takes")
    fencing.add_argument("seconds", type=int)
    wait = commands.add_parser("wait", help="wait for a condition")
    wait.add_argument("condition")
    wait.add_argument("--within", type=_seconds, default=60)
    _add_workload(commands)
    logs = commands.add_parser("logs", help="the nodes' logs")
    logs.add_argument("node", nargs="?")
    commands.add_parser("down", help="stop and remove everything")
    return top


def _up(lab, options):
    files = None
    nodes, masters = options.nodes, options.masters
    if options.config:
        if nodes or masters:
            raise UsageError("--config names the nodes and masters itself")
        system = systems.system(options.system)
        system.ensure()
        setup.ensure_stage(lab, system)
        files = mmm_files.read(lab, options.config, system)
        nodes, masters = files.names, files.masters
    wanted = topology.build(nodes or DEFAULT_NODES, masters, options.server or servers.default(options.system),
                            options.durability, options.param, options.my_cnf, options.system).with_layout(options.layout)
    if files and options.third_vote:
        raise UsageError("MMM's files have no third vote")
    wanted = dataclasses.replace(wanted.with_third_vote(options.third_vote), timing=options.timing, fencing=options.fencing,
                                 housekeeping=options.housekeeping, monitoring=options.monitoring)
    if options.beside:
        if files or Lab(options.beside, lab.base).topology.beside:
            raise UsageError("--beside wants a lab with the usual addresses, and cannot have --config")
        wanted = wanted.next_to(options.beside)
    if files:
        wanted = files.applied_to(wanted)
    setup.up(lab, wanted, not options.no_configure, files)


def _node(lab, options):
    return Node(lab, lab.topology.find(options.node).name)


def _exec(lab, options):
    lab.topology  # says that the lab is not up, before anything else is found missing
    node = Node(lab, CLIENT.name) if options.command == "client" else _node(lab, options)
    node.exec(options.argv)


def _sql(lab, options):
    for line in database.sql(_node(lab, options), options.sql):
        print(line)


def _status(lab, _options):
    print("\n".join(status.status(lab)))


def _mysqld(lab, options):
    getattr(mysqld, options.action)(_node(lab, options))


def _rebuild(lab, options):
    rebuild.rebuild(_node(lab, options))


def _power(lab, options):
    words = {"off": "unplug", "on": "plug", "pause": "pause", "resume": "resume"}
    power.ask(lab, words[options.action], _node(lab, options).name)


def _system(lab, options):
    setup.change_system(lab, _node(lab, options), systems.system(options.system))


def _upgrade(lab, options):
    setup.change_server(_node(lab, options), options.server)


def _disk(lab, options):
    node = _node(lab, options)
    if options.action == "own":
        disk.own(node)
    else:
        power.ask(lab, options.action, node.name)


def _net(lab, options):
    faults.act(lab, _node(lab, options).name, options.action, options.value)


def _link(lab, options):
    network.set_link(lab, options.action == "heal")


def _fencing(lab, options):
    configure.slow_down_fencing(lab, options.seconds)


def _wait(lab, options):
    conditions.wait(lab, options.condition, options.within)


def _write(lab, options):
    worker = workload.Worker
    if options.cancel_after:
        worker = functools.partial(application.Application, cancel_after=options.cancel_after / 1000)
    print(workload.write(lab, options.log, options.rate, options.seconds, options.workers,
                         options.timeout / 1000, options.to, worker))


def _verify(lab, options):
    only = [lab.topology.find(name).name for name in options.nodes or []]
    lines, wrong = verify.verify(lab, options.log, only, options.within)
    print("\n".join(lines), flush=True)
    if wrong:
        raise LabError(wrong)


def _logs(lab, options):
    names = [_node(lab, options).name] if options.node else [host.name for host in lab.topology.machines]
    for name in names:
        sys.stdout.writelines(logs.texts(lab, name))


def _down(lab, _options):
    setup.down(lab)


COMMANDS = {"up": _up, "exec": _exec, "client": _exec, "sql": _sql, "status": _status,
            "mysqld": _mysqld, "rebuild": _rebuild, "power": _power, "system": _system, "upgrade": _upgrade,
            "disk": _disk, "net": _net, "link": _link, "fencing": _fencing,
            "wait": _wait, "write": _write, "verify": _verify, "logs": _logs, "down": _down}


def parse(argv):
    """Split off what follows the first -- ourselves: argparse would drop more than one of them."""
    if argv[:1] not in (["exec"], ["client"]) or {"-h", "--help"} & set(argv[1:2]):
        return parser().parse_args(argv)
    ours, command = argv, []
    if "--" in argv:
        ours, command = argv[:argv.index("--")], argv[argv.index("--") + 1:]
    options = parser().parse_args(ours)
    if not command:
        raise UsageError(f"{argv[0]}: no command given after --")
    options.argv = command
    return options


def _open_standard_files():
    """With stdin closed the next file opened would become fd 0 of every child."""
    for fd in (0, 1, 2):
        try:
            os.fstat(fd)
        except OSError:
            os.set_inheritable(os.open(os.devnull, os.O_RDWR), True)


def main(argv):
    _open_standard_files()
    try:
        options = parse(argv)
        COMMANDS[options.command](Lab.from_environment(), options)
        return 0
    except UsageError as error:
        print(f"lab: {error}", file=sys.stderr)
        return 2
    except LabError as error:
        print(f"lab: {error}", file=sys.stderr)
        return 1
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
        return 1
    except (OSError, subprocess.SubprocessError) as error:
        print(f"lab: {argv[0]}: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print("lab: interrupted", file=sys.stderr)
        return 1
