# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds `mmm_control status` to what the client gets (I11)."""
import contextlib
import threading
import time
import traceback

from faults import ordinary_site
from faults.hook import Hook
from faults.status_answers import NO_ANSWER, StatusAnswers
from support.waiting import patient

SILENCE = 15   # seconds without an acknowledged write
TELLING = 10   # seconds more for a hook: a finding is told at its second look
RECOVERY = 30  # seconds after all hosts serve again
STALE = 85     # seconds: max_backlog and trap_period, and the time to look and to move an address
# Only a comparison or new data ends the first two, and only a person the third.
LASTING = {"data_unchecked", "data_differs", "old_data_kept"}
# These stop one application's table, while other clients can write.
OF_ONE_TABLE = {"writes_blocked", "writes_failing"}


class Truth(threading.Thread):
    """A lab may have warnings from its start. Only new ones count."""

    def __init__(self, scene):
        super().__init__(daemon=True)
        self._scene = scene
        self._ended = threading.Event()
        self._hook = Hook(scene)
        self._usual = {each["code"] for each in scene.status()["warnings"]}
        self._broken = {}
        self._answers = StatusAnswers(scene, "I11")

    def _new_findings(self, status):
        return [each for each in status["warnings"] if each["code"] not in self._usual]

    def _last_write(self):
        """A scenario may have stopped its client, or just started another. Then nobody waits for a write."""
        client = self._scene.run
        return time.time() if client.is_stopped else max(client.acknowledged(), default=time.time())

    def _fault_of(self, status, is_outage):
        """A node without Pacemaker can only say that it knows nothing."""
        codes = {each["code"] for each in self._new_findings(status)}
        if not codes:
            return "had no finding"
        if is_outage and status["reachable"] and status["level"] != "critical" and not codes & OF_ONE_TABLE:
            return f"was only {status['level']}, with {', '.join(sorted(codes))}"
        return None

    def _hold(self, trouble, still_lasts, is_outage=False):
        for node in self._scene.nodes:
            status = self._answers.of(node)
            fault = status is not None and self._fault_of(status, is_outage)
            # A client needs a moment to notice that a trouble has ended.
            if fault and not self._ended.wait(patient(3)) and still_lasts():
                self._broken[trouble] = f"I11 {trouble}, and status on {node} {fault}"
        if not self._is_told() and not self._ended.wait(patient(TELLING)) and still_lasts() and not self._is_told():
            self._broken["hook"] = f"I11 {trouble}, and no hook was told"

    def _is_told(self):
        """Without a running cluster there is nobody to tell."""
        if self._hook.has_bad_news({*self._usual, ordinary_site.WARNING_CODE}):
            return True
        status = self._answers.first()
        return status is None or not status["reachable"]

    def _has_stale_readers(self):
        scene = self._scene
        with contextlib.suppress(*NO_ANSWER):  # there is no writer, or a server is down
            writer = scene.writer()
            for node in scene.nodes:
                if node != writer and scene.readers_of(node):
                    newest = scene.sql(node, "SELECT MAX(at) FROM app.writes")
                    is_old = f"MIN(at) < NOW() - INTERVAL {STALE} SECOND"
                    if scene.sql(writer, f"SELECT {is_old} FROM app.writes WHERE at > '{newest}'") == "1":
                        return True
        return False

    def run(self):
        try:
            self._watch()
        except Exception:  # it belongs to the run's result, and so to the ledger
            self._broken["check"] = f"I11 could not be checked: {traceback.format_exc()}"

    def _watch(self):
        readers_due = time.monotonic() + STALE
        while not self._ended.wait(5):
            last = self._last_write()
            if time.time() - last > patient(SILENCE):
                self._hold(f"no write for {SILENCE} s", lambda last=last: self._last_write() == last, is_outage=True)
            elif time.monotonic() > readers_due:
                readers_due = time.monotonic() + 20
                if self._has_stale_readers():
                    self._hold(f"a reader's data was {STALE} s old", self._has_stale_readers)

    def stop(self):
        """What was broken while the scenario ran."""
        self._ended.set()
        if self.is_alive():
            self.join()
        return [*self._broken.values(), *self._answers.broken]

    def check_recovery(self):
        deadline = time.monotonic() + patient(RECOVERY)
        while left := [each for each in self._new_findings(self._scene.status()) if each["code"] not in LASTING]:
            if time.monotonic() > deadline:
                return [f"I11 all is well again, and status still has {each['code']}: {each['cause']}" for each in left]
            time.sleep(0.5)
        return []
