# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the faults of a mix have in common: where a command can run, and how a fault is undone."""
import concurrent.futures
import contextlib
import dataclasses
import subprocess
from collections.abc import Callable

from faults.mix_rule import Situation, hosts_of
from faults.mix_step import Step, Trait
from faults.scene import LabError, Scene

FAILURES = (LabError, subprocess.TimeoutExpired)
HAS_CLUSTER = '[ "$(timeout 5 crm_node --quorum)" = 1 ] && timeout 5 crmadmin --dc_lookup >/dev/null && echo yes; true'


class NotNow(Exception):
    """Other faults have left nothing to break, or no way to repair yet."""


@dataclasses.dataclass
class Remedy:
    """Both functions are called again after NotNow."""
    repair: Callable[[], object] = lambda: None
    finish: Callable[[], object] = lambda: None  # when all faults of the mix are repaired
    command: concurrent.futures.Future | None = None  # runs meanwhile, and gives its failure or nothing
    refusal: str | None = None  # a failure with these words has left nothing behind


class Hands:
    def __init__(self, scene: Scene, situation: Situation) -> None:
        self.scene = scene
        self.situation = situation
        self.saved_firewalls: set[str] = set()  # hosts
        self.has_applied = False
        self.cleanups = contextlib.ExitStack()

    def running(self, hosts: frozenset[str]) -> list[str]:
        """Returns those of the hosts that can run a program. NotNow if none can."""
        found = sorted(hosts - hosts_of(self.situation.in_place, Trait.HALTS))
        if not found:
            raise NotNow(f"{' '.join(sorted(hosts))} cannot run a program")
        return found

    def require_console(self, host: str) -> None:
        """An order on a host that is losing its cluster would be discarded, or come into force much later."""
        if host in hosts_of(self.situation.in_place, Trait.LEAVES) or not self.scene.shell(host, HAS_CLUSTER):
            raise NotNow(f"{host} is not in a working cluster")

    def console(self, step: Step) -> str:
        """Returns the host on which the operator logs in."""
        for host in dict.fromkeys((step.peer, *self.scene.nodes)):
            with contextlib.suppress(NotNow):
                self.require_console(host)
                return host
        raise NotNow("no host is in a working cluster")

    def attempt(self, host: str, command: str) -> str:
        """Runs an operator's command. Returns how it failed, or nothing."""
        try:
            self.scene.shell(host, command, within=120)
        except FAILURES as error:
            return " ".join(str(error).split())
        return ""

    def insist(self, host: str, command: str) -> None:
        """For a repair. The mix fails with the command's message if it never succeeds."""
        if failure := self.attempt(host, command):
            raise NotNow(failure)

    def start(self, host: str, command: str) -> concurrent.futures.Future:
        pool = concurrent.futures.ThreadPoolExecutor(1)
        future = pool.submit(self.attempt, host, command)
        pool.shutdown(wait=False)
        return future
