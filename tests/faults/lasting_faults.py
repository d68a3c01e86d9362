# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Keeps track of the faults that are in place, and checks that a healthy majority serves while one lasts (I14)."""
import collections
import contextlib
import time

from support.lab_cluster import LabError

# Each repair, and the faults that it ends. "ring", "firewall" and "replication" are packet rules inside a node.
ENDED_BY = {
    "heal": {"cut", "cut-from", "island", "loss", "delay"},
    "accept": {"ring", "firewall"},
    "heal-replication": {"replication"},
    "on": {"off"},
    "resume": {"pause"},
    "thaw": {"freeze"},
    "start": {"stop"},
    "mend": {"stall"},
}
ENDED_BY_POWER_OFF = {"ring", "firewall", "replication", "pause", "freeze", "stall", "fail"}
LASTING = ENDED_BY_POWER_OFF.union(*ENDED_BY.values())
# Each of these may end the server of its host once.
ENDS_SERVER = {"kill", "signal", "stop", "freeze", "off", "pause", "stall", "fail", "own",
               "cut", "cut-from", "far-end", "island", "ring"}
# The host goes on running, and can disturb the others after it was fenced.
PARTITIONS = {"cut", "cut-from", "island", "ring"}
PARTITION_SECONDS = 20  # enough for the failover, the stop of the fenced server and a few of Corosync's rounds
RESUME_SECONDS = 30


class FaultsInPlace:
    """Pure bookkeeping of what a scenario has broken and repaired."""

    def __init__(self):
        self.since = {}  # (node, fault) -> time
        self.server_ends = collections.Counter()

    def apply(self, node, word, now):
        ended = {**ENDED_BY, "off": ENDED_BY_POWER_OFF, "kill": {"freeze"}}.get(word, ())
        self.since = {key: at for key, at in self.since.items() if key[0] != node or key[1] not in ended}
        if word in LASTING:
            self.since.setdefault((node, word), now)
        if word in ENDS_SERVER:
            self.server_ends[node] += 1

    def ended_by(self, node, word):
        """Returns the faults that this repair would end, with their start times."""
        return {fault: at for (host, fault), at in self.since.items()
                if host == node and fault in ENDED_BY.get(word, ())}

    def leave_a_majority(self, votes):
        return 2 * len({node for node, _ in self.since}) < votes


class LastingFaults:
    """Delays each repair until the cluster has shown that it does not need it."""

    def __init__(self, scene, votes, expects_writes):
        self.in_place = FaultsInPlace()
        self.broken = []
        self._scene = scene
        self._votes = votes
        self._expects_writes = expects_writes

    @contextlib.contextmanager
    def around(self, node, word):
        faults = self.in_place.ended_by(node, word)
        if faults and self._is_due():
            self._check(node, faults)
        yield
        self.in_place.apply(node, word, time.time())

    def _is_due(self):
        return (self._expects_writes and not self._scene.repairs_at_once and not self._scene.run.is_stopped
                and self.in_place.leave_a_majority(self._votes))

    def _check(self, node, faults):
        scene = self._scene
        held_until = max((at + PARTITION_SECONDS for fault, at in faults.items() if fault in PARTITIONS), default=0)
        began = max(time.time(), held_until)
        try:
            scene.writes_after(began, began - time.time() + RESUME_SECONDS + scene.backlog_seconds)
        except LabError:
            self.broken.append(f"I14 a majority is healthy, and writes do not resume while {node} has the fault "
                               f"{', '.join(sorted(faults))}")

    def repair_all(self):
        """For a scenario that has broken off. A reboot ends the faults inside a host."""
        scene = self._scene
        faults = list(self.in_place.since)
        with scene.at_once():
            for node, fault in faults:
                if fault == "island":
                    scene.on_switch("delete table bridge island")
                elif fault in ENDED_BY["heal"]:
                    scene.net(node, "heal")
                elif fault == "off":
                    scene.power(node, "on")
                else:
                    scene.reboot(node)
            for node in (node for node, fault in faults if fault == "stop"):
                scene.lab("mysqld", node, "start")
