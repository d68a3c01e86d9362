# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Carries a history of the simulation out on a cluster of the lab, under writes."""
import concurrent.futures
import contextlib
import dataclasses
import re
import tempfile
import time

from cluster_log import outline
from faults import lab_modules  # noqa: F401  pylint: disable=unused-import
from mmmlab import observe
from mmmlab.lab import Lab
from support.lab_cluster import LabCluster, LabError, Writes

OFF_SECONDS = 10  # in the simulation 5 to 15
FAULT_POINT = "/run/mmm-ha/mysql-mysql.fault"
WELL_SECONDS = 3  # as in the simulation, and so is the next
LONGEST_RECOVERY = 180
LOST = re.compile(r"acknowledged \d+, lost (\d+),")
WRITE = "INSERT INTO app.by_hand (v) VALUES (1)"


@dataclasses.dataclass
class Fault:
    """A line of a history; times in seconds."""
    at: float
    target: str
    kind: str
    rest: list

    @classmethod
    def parse(cls, line):
        at, target, kind, *rest = line.split()
        return cls(int(at) / 1000, target, kind, rest)

    @property
    def lasts(self):
        if self.kind == "cut_power":
            return OFF_SECONDS
        return int(self.rest[0]) / 1000 if self.rest and self.rest[0].isdigit() else 0

    def __str__(self):
        return " ".join([f"{1000 * self.at:.0f}", self.target, self.kind, *self.rest])


@dataclasses.dataclass
class Seen:
    """What became of a history: its faults when they really happened, its outline, and what it was made from."""
    faults: list
    lines: list
    logs: str


