# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""tests/run faults [options]: runs the fault catalogue, judges each run, and tells."""
import argparse
import concurrent.futures
import itertools
import math
import os
import random
import signal
import sys
import threading
import time

from faults import ledger, record, server_table, turns
from faults.catalogue import CATALOGUE
from faults.everyday.versions import LATER_SERIES, a_new_release_host_by_host
from faults.random_mix import RANDOM
from faults.runs import Lane
from faults.scenario import MARIADB, MYSQL, NEXT_MYSQL
from mmmlab import servers as kinds, systems, topology
from mmmlab.lab import Lab
from support.lab_cluster import RATE

LABS_AT_ONCE = 2  # most of their time they wait
SYSTEM = os.environ.get("MMM_LAB_SYSTEM") or topology.HOST


def servers_of(scenario, quick=False):
    """On hosts with another system its own server stands for that of this machine. What depends on the server runs on both
    series of MySQL, but for the upgrade from the one to the other."""
    own = kinds.default(topology.HOST)
    named = [kinds.default(SYSTEM) if server == own else server for server in scenario.servers]
    also_next = MYSQL in named and NEXT_MYSQL not in named and not quick and scenario.act is not a_new_release_host_by_host
    return [*named, NEXT_MYSQL] if also_next else named


def ledger_name(server):
    """What a server does on another system proves nothing for this one."""
    return server if SYSTEM == topology.HOST else f"{server}@{SYSTEM}"


def stage_state():
    return ledger.source_state(Lab.stage(systems.system(SYSTEM)))


def jobs_of(options):
    """(scenario, server, seed) of the catalogue, those of one kind of lab behind each other."""
    jobs = [(scenario, server, options.seed + n) for scenario in CATALOGUE for server in servers_of(scenario, options.quick)
            for n in range(options.repeat)
            if (not options.servers or server in options.servers)
            and (not options.quick or scenario.quick)
            and (not options.only or any(word in f"{scenario.name}.{server}" for word in options.only))]
    return sorted(jobs, key=lambda job: (job[1], job[0].lab))


def plan(options, entries, state, why_unavailable):
    """The jobs in their order, and (name of a scenario, server, reason) of those whose server cannot be had."""
    jobs = [(RANDOM, server, options.seed) for server in options.servers or [MARIADB]] if options.random else jobs_of(options)
    reasons = {server: why_unavailable(server) for server in {server for _, server, _ in jobs}}
    skipped = list(dict.fromkeys((scenario.name, server, reasons[server]) for scenario, server, _ in jobs if reasons[server]))
    jobs = [job for job in jobs if not reasons[job[1]]]
    if options.random:
        return ((RANDOM, server, seed + n) for n, (_, server, seed) in enumerate(itertools.cycle(jobs))), skipped
    if options.seconds is not None:
        jobs = turns.longest_waiting_first(jobs, entries, state, ledger_name)
    return jobs, skipped


class Session:
    """Lanes that take one job after the other, until there is none, or the time is over. done(run) is called for one at a time."""

    def __init__(self, jobs, seconds, done, rate=RATE):
        self._rate = rate
        self._jobs = iter(jobs)
        self._lock = threading.Lock()
        self._done = done
        self._end = math.inf if seconds is None else time.monotonic() + seconds
        self._broken_off = False
        self.runs = []

    def _next(self):
        with self._lock:
            return None if self._broken_off or time.monotonic() >= self._end else next(self._jobs, None)

    def _work(self, name):
        lane = Lane(name, self._rate)
        try:
            while (job := self._next()) is not None:
                run = lane.run(*job)
                with self._lock:
                    if not self._broken_off:  # the signal that ends a session ends its labs' commands, too
                        self.runs.append(run)
                        self._done(run)
        finally:
            lane.close()

    def run(self, labs, prefix):
        with concurrent.futures.ThreadPoolExecutor(labs) as pool:
            lanes = [pool.submit(self._work, f"{prefix}{letter}") for letter in "abcd"[:labs]]
            try:
                for lane in lanes:
                    lane.result()
            except BaseException:
                self._broken_off = True
                raise
        return self.runs


def work_text(work):
    """What the cluster did during a piece of everyday work."""
    return "; ".join([f"{work['interruption']} ms", *(["the writer moved"] if work["moved"] else []), *work["troubled"]])


