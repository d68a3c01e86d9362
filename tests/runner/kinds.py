# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The kinds of tests that take minutes, as jobs: what belongs to each, and how it is run."""
import functools
import os
import subprocess

import modules
import sanitizer
import simulation
import sources
from jobs import Job
from results import FAILED, PASSED, SKIPPED, Result, say, tell

REPOSITORY = os.path.dirname(os.path.dirname(os.path.dirname(os.path.realpath(__file__))))
LAB_FOLDER = os.environ.get("MMM_LAB_DIR") or "/var/tmp/mmm-lab"
SANITIZED_STAGE = os.path.join(REPOSITORY, "build", "stage-asan")


def remove_labs(lab):
    """Take down what a job left up, whether it failed or was interrupted."""
    left = os.listdir(LAB_FOLDER) if os.path.isdir(LAB_FOLDER) else []
    for name in left:
        if name.startswith(lab):
            subprocess.run(["tests/lab/lab", "down"], env={**os.environ, "LAB": name}, check=False)


def run_module(path, budget, lab, only, results, stage=None):
    """One module of Python tests. Its lab, if it has one, is called `lab`."""
    stage = stage or os.environ.get("MMM_STAGE") or os.path.join(REPOSITORY, "build", "stage")
    environment = {"LAB": lab, "MMM_STAGE": stage, **({"MMM_SANITIZED": "1"} if stage == SANITIZED_STAGE else {})}
    try:
        modules.run(path, only, environment, results, budget)
    finally:
        remove_labs(lab)


def of_modules(kind, folder, budget):
    """A job for each module of a folder."""
    def job(path):
        with open(path, encoding="utf-8") as file:
            cases = file.read().count("def test_")
        return Job(kind, modules.name_of(path), cases, run=functools.partial(run_module, path, budget))
    return [job(path) for path in modules.find(folder)]


def of_faults(whole, budget):
    """Scenarios of the fault catalogue, those with the same kind of cluster in one job. `whole`: not just the part that is
    meant for each run."""
    from faults import main as catalogue, process, runs  # pylint: disable=import-outside-toplevel
    from mmmlab import servers  # pylint: disable=import-outside-toplevel

    def job(cluster, entries):
        def run(lab, only, results):
            lane = runs.Lane(lab)
            try:
                for entry in entries:
                    if only and only not in name_of(*entry):
                        continue
                    reason = servers.why_unavailable(entry[1]) or (budget.reason if budget.is_over() else "")
                    if reason:
                        results.append(Result(name_of(*entry), SKIPPED, 0, reason))
                        continue
                    done = lane.run(*entry)
                    results.append(Result(name_of(*entry), FAILED if done.broken else PASSED, done.seconds,
                                          "\n".join([*done.notes, *done.broken])))
                    tell(results[-1])
            finally:
                lane.close()
        # However short a run is, a writer is killed on MariaDB and on MySQL.
        return Job("faults", f"faults/{cluster}", len(entries), run=run,
                   in_each_run=any(scenario.act is process.kill_the_writers_server for scenario, _, _ in entries))

    def name_of(scenario, server, _seed):
        return f"faults/{scenario.name}.{server}"
    clusters = {}
    for entry in catalogue.jobs_of(catalogue.parse([] if whole else ["--quick"])):
        clusters.setdefault(" ".join([entry[1], *entry[0].lab]), []).append(entry)
    return [job(cluster, entries) for cluster, entries in clusters.items()]


def of_packages(compiled, budget):
    """Packages are built, then tried. `compiled`: not of the programs that are there already."""
    def run(lab, only, results):
        say("building the packages")
        done = subprocess.run(["tests/packages/build", *([] if compiled else ["--stage"])], stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        if done.returncode:
            results.append(Result("packages/build", FAILED, 0, done.stdout))
            tell(results[-1])
            return
        for path in modules.find("packages"):
            run_module(path, budget, lab, only, results)
    return [Job("packages", "packages", 21, run=run)]


def of_sources(budget):
    """Every source of the programs, compiled by itself."""
    return [Job("sources", "sources", 200, False, lambda _, only, results: sources.run(only, results, budget))]


def of_simulation(commit, budget):
    """Whole clusters in one process."""
    return [Job("simulation", "simulation", 2, False, lambda _, only, results: simulation.run(commit, only, results, budget))]


def of_sanitized_programs(budget):
    """Component tests and a failing cluster, of programs that the sanitizers watch."""
    def run(lab, only, results):
        with sanitizer.reports(results):
            for path in [*modules.find("component"), *sanitizer.CLUSTER]:
                run_module(path, budget, lab, only, results, SANITIZED_STAGE)
    return [Job("sanitize", "sanitized programs", 100, run=run)]
