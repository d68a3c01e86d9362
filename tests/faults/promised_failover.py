# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds `mmm_control status` to its promise that a failover would work (I12)."""
import contextlib
import itertools
import time

from faults.lasting_faults import ENDED_BY, ENDS_SERVER, RESUME_SECONDS
from faults.status_answers import StatusAnswers
from support.lab_cluster import LabError
from support.waiting import patient

FATAL = ENDS_SERVER - {"own"}
MENDING = {*ENDED_BY, "continue"}
APART = 5      # seconds; faults that are closer count as one double fault


class PromisedFailover:
    def __init__(self, scene):
        self._scene = scene
        self._last_fault = 0
        self._last_node = None
        self._promised_at = None
        self._answers = StatusAnswers(scene, "I12")
        self._broken = []
        self.forecasts = []  # what status has said of a failover before each single fault

    @property
    def broken(self):
        return self._broken + self._answers.broken

    @property
    def is_pending(self):
        """Whether the last fault came with a promise that has not been judged yet."""
        return self._promised_at is not None

    @contextlib.contextmanager
    def around(self, node, word):
        """Around each command of the lab that breaks or mends a node. The node None stands for several at once."""
        if word in MENDING:
            self._await_promised_writes(node)
            yield
            self.settle()  # afterwards, since asking takes time, and would lengthen the fault
            return
        if word in ("far-end", "harmless"):  # neither is a new fault
            yield
            return
        self.settle()
        is_single = node and word in FATAL and time.time() > self._last_fault + APART
        is_promised = is_single and self._is_promised(node, word)
        yield
        self._promised_at = time.time() if is_promised else None
        self._last_fault, self._last_node = time.time(), node

    def _await_promised_writes(self, node):
        """The failover was promised without this repair."""
        scene = self._scene
        if self.is_pending and node == self._last_node and not scene.repairs_at_once and not scene.run.is_stopped:
            with contextlib.suppress(LabError):  # settle() tells
                scene.writes_after(self._promised_at + 0.5, RESUME_SECONDS + scene.backlog_seconds)

    def _is_promised(self, node, word):
        status = self._answers.of(node)  # an earlier fault may have left another host without its cluster
        outcome = (status["failover"] or {}).get("outcome") if status is not None else None
        self.forecasts.append(f"{node} {word}: {outcome}")
        return outcome == "survives" and status["writer"] == node

    def settle(self):
        """A failover that is still on its way when something else happens has broken no promise."""
        since, self._promised_at = self._promised_at, None
        if since is None or time.time() < since + 1:
            return
        writes = [at for at in self._scene.run.acknowledged() if at > since + 0.5]
        until = [] if self._scene.run.is_stopped else [time.time()]
        outage = max((later - at for at, later in itertools.pairwise([since, *writes, *until])), default=0)
        if outage > patient(RESUME_SECONDS) + self._scene.backlog_seconds:
            self._broken.append(f"I12 status promised a failover, and there was no write for {outage:.0f} s")
        elif not writes and (status := self._answers.first()) is not None:
            self._broken += [f"I12 status promised a failover, and then: {each['cause']}"
                             for each in status["warnings"] if each["code"] == "promotion_refused"]
