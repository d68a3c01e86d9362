# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What there is to run, in which order, and when there is no time for it any more. Nothing here starts anything."""
import collections
import dataclasses
import hashlib


@dataclasses.dataclass(frozen=True)
class Job:
    """Tests that run one after the other, beside those of other jobs."""
    kind: str
    name: str
    cases: int
    needs_root: bool = True
    run: object = dataclasses.field(compare=False, default=None)  # run(name of the lab, only the cases with .., results)
    in_each_run: bool = False


def in_order(jobs, commit, left_out=()):
    """First the jobs of each run and one job of each kind, then what was left out last time. What is first among equals is chosen
    by the commit, so that in a run that is too short for all of them each has its turn."""
    mixed = sorted(jobs, key=lambda job: hashlib.sha256(f"{commit} {job.name}".encode()).digest())
    mixed.sort(key=lambda job: (not job.in_each_run, job.name not in left_out))
    first_of_kind = {job.kind: job for job in reversed(mixed)}
    first = [job for job in mixed if job.in_each_run or job is first_of_kind[job.kind]]
    return [*first, *(job for job in mixed if job not in first)]


class Schedule:
    """Gives out jobs that are in order. How long a case of a kind takes is learnt as they are done."""

    def __init__(self, jobs, lanes):
        self.waiting = list(jobs)
        self._lanes = lanes
        self._seconds = collections.defaultdict(float)
        self._cases = collections.Counter()
        self._begun = set()

    def done(self, job, seconds):
        self._seconds[job.kind] += seconds
        self._cases[job.kind] += job.cases

    def take(self, seconds_left=None):
        """The job to begin now; None when no job that is left would be done in time."""
        job = self._next(seconds_left)
        if job:
            self.waiting.remove(job)
            self._begun.add(job.kind)
        return job

    def _next(self, seconds_left):
        if seconds_left == 0:
            return None
        new = [job for job in self.waiting if job.in_each_run or job.kind not in self._begun]
        if new:
            return new[0]
        if seconds_left is None or sum(map(self._expected, self.waiting)) < seconds_left * self._lanes:
            return max(self.waiting, key=self._expected, default=None)  # none shall be left to run alone at the end
        return next((job for job in self.waiting if self._expected(job) <= seconds_left), None)

    def _expected(self, job):
        """Seconds; 0 as long as no job of the kind is done."""
        return job.cases * self._seconds[job.kind] / self._cases[job.kind] if self._cases[job.kind] else 0.0