class RealCluster(LabCluster):
    """The lab that LAB names, while it is up."""

    def __init__(self, durability, syncs_relay_log):
        self._arguments = ["--durability", durability, "--my-cnf", f"sync_relay_log={syncs_relay_log}"]
        self._lost = set()

    def __enter__(self):
        self.lab("up", *self._arguments)
        self.wait_until_whole()
        return self

    def __exit__(self, *_):
        self.lab("down")

    def play(self, faults):
        writer, other = self.masters()
        self.wait_for("the ring", lambda: look().replicates(writer) == other)  # the simulated one is closed as well by then
        self.sql(writer, "CREATE TABLE app.by_hand (id INT AUTO_INCREMENT PRIMARY KEY, v INT)")
        with tempfile.TemporaryDirectory(prefix="mmm-real-") as folder:
            writes = Writes(folder, rate=50)
            try:
                self.wait_for("a first acknowledged write", writes.acknowledged)
                began = time.time()
                happened = self._let_happen(faults, writer)
                self._wait_until_well(writes)
            finally:
                writes.stop()
            logs = [self.lab("logs", node) for node in self.nodes]
            lines = outline(logs, began) + self._end(writes.log)
        return Seen(happened, with_first_writer_m1(lines, other), "".join(logs))

    # Faults

    def _let_happen(self, faults, first_writer):
        """Each at its time, though the one before may still be at work. Gives them with the times at which they happened."""
        begun = time.monotonic()
        with concurrent.futures.ThreadPoolExecutor(len(faults)) as pool:
            done = []
            for fault in faults:
                time.sleep(max(0, fault.at - faults[0].at - (time.monotonic() - begun)))
                done.append(pool.submit(self._break, fault, self._host(fault.target, first_writer)))
            times = [each.result() for each in done]
        return [dataclasses.replace(fault, at=faults[0].at + when - times[0]) for fault, when in zip(faults, times)]

    def _host(self, target, first_writer):
        if target == "slave":
            return "slave1"
        promoted = look().view.promoted() or [first_writer]
        other = "M2" if promoted[0] == "M1" else "M1"
        return promoted[0] if target == "writer" else other

    def _break(self, fault, host):
        """Until it is over. Gives the time at which it happened: in the middle of the command, as good as anybody knows."""
        begin, end = getattr(self, f"_{fault.kind}")(host, *fault.rest)
        began = time.monotonic()
        begin()
        happened = (began + time.monotonic()) / 2
        if end:
            time.sleep(fault.lasts)
            end()
        return happened

    def _kill_server(self, host):
        return lambda: self.lab("mysqld", host, "kill"), None

    def _cut_power(self, host):
        return lambda: self.lab("power", host, "off"), lambda: self.lab("power", host, "on")

    def _lose_host(self, host):
        self._lost.add(host)
        return lambda: self.lab("power", host, "off"), None

    def _cut_network(self, host, _):
        return lambda: self.lab("net", host, "cut"), lambda: self.lab("net", host, "heal")

    def _stand_by(self, host, _):
        return (lambda: self.run_on(host, "pcs", "node", "standby", host),
                lambda: self.run_on(host, "pcs", "node", "unstandby", host))

    def _move_writer(self, host):
        other = "M2" if host == "M1" else "M1"

        def ask():
            with contextlib.suppress(LabError):  # it may fail, by what else happens
                self.run_on("slave1", "mmm_control", "move_role", "writer", other)
        return (lambda: None), ask

    def _kill_program(self, host, step):
        return lambda: self.run_on(host, "sh", "-c", f"echo {step} > {FAULT_POINT}"), None

    def _stop_receiver(self, host, _):
        def start_again():
            with contextlib.suppress(LabError):  # it may have become the writer
                self.sql(host, "START SLAVE")
        return lambda: self.sql(host, "STOP SLAVE IO_THREAD"), start_again

    def _write_by_hand(self, host):
        return lambda: self.sql(host, WRITE), None

    def _open_by_hand(self, host):
        return lambda: self.sql(host, f"SET GLOBAL read_only = OFF; {WRITE}"), None

    def _signal(self, host, signal, *programs):
        self.run_on(host, "sh", "-c", f"kill -{signal} $(pidof {' '.join(programs)})")

    def _kill_cluster(self, host, _):
        """The lab's fencing device works at once."""
        return lambda: self._signal(host, "KILL", "pacemakerd", "pacemaker-controld", "pacemaker-execd", "corosync"), None

    def _freeze_executor(self, host, _):
        return lambda: self._signal(host, "STOP", "pacemaker-execd"), lambda: self._signal(host, "CONT", "pacemaker-execd")

    def _kill_mond(self, host):
        return lambda: self._signal(host, "KILL", "mmm_mond"), None

    # The end

    def _wait_until_well(self, writes):
        """For some seconds on end; or until it will not be any more."""
        deadline = time.monotonic() + LONGEST_RECOVERY
        well_since = None
        while time.monotonic() < deadline:
            world = look()
            is_well = (writes.acknowledged() or [0])[-1] > time.time() - WELL_SECONDS and self._is_well(world)
            well_since = (well_since or time.monotonic()) if is_well else None
            if well_since and time.monotonic() - well_since >= WELL_SECONDS:
                return
            time.sleep(0.5)

    def _is_well(self, world):
        writer = world.only_writable
        return bool(writer) and all(
            world.servers[node].status == "up" and (is_set_apart(world, node) or (
                world.view.host_state(node) == "ONLINE" and (node == writer or world.replicates(node) == writer)))
            for node in self.nodes if node not in self._lost)

    def _end(self, log):
        world = look()
        with_address = world.homes(world.topology.writer_ip)
        lines = []
        for node in self.nodes:
            if world.servers[node].status == "off":
                lines.append(f"in the end {node} is off")
                continue
            source = world.replicates(node)
            role = ", the writer" if node in with_address else f", follows {source}" if source else ""
            lines.append(f"in the end {node} is {world.view.host_state(node)}{role}")
        if with_address:
            lines.append(f"in the end {self._count_lost(log)} acknowledged writes are lost")
        return lines

    def _count_lost(self, log):
        try:
            told = self.lab("verify", "--log", log, "--within", "20")
        except LabError as differs:  # a host that is set apart does
            told = str(differs)
        return int(LOST.search(told)[1])


def look():
    return observe.world(Lab.from_environment())


def is_set_apart(world, node):
    attributes = world.view.attributes.get(node, {})
    reason = attributes.get("mmm-reason-mysql", "")
    return attributes.get("mmm-state-mysql") == "AWAITING_RECOVERY" and bool(reason) and not reason.startswith("waits for ")


def with_first_writer_m1(lines, other):
    """As the simulation tells it, whoever was the writer."""
    if other != "M1":
        return lines
    renamed = [re.sub(r"\bM([12])\b", lambda found: "M2" if found[1] == "1" else "M1", line) for line in lines]
    hosts = [number for number, line in enumerate(renamed) if re.match(r"in the end \w+ is ", line)]
    return renamed[:hosts[0]] + sorted(renamed[hosts[0]:hosts[-1] + 1]) + renamed[hosts[-1] + 1:]
