# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds `mmm_control status` to what the client gets (I11)."""
import contextlib
import subprocess
import threading
import time

from faults.hook import Hook
from faults.scene import LabError
from support.waiting import patient

SILENCE = 15   # seconds without an acknowledged write
TELLING = 10   # seconds more for a hook: a finding is told at its second look
RECOVERY = 30  # seconds after all hosts serve again
STALE = 85     # seconds: max_backlog and trap_period, and the time to look and to move an address
# Only a comparison or new data ends these.
LASTING = {"data_unchecked", "data_differs"}
# A host may be off, frozen or without a cluster.
NO_ANSWER = (LabError, ValueError, KeyError, OSError, subprocess.TimeoutExpired)


class Truth(threading.Thread):
    """A lab may have warnings from its start. Only new ones count."""

    def __init__(self, scene):
        super().__init__(daemon=True)
        self._scene = scene
        self._ended = threading.Event()
        self._hook = Hook(scene)
        self._usual = {each["code"] for each in scene.status()["warnings"]}
        self._broken = {}

    def _new_findings(self, node=None):
        return [each for each in self._scene.status(node)["warnings"] if each["code"] not in self._usual]

    def _last_write(self):
        return self._scene.run.acknowledged()[-1]

    def _hold(self, trouble, still_lasts):
        for node in self._scene.nodes:
            with contextlib.suppress(*NO_ANSWER):
                # A client needs a moment to notice that a trouble has ended.
                if not self._new_findings(node) and not self._ended.wait(patient(3)) and still_lasts():
                    self._broken[trouble] = f"I11 {trouble}, and status on {node} had no finding"
        if not self._is_told() and not self._ended.wait(patient(TELLING)) and still_lasts() and not self._is_told():
            self._broken["hook"] = f"I11 {trouble}, and no hook was told"

    def _is_told(self):
        """Without a running cluster there is nobody to tell."""
        with contextlib.suppress(*NO_ANSWER):
            return self._hook.has_bad_news(self._usual) or not self._scene.status()["reachable"]
        return True

    def _has_stale_readers(self):
        scene = self._scene
        with contextlib.suppress(*NO_ANSWER):
            writer = scene.writer()
            for node in scene.nodes:
                if node != writer and scene.readers_of(node):
                    newest = scene.sql(node, "SELECT MAX(at) FROM app.writes")
                    is_old = f"MIN(at) < NOW() - INTERVAL {STALE} SECOND"
                    if scene.sql(writer, f"SELECT {is_old} FROM app.writes WHERE at > '{newest}'") == "1":
                        return True
        return False

    def run(self):
        readers_due = time.monotonic() + STALE
        while not self._ended.wait(5):
            last = self._last_write()
            if time.time() - last > patient(SILENCE):
                self._hold(f"no write for {SILENCE} s", lambda last=last: self._last_write() == last)
            elif time.monotonic() > readers_due:
                readers_due = time.monotonic() + 20
                if self._has_stale_readers():
                    self._hold(f"a reader's data was {STALE} s old", self._has_stale_readers)

    def stop(self):
        """What was broken while the scenario ran."""
        self._ended.set()
        if self.is_alive():
            self.join()
        return list(self._broken.values())

    def check_recovery(self):
        deadline = time.monotonic() + patient(RECOVERY)
        while left := [each for each in self._new_findings() if each["code"] not in LASTING]:
            if time.monotonic() > deadline:
                return [f"I11 all is well again, and status still has {each['code']}: {each['cause']}" for each in left]
            time.sleep(0.5)
        return []
