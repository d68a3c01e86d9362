# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Asks `mmm_control status` for I11 and I12. A status that crashes or hangs breaks both."""
import subprocess

from faults.scene import LabError, StatusCrashed

NO_ANSWER = (LabError, subprocess.TimeoutExpired)


class StatusAnswers:
    def __init__(self, scene, invariant):
        self._scene = scene
        self._invariant = invariant
        self._broken = {}

    def of(self, node):
        """None if there is no answer. Only a host that the scenario has hit may give none, and no host may crash."""
        try:
            return self._scene.status(node)
        except NO_ANSWER as error:
            if isinstance(error, StatusCrashed) or not self._scene.was_hit(node):
                self._broken.setdefault(node, f"{self._invariant} status on {node} gave no answer: {error}")
            return None

    def first(self):
        return next((status for status in map(self.of, self._scene.nodes) if status is not None), None)

    @property
    def broken(self):
        return list(self._broken.values())
