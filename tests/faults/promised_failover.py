# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds `mmm_control status` to its promise that a failover would work (I12)."""
import contextlib
import time

from faults.status_answers import StatusAnswers
from support.waiting import patient

FATAL = {"kill", "freeze", "stop", "off", "pause", "cut", "stall", "fail"}
MENDING = {"start", "thaw", "on", "resume", "heal", "mend"}
APART = 5      # seconds; faults that are closer count as one double fault
FAILOVER = 60  # seconds


class PromisedFailover:
    def __init__(self, scene):
        self._scene = scene
        self._last_fault = 0
        self._promised_at = None
        self._answers = StatusAnswers(scene, "I12")
        self._broken = []

    @property
    def broken(self):
        return self._broken + self._answers.broken

    @contextlib.contextmanager
    def around(self, node, word):
        """Around each command of the lab that breaks or mends a node. The node None stands for several at once."""
        if word in MENDING:
            yield
            self.settle()  # afterwards, since asking takes time, and would lengthen the fault
            return
        self.settle()
        is_promised = node and word in FATAL and time.time() > self._last_fault + APART and self._is_promised(node)
        yield
        self._promised_at = time.time() if is_promised else None
        self._last_fault = time.time()

    def _is_promised(self, node):
        status = self._answers.first()
        return status is not None and status["writer"] == node and status["failover"]["outcome"] == "survives"

    def settle(self):
        """A failover that is still on its way when something else happens has broken no promise."""
        since, self._promised_at = self._promised_at, None
        if since is None or time.time() < since + 1:
            return
        back = next((at for at in self._scene.run.acknowledged() if at > since + 0.5), None)
        if (back or time.time()) > since + patient(FAILOVER) + self._scene.backlog_seconds:
            self._broken.append(f"I12 status promised a failover, and there was none for {FAILOVER} s")
        elif not back and (status := self._answers.first()) is not None:
            self._broken += [f"I12 status promised a failover, and then: {each['cause']}"
                             for each in status["warnings"] if each["code"] == "promotion_refused"]
