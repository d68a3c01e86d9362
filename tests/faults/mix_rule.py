# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""When a mix of faults leaves the cluster owing writes (I14), and what else it excuses (I13). Pure.

The rule errs on the side of owing nothing, so that a broken expectation is a fault of the product."""
from collections.abc import Iterable

from faults.mix_step import Reach, Step, Trait

FLAP_COUNT = 3  # the agent's default


def hosts_of(steps: Iterable[Step], traits: Trait) -> set[str]:
    return {host for step in steps if step.has(traits) for host in step.hosts}


class Situation:
    """Follows a cluster of two masters and a slave, with lossless commits and lease fencing."""

    def __init__(self, writer: str, other_master: str) -> None:
        self.in_place: list[Step] = []
        self.restarts = 0
        self.may_quarantine = False
        self._masters = {writer, other_master}
        self._drops = 0
        self._last_writers = {writer}       # one of these has the latest term
        self._writer_may_change = False
        self._recent: list[Step] = []       # disturbances since writes were last seen to be steady
        self._in_doubt: set[str] = set()    # cannot vouch for all that they have acknowledged
        self._without_lease: set[str] = set()

    @property
    def may_flap(self) -> bool:
        return self._drops > FLAP_COUNT

    @property
    def disturbances(self) -> set[Step]:
        """Returns those from which the cluster may still suffer."""
        return {step for step in (*self._recent, *self.in_place) if step.has(Trait.DISTURBS)}

    def begin(self, step: Step) -> None:
        if step.has(Trait.DISTURBS):
            self._excuse_side_effects(step)
            self._recent.append(step)
        self.in_place.append(step)
        self._in_doubt |= hosts_of([step], Trait.CRASHES)
        self._without_lease |= hosts_of([step], Trait.UNMANAGES)
        self._follow_writer()

    def end(self, step: Step) -> None:
        self.in_place.remove(step)
        self._follow_writer()

    def steady(self, writer: str, proven: set[str]) -> None:
        """The writer has been confirming writes since the last change. The hosts in `proven` are up to date."""
        self._last_writers = {writer}
        self._writer_may_change = False
        self._recent = []
        self._in_doubt -= proven - hosts_of(self.in_place, Trait.CRASHES)
        self._without_lease &= hosts_of(self.in_place, Trait.UNMANAGES | Trait.LEAVES)

    def excuse(self) -> str:
        """Returns why writes may wait for a repair, or nothing if they must resume now."""
        faults = [step for step in self.in_place if step.has(Trait.OCCUPIES)]
        suspects = hosts_of(faults, Trait.OCCUPIES)
        # Of a cut link the cluster has to give up only one end, but Corosync chooses which.
        is_one_link = len(suspects) == 2 and all(step.kind.reach is Reach.PAIR for step in faults)
        if len(suspects) > 1 and not is_one_link:
            return "no majority is healthy"
        if self._recent and hosts_of(self.in_place, Trait.UNMANAGES) & self._last_writers:
            return "maintenance forbids a failover"
        if hosts_of(faults, Trait.LEAVES) & self._without_lease:
            return "a host was lost while maintenance left it without a lease"
        if hosts_of(faults, Trait.STARVES) & self._last_writers:
            return "commits wait for a replica"
        if any(host in self._last_writers and self._in_doubt - {host} for host in suspects):
            return "only the missing writer may have all confirmed commits"
        return ""

    def _follow_writer(self) -> None:
        disturbed = hosts_of(self.disturbances, Trait.DISTURBS)
        # Without both replicas the writer loses its quorum.
        if self._recent and (disturbed & self._last_writers or len(disturbed) > 1):
            self._writer_may_change = True
        if self._writer_may_change:
            self._last_writers |= self._masters - hosts_of(self.in_place, Trait.SIDELINES)

    def _excuse_side_effects(self, step: Step) -> None:
        self.restarts += step.kind.restarts
        self._drops += FLAP_COUNT + 1 if step.has(Trait.ERRATIC) else 1
        if others := self.disturbances:
            # A second fault can cost the other two hosts their quorum, or a writer its last replica.
            self.restarts += 2
            self.may_quarantine |= any(each.has(Trait.STRANDS) for each in (step, *others))
