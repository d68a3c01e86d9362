# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Plays the mix of faults that a seed has drawn, and checks after each round that writes resume where they must."""
import dataclasses
import math
import time
from collections.abc import Callable

from faults import mix_plan
from faults.lasting_faults import RESUME_SECONDS
from faults.mix_hands import FAILURES, Hands, NotNow, Remedy
from faults.mix_rule import Situation, hosts_of
from faults.mix_step import Step, Trait
from faults.promised_failover import APART, PromisedFailover
from faults.scenario import ANY, Scenario
from faults.scene import LabError, Scene
from support.waiting import patient

POLL_SECONDS = 0.1
RETRY_SECONDS = 2
COMMAND_SECONDS = 20  # that a check waits for commands and late repairs; what takes longer counts as still in place
BOOT_SECONDS = 30     # the other master waits so long for the last writer when the cluster starts
RETURN_SECONDS = 60


@dataclasses.dataclass
class Begun:
    step: Step
    remedy: Remedy
    began: float
    due: float          # the time of the next attempt to repair it
    is_alone: bool      # nothing else has disturbed the cluster, so its command must succeed
    is_judged: bool = False
    obstacle: str = ""


class Mix:
    def __init__(self, scene: Scene) -> None:
        self._scene = scene
        self.situation = Situation(scene.writer_, scene.other)
        self.hands = Hands(scene, self.situation)
        self._promise = next(judge for judge in scene.judges if isinstance(judge, PromisedFailover))
        self._begun: list[Begun] = []
        self._last_change = 0.0
        self._has_booted = False  # some host, since writes were last steady

    def play(self, plan: mix_plan.Plan) -> None:
        for steps in plan:
            for step in steps:
                self._run_until(lambda: False, step.pause)
                self._begin(step)
            if not self._check_round():
                break
        self._repair_all()
        if not self._check_writes():
            raise LabError("the cluster has not recovered")
        for each in reversed(self._begun):
            self._insist(each, each.remedy.finish)
        for node in self._scene.nodes:
            self._scene.wait_back(node, RETURN_SECONDS)

    def _log(self, text: str) -> None:
        self._scene.note(f"{time.strftime('%H:%M:%S')} {text}")

    def _in_place(self) -> list[Begun]:
        return [each for each in self._begun if each.step in self.situation.in_place]

    def _begin(self, step: Step) -> None:
        is_alone = not self.situation.disturbances and not self.situation.in_place
        try:
            remedy = step.kind.begin(self.hands, step)
        except NotNow as reason:
            self._log(f"left out {step}: {reason}")
            return
        self._log(str(step))
        for each in self._begun:
            each.is_alone &= step.kind.traits == Trait.NONE and not remedy.command
        self._last_change = now = time.time()
        self._begun.append(Begun(step, remedy, now, math.inf if step.lasts else now + step.hold, is_alone))
        self.situation.begin(step)

    def _repair(self, each: Begun) -> None:
        each.remedy.repair()
        self.situation.end(each.step)
        self._has_booted |= each.step.has(Trait.HALTS)
        self._last_change = time.time()
        if each.step.kind.is_held:
            self._log(f"ended {each.step}")

    def _judge_command(self, each: Begun) -> None:
        each.is_judged = True
        failure = each.remedy.command.result()
        if failure and each.is_alone:
            self._scene.broken.append(f"I9 a command has failed in a healthy cluster: {failure}")
        if not each.step.kind.is_held:
            self._log(f"{each.step}: {failure or 'done'}")
            if failure and not (each.remedy.refusal and each.remedy.refusal in failure):
                each.due = math.inf  # What it has left behind stays until the operator repeats it.

    def _tend(self) -> None:
        """Repairs what is due."""
        for each in self._begun:
            command = each.remedy.command
            if command and command.done() and not each.is_judged:
                self._judge_command(each)
            if each in self._in_place() and each.due <= time.time() and (each.is_judged or not command):
                try:
                    self._repair(each)
                except NotNow as obstacle:
                    each.due, each.obstacle = time.time() + RETRY_SECONDS, str(obstacle)

    def _run_until(self, condition: Callable[[], bool], seconds: float) -> bool:
        deadline = time.monotonic() + seconds
        while not condition():
            if time.monotonic() >= deadline:
                return False
            self._tend()
            time.sleep(POLL_SECONDS)
        return True

    def _pending(self) -> list[Begun]:
        return [each for each in self._in_place() if each.due < math.inf]

    def _is_calm(self) -> bool:
        """A backup or an apply may go on into the next round."""
        return not any(each.step.kind.is_held or each.step.has(Trait.DISTURBS) for each in self._pending())

    def _check_round(self) -> bool:
        self._run_until(self._is_calm, mix_plan.HOLDS[1] + patient(COMMAND_SECONDS))
        # Writes also flow before a fault takes effect, and between two rounds of Corosync during a partition.
        shown = [each.began + each.step.kind.effect_seconds for each in self._begun
                 if each.step in self.situation.in_place or not each.step.kind.is_held]
        self._run_until(lambda: False, max([self._last_change + APART + 1, *shown]) - time.time())
        if not self._check_writes():
            return False
        self._note_if_steady()
        return True

    def _writes_since(self, moment: float) -> bool:
        return len([at for at in self._scene.run.acknowledged() if at > moment]) > 20

    def _check_writes(self) -> bool:
        """Returns False if writes have stayed away against I12 or I14."""
        since, excuse, is_promised = time.time(), self.situation.excuse(), self._promise.is_pending
        self._log(f"check: {excuse or 'writes are due'}{', and status has promised a failover' * is_promised}")
        if excuse and not is_promised:
            return True

        def is_overdue() -> bool:
            return time.time() > max(since, self._last_change) + limit
        limit = patient(RESUME_SECONDS) + BOOT_SECONDS * self._has_booted
        self._run_until(lambda: self._writes_since(since) or is_overdue(), math.inf)
        if self._writes_since(since):
            return True
        self._promise.settle()
        if not excuse:
            faults = "; ".join(map(str, self.situation.in_place)) or "no fault in place"
            self._scene.broken.append(f"I14 a majority is healthy and has the data, and writes do not resume: {faults}")
        self._log_findings()
        return False

    def _log_findings(self) -> None:
        """The repairs that follow change what the lab shows."""
        for node in set(self._scene.nodes) - hosts_of(self.situation.in_place, Trait.HALTS):
            try:
                findings = [f"{each['code']}: {each['cause']}" for each in self._scene.status(node)["warnings"]]
            except FAILURES as error:
                findings = [str(error)]
            self._log(f"status on {node}: {' | '.join(findings)}")

    def _note_if_steady(self) -> None:
        scene = self._scene
        if not self._is_calm() or not self._writes_since(time.time() - 1.5):
            return
        server_id = scene.run.acknowledged_by()[-1][0]
        healthy = set(scene.nodes) - hosts_of(self.situation.in_place, Trait.OCCUPIES)
        for master in {scene.writer_, scene.other} - hosts_of(self.situation.in_place, Trait.HALTS):
            if scene.shell(master, "timeout 3 mysql -Ne 'SELECT @@server_id' || true").strip() == server_id:
                self.situation.steady(master, set(filter(self._is_proven, healthy)))
                self._has_booted = False

    def _is_proven(self, node: str) -> bool:
        """Asks the host itself, because another one may be cut off with an old copy of its attributes."""
        query = "timeout 3 attrd_updater --query --name"
        said = self._scene.shell(node, f"{query} mmm-state-mysql; {query} mmm-unproven-mysql; true")
        values = [line.rpartition("value=")[2].strip('"') for line in said.splitlines()]
        return list(filter(None, values)) == ["ONLINE"]

    def _repair_all(self) -> None:
        for each in self._in_place():
            if each.step.lasts:
                each.due = time.time()
        if not self._run_until(lambda: not self._pending(), patient(RETURN_SECONDS)):
            self._log_findings()
            left = "; ".join(f"{each.step}: {each.obstacle or 'its command still runs'}" for each in self._pending())
            raise LabError(f"an operator cannot end {left}")

    def _insist(self, each: Begun, action: Callable[[], object]) -> None:
        def is_done() -> bool:
            try:
                action()
            except NotNow as obstacle:
                each.obstacle = str(obstacle)
                return False
            return True
        self._scene.wait_for(lambda: f"the end of {each.step}: {each.obstacle}", is_done, RETURN_SECONDS)


def mix(scene: Scene) -> None:
    """Faults and operators' commands that the seed chooses. Some stay in place until writes have resumed."""
    slaves = [node for node in scene.nodes if node not in (scene.writer_, scene.other)]
    plan = mix_plan.draw(scene.random, (scene.writer_, scene.other, *slaves))
    scene.note(f"the writer is {scene.writer_}; plan: {mix_plan.describe(plan)}")
    played = Mix(scene)
    situation = played.situation
    try:
        # LastingFaults only counts hosts, so the mix decides itself when a repair has to wait for writes.
        with scene.at_once(), played.hands.cleanups:
            played.play(plan)
    finally:
        scene.declared = {"restarts": situation.restarts, "quarantines": situation.may_quarantine,
                          "flaps": situation.may_flap}


RANDOM = Scenario("random-mix", mix, "random", moves=ANY, longest=600.0, timeouts=True, fails_promotions=True)
RANDOM_AT_FULL_LOAD = dataclasses.replace(RANDOM, name="random-mix-at-full-load", at_full_load=True)