def tell(run):
    line = f"{'failed' if run.broken else 'passed':8} {run.seconds:6.1f} s  {run.name} {run.server} seed {run.seed}: {run.told}"
    more = [*run.broken, *run.notes, *(f"{work['what']}: {work_text(work)}" for work in run.works)]
    print("\n    ".join([line, *more]), flush=True)


def list_scenarios():
    for scenario in CATALOGUE:
        print(f"{scenario.name} ({', '.join(servers_of(scenario))}): {scenario.about}")


def parse(argv):
    parser = argparse.ArgumentParser(prog="tests/run faults", description=__doc__)
    parser.add_argument("--only", action="append", metavar="NAME", help="scenarios with NAME in their name; may be repeated")
    parser.add_argument("--server", action="append", dest="servers", metavar="S", help="on this kind of server; may be repeated")
    parser.add_argument("--seed", type=int, default=None, metavar="N", help="of what is left to chance; printed with each run")
    parser.add_argument("--repeat", type=int, default=1, metavar="N", help="run each scenario N times, with seeds from N on")
    parser.add_argument("--random", action="store_true", help="mixes of faults instead of the catalogue, one seed each")
    parser.add_argument("--for", type=float, dest="seconds", metavar="S",
                        help="run first what has waited longest, and begin no run after so many seconds")
    parser.add_argument("--labs", type=int, default=LABS_AT_ONCE, choices=(1, 2, 3, 4), help="clusters at once (2)")
    parser.add_argument("--rate", type=int, default=RATE, metavar="N",
                        help=f"writes a second ({RATE}); with fewer a small machine has room for more labs")
    parser.add_argument("--quick", action="store_true", help="the scenarios that the usual test run has")
    parser.add_argument("--record", action="store_true", help="write tests/faults/results.md, and the tables in docs/reliability.md and README.md")
    parser.add_argument("--ledger", default=ledger.PATH, metavar="FILE", help="another one than tests/faults/ledger.tsv, for trials")
    parser.add_argument("--list", action="store_true", help="list the scenarios")
    options = parser.parse_args(argv)
    if not os.path.isdir(os.path.dirname(os.path.abspath(options.ledger))):
        parser.error(f"there is no folder for {options.ledger}")
    if options.random and options.seconds is None:
        options.seconds = 600
    if options.seed is None:
        options.seed = random.SystemRandom().randrange(1, 10**6)
    return options


def catalogue_by_server():
    names = {}
    for scenario in CATALOGUE:
        for server in servers_of(scenario):
            names.setdefault(ledger_name(server), []).append(scenario.name)
    return names


def tell_progress(entries, state):
    for server, names in catalogue_by_server().items():
        missing = record.not_run(names, [entry for entry in entries if entry.server == server], state)
        print(f"{server}: {len(names) - len(missing)} of {len(names)} scenarios have run on the state {state}")


def write_documents(entries):
    catalogue, state = catalogue_by_server(), ledger.source_state()
    record.write_document(record.overview(entries, catalogue, state), record.RELIABILITY)
    record.write_document(f"{record.summary(entries, catalogue, state)}\n\n{record.by_scenario(entries, catalogue, state)}", record.RESULTS)
    record.write_document(server_table.table(entries, kinds.KINDS, LATER_SERIES, state), record.README)


def main(argv):
    options = parse(argv)
    if options.list:
        list_scenarios()
        return 0
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(1))
    try:
        entries = ledger.read(options.ledger)
    except ValueError as error:
        sys.exit(f"{options.ledger}: {error}")
    state = stage_state()

    def done(run):
        tell(run)
        # A build meanwhile changes the stage under the labs.
        ran_on = state if stage_state() == state else ledger.UNKNOWN
        ledger.add(options.ledger, ledger.entry_of(run, ledger_name(run.server), ran_on))

    jobs, skipped = plan(options, entries, state, kinds.why_unavailable)
    for name, server, reason in skipped:
        print(f"{'skipped':18}  {name} {server}: {reason}", flush=True)
    runs = Session(jobs, options.seconds, done, options.rate).run(options.labs, f"f{os.getpid()}")
    entries = ledger.read(options.ledger)
    if options.record:
        write_documents(entries)
    tell_progress(entries, state)
    failed = sum(1 for run in runs if run.broken)
    print(f"{len(runs) - failed} passed, {failed} failed, {len(skipped)} skipped")
    return 0 if (runs or skipped or options.seconds == 0) and not failed else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
