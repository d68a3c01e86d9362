# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs scenarios in a lab, and judges each run."""
import collections
import contextlib
import dataclasses
import os
import shutil
import tempfile
import time
import traceback

import pytest

from support import machine, shared_lab
from support.lab_cluster import REPOSITORY, WRITER_IP, LabError
from support.waiting import patient

from faults import evidence, invariants, ordinary_site, watched
from faults.lasting_faults import LastingFaults
from faults.promised_failover import PromisedFailover
from faults.scene import Scene
from faults.truth import Truth

KEPT = os.path.join(REPOSITORY, "build", "faults")
CONVERGE_SECONDS = 120

TIDY_SECONDS = 40  # the agent looks at the settings of its server every 30 s


@dataclasses.dataclass
class Run:
    """What one run of a scenario came to."""
    name: str
    server: str
    seed: int
    began: str = ""            # UTC, ISO 8601
    seconds: float = 0.0
    cpu_seconds: float = 0.0
    phases: dict = dataclasses.field(default_factory=dict)  # name -> seconds
    broken: list = dataclasses.field(default_factory=list)
    was_verified: bool = False  # the client's writes were counted
    excuse: str = ""           # the scenario's known fault, if that explains all that is broken
    notes: list = dataclasses.field(default_factory=list)
    works: list = dataclasses.field(default_factory=list)  # see Scene.work
    acknowledged: int = 0
    lost: int = 0
    duplicated: int = 0
    interruption: int = 0      # milliseconds, the longest
    moves: int = 0
    restarts: int = 0          # of servers, that no fault explains
    failed_promotions: int = 0  # their logs are worth a look, also where the scenario provokes them
    two_writers: int = 0       # samples
    samples: int = 0
    late: int = 0              # spans with samples more than 20 ms apart
    longest_gap: float = 0.0   # milliseconds

    @contextlib.contextmanager
    def phase(self, name):
        began = time.monotonic()
        yield
        self.phases[name] = time.monotonic() - began

    @property
    def told(self):
        return (f"{self.acknowledged} acknowledged, {self.lost} lost, {self.duplicated} twice, {self.interruption} ms "
                f"without writes, moved {self.moves} times, {self.restarts} restarts, {self.two_writers} of {self.samples} samples with two writers; "
                + ", ".join(f"{name} {seconds:.0f} s" for name, seconds in self.phases.items())
                + f", processor {self.cpu_seconds:.0f} s")


class Lane:
    """Runs scenarios in the lab that LAB names, one after the other."""

    def __init__(self, rate, cancel_ms=0):
        self.name = os.environ["LAB"]
        self._rate = rate
        self._cancel_ms = cancel_ms

    def run(self, scenario, server, seed):
        run = Run(scenario.name, server, seed, time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()))
        folder = tempfile.mkdtemp(prefix="mmm-faults-")
        began, cpu_before = time.monotonic(), machine.lane_cpu_seconds()
        try:
            with run.phase("lab"):
                shared_lab.ensure(("--server", server, *scenario.lab_arguments))
            self._play(scenario, Scene(self.name, server, folder, seed, scenario.nodes), run)
        except (Exception, pytest.fail.Exception) as error:  # the second is the time-out of the test
            run.broken.append(f"{type(error).__name__}: {error}")
            with open(os.path.join(folder, "traceback"), "w", encoding="utf-8") as file:
                traceback.print_exc(file=file)
        run.seconds, run.cpu_seconds = time.monotonic() - began, machine.lane_cpu_seconds() - cpu_before
        run.excuse = scenario.known_fault if invariants.is_excused(run.broken, scenario, run.was_verified) else ""
        if run.broken or run.failed_promotions:
            self._keep(run, folder)
        if scenario.spoils or not invariants.leave_the_cluster_whole(run.broken):
            shared_lab.spoil()
        shutil.rmtree(folder)
        return run

    def _play(self, scenario, scene, run):
        scene.wait_until_whole()
        scene.forget_flaps()
        scene.expects_quarantine = scenario.quarantines
        if scenario.has_site:
            ordinary_site.create_once(scene)
        truth, promise = Truth(scene), PromisedFailover(scene)
        lasting = LastingFaults(scene, scenario.votes, expects_writes=not scenario.stops_writes)
        scene.judges = [lasting, promise]
        before = evidence.state_of(scene)
        try:
            with ordinary_site.in_use(scene) if scenario.has_site else contextlib.nullcontext():
                scene.begin(self._rate, self._cancel_ms or scenario.cancel_ms, scenario.at_full_load)
                truth.start()
                with run.phase("fault"):
                    scenario.act(scene)
                with run.phase("recovery"):
                    self._converge(scene)
        except LabError:
            if scenario.known_fault:
                count_writes_after_repair(scene, lasting, run)
            raise
        finally:
            scenario = dataclasses.replace(scenario, **scene.declared)
            run.broken += truth.stop()
            promise.settle()
            scene.stop()
            run.broken += promise.broken + lasting.broken + scene.broken
            run.notes, run.works = scene.notes, scene.works
            if promise.forecasts:
                run.notes.append(f"forecasts: {'; '.join(promise.forecasts)}")
            judge_watch(scene, scenario, run, lasting.in_place.server_ends)
        with run.phase("checks"):
            judge(scene, scenario, run, before)
            if not scenario.spoils:
                run.broken += truth.check_recovery()
                scene.sql(scene.writer(), "DELETE FROM app.writes")  # or each later run would read these rows

    @staticmethod
    def _converge(scene):
        for node in scene.nodes:
            if node not in scene.kept_apart:
                scene.wait_back(node, CONVERGE_SECONDS)
        cloned = list(scene.kept_apart)
        scene.rebuild_kept_apart()
        for node in cloned:
            scene.wait(f"state={node}:ONLINE", CONVERGE_SECONDS)
        # True of a busy machine, and it would stand for a day. The agent may not have reported it yet.
        if any(scene.shell(node, "corosync-cmapctl -m stats stats.schedmiss || true") for node in scene.nodes):
            scene.note("a host has stood still")
            for node in scene.nodes:
                scene.shell(node, "corosync-cmapctl -m stats -C schedmiss")
            scene.finds_no_more("host_stalls", 60)
        scene.wait("settled", CONVERGE_SECONDS)
        scene.writes_go_on()

    def _keep(self, run, folder):
        """What is needed to find out why."""
        run.notes.append(f"see build/faults/{run.name}.{run.server}.{run.seed}")
        kept = os.path.join(KEPT, f"{run.name}.{run.server}.{run.seed}")
        shutil.rmtree(kept, ignore_errors=True)
        shutil.copytree(folder, kept)
        shared_lab.save_logs(os.path.join(kept, "nodes.log"))


def count_writes_after_repair(scene, lasting, run):
    """A known fault has broken the scenario off. That must not hide a lost write."""
    lasting.repair_all()
    for node in scene.nodes:
        scene.wait(f"mysqld={node}:up", CONVERGE_SECONDS)
    with contextlib.suppress(LabError):  # without a writer, a write is lost if no server has it
        scene.writes_go_on()
    scene.run.stop()
    verdict = evidence.verify_all_clients(scene, scene.nodes)
    run.acknowledged, run.lost, run.duplicated = verdict.acknowledged, verdict.lost, verdict.duplicated
    run.broken += invariants.check_counts(dataclasses.replace(verdict, wrong=""), 0, True)  # a replica may be stuck
    run.was_verified = True


def judge_watch(scene, scenario, run, server_ends):
    """What holds at every moment is told even when the scenario broke off."""
    if not hasattr(scene, "watch"):
        return
    spans = scene.watch.spans()
    restarts = invariants.unexplained_restarts(watched.restarts(spans), server_ends + collections.Counter(scene.ordered_stops))
    run.restarts = sum(restarts.values())
    run.broken += invariants.check_declared(scenario, restarts, scene.found_apart, scene.were_set_online)
    heard = spans if scenario.has_power_switch else watched.without_silent_holders(spans)
    run.broken += invariants.check_watch(heard, WRITER_IP, scenario.two_by_hand)
    run.two_writers = sum(watched.samples_of(seconds) for _, _, seconds in
                          (watched.reachable_writers(spans, WRITER_IP) if scenario.two_by_hand
                           else watched.two_writers(spans)))
    run.samples, run.late, run.longest_gap = watched.rarer_samples(spans)
    if not run.samples or scene.watch.has_died:
        run.broken.append("I2 the watcher has seen nothing, or has ended early")


def tidy_state(scene, before):
    """An agent takes back a report at its next look: only what outlasts that look is left behind."""
    deadline = time.monotonic() + patient(TIDY_SECONDS)
    while True:
        state = evidence.state_of(scene)
        if not invariants.check_left_behind(before, state) or time.monotonic() > deadline:
            return state


def judge(scene, scenario, run, before):
    verdict = evidence.verify_all_clients(scene, scene.nodes)
    run.was_verified = True
    after = tidy_state(scene, before)
    writer = scene.writer()
    moves, differing = invariants.new_moves(before.history, after.history)
    run.acknowledged, run.lost, run.duplicated = verdict.acknowledged, verdict.lost, verdict.duplicated
    moved = sum(old != new for old, new in moves.values())  # the same writer may open again
    run.interruption, run.moves = verdict.interruption, moved
    reported = invariants.reported_loss(before.history, after.history)
    run.broken += invariants.check_counts(verdict, reported, scenario.keeps_all or "available" not in scenario.lab)
    with open(scene.run.log, encoding="utf-8") as file:
        switches = invariants.server_switches(file)
    if switches > moved:
        run.broken.append(f"I3 acknowledgements changed {switches} times between servers in {moved} moves")
    run.broken += [f"I4 {node} has {text}, which {writer} has not"
                   for node, text in evidence.errant(scene, writer, scene.nodes).items()]
    run.broken += invariants.check_hosts(scene.status()["hosts"])
    if not scenario.allows(moved):
        run.broken.append(f"I7 the writer moved {moved} times: {sorted(moves.items())}")
    run.broken += invariants.check_left_behind(before, after)
    run.broken += invariants.check_conduct(before, after, scenario, verdict.interruption)
    spans = scene.watch.spans()
    run.broken += invariants.check_samples(spans, scene.nodes)
    node_of = {scene.sql(node, "SELECT @@server_id"): node for node in scene.nodes}
    acknowledged = [(node_of[server], moment) for server, moment in scene.run.acknowledged_by() if server in node_of]
    seen = None if scenario.two_by_hand else (watched.tenures(spans, WRITER_IP), watched.openings(spans, acknowledged))
    failed = set()
    if invariants.skipped_terms(moves):
        failed = {term for node in scene.nodes for term in invariants.failed_terms(node, scene.lab("logs", node))}
        failed &= invariants.skipped_terms(moves)
        run.failed_promotions = len(failed)
        run.notes.append(f"promotions that failed: {run.failed_promotions}")
    run.broken += invariants.check_failed_promotions(failed, scenario)
    run.broken += invariants.check_history(moves, differing, (scene.writer_, writer), seen, failed)


__all__ = ["Lane", "LabError", "Run"]
