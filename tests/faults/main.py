# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""tests/run faults [options]: runs the fault catalogue, judges each run, and tells."""
import argparse
import itertools
import math
import os
import random
import sys
import tempfile
import time

from faults import ledger, record, server_table, turns
from faults.catalogue import CATALOGUE
from faults.everyday.versions import LATER_SERIES
from faults.plan import SEED, Plan, fixed_plan, lab_by_lab, ledger_name, servers_of
from faults.random_mix import RANDOM, RANDOM_AT_FULL_LOAD
from faults.scenario import MARIADB
from mmmlab import servers as kinds
from runner.results import FAILED, NOT_RUN, SKIPPED, Journal, Result, summary
from runner.steps import LANES, PyTest, Scope, interrupt_on_signals
from support.lab_cluster import RATE

SHORTEST_MIX_SECONDS = 3  # pytest needs a list with an end


def jobs_of(options):
    """(scenario, server, seed) of the catalogue, those of one kind of lab behind each other."""
    jobs = [(scenario, server, options.seed + n) for scenario in CATALOGUE for server in servers_of(scenario, not options.quick)
            for n in range(options.repeat)
            if (not options.servers or server in options.servers)
            and (not options.quick or scenario.quick)
            and (not options.only or any(word in f"{scenario.name}.{server}" for word in options.only))]
    return lab_by_lab(jobs)


def plan(options, why_unavailable):
    """The jobs in their order, and (name of a scenario, server, reason) of those whose server cannot be had."""
    mix = RANDOM_AT_FULL_LOAD if options.full_load else RANDOM
    jobs = [(mix, server, options.seed) for server in options.servers or [MARIADB]] if options.random else jobs_of(options)
    reasons = {server: why_unavailable(server) for server in {server for _, server, _ in jobs}}
    skipped = list(dict.fromkeys((scenario.name, server, reasons[server]) for scenario, server, _ in jobs if reasons[server]))
    jobs = [job for job in jobs if not reasons[job[1]]]
    if options.random:
        return ((mix, server, seed + n) for n, (_, server, seed) in enumerate(itertools.cycle(jobs))), skipped
    return jobs, skipped


def run(jobs, options):
    """Returns the results of the jobs that --for has left time for."""
    if options.random:
        jobs = itertools.islice(jobs, options.labs * math.ceil(options.seconds / SHORTEST_MIX_SECONDS))
    runs = [(scenario.name, server, seed) for scenario, server, seed in jobs]
    if not runs or options.seconds == 0:
        return []
    in_one_lab = min(turns.IN_ONE_LAB, math.ceil(len(runs) / options.labs))
    with tempfile.TemporaryDirectory(prefix="mmm-faults-") as folder:
        Plan(runs, options.rate, in_one_lab, options.ledger, options.cancel_after).save(f"{folder}/plan")
        journal = Journal(f"{folder}/results")
        step = PyTest(name="faults", tests=("faults/*",), options=(f"--fault-plan={folder}/plan",))
        step.run(Scope(lanes=options.labs, deadline=time.time() + (options.seconds or math.inf)), journal)
        return [result for result in journal.read() if result.outcome != NOT_RUN]


def list_scenarios():
    for scenario in CATALOGUE:
        print(f"{scenario.name} ({', '.join(servers_of(scenario))}): {scenario.about}")


def parse(argv):
    parser = argparse.ArgumentParser(prog="tests/run faults", description=__doc__)
    parser.add_argument("--only", action="append", metavar="NAME", help="scenarios with NAME in their name; may be repeated")
    parser.add_argument("--server", action="append", dest="servers", metavar="S", help="on this kind of server; may be repeated")
    parser.add_argument("--seed", type=int, default=None, metavar="N", help=f"of what is left to chance ({SEED}; with --random a new one)")
    parser.add_argument("--repeat", type=int, default=1, metavar="N", help="run each scenario N times, with seeds from N on")
    parser.add_argument("--random", action="store_true", help="mixes of faults instead of the catalogue, one seed each")
    parser.add_argument("--full-load", action="store_true",
                        help="the same while 64 clients write as fast as they can; best with --labs 1")
    parser.add_argument("--for", type=float, dest="seconds", metavar="S",
                        help="begin no run after so many seconds")
    parser.add_argument("--labs", type=int, default=LANES, choices=range(1, 17), metavar="N",
                        help="clusters at once (2)")
    parser.add_argument("--rate", type=int, default=RATE, metavar="N",
                        help=f"writes a second ({RATE}); with fewer a small machine has room for more labs")
    parser.add_argument("--cancel-after", type=int, default=0, metavar="MS",
                        help="the client behaves like an application with this query time-out (tests/lab/README.md)")
    parser.add_argument("--quick", action="store_true", help="a dozen runs of the most important scenarios")
    parser.add_argument("--record", action="store_true", help="enter the runs in tests/faults/ledger.tsv, and write "
                        "the tables in tests/faults/results.md")
    parser.add_argument("--ledger", metavar="FILE", help="where the runs are entered (build/trials.tsv)")
    parser.add_argument("--join", action="append", default=[], metavar="FILE", help="take over the ledger of another machine first")
    parser.add_argument("--list", action="store_true", help="list the scenarios")
    options = parser.parse_args(argv)
    if options.ledger and not os.path.isdir(os.path.dirname(os.path.abspath(options.ledger))):
        parser.error(f"there is no folder for {options.ledger}")
    options.ledger = options.ledger or (ledger.PATH if options.record else ledger.TRIALS)
    options.random = options.random or options.full_load
    if options.random and options.seconds is None:
        options.seconds = 600
    if options.seed is None:
        options.seed = random.SystemRandom().randrange(1, 10**6) if options.random else SEED
    return options


def write_documents(entries):
    listed = [(name, ledger_name(server), seed) for name, server, seed in fixed_plan().runs]
    record.write_table("overview", record.overview(entries, listed))
    servers = server_table.table(entries, kinds.KINDS, LATER_SERIES, server_table.scenarios_of_machines())
    record.write_table("servers", servers)


def main(argv):
    options = parse(argv)
    if options.list:
        list_scenarios()
        return 0
    interrupt_on_signals()
    for path in (options.ledger, *options.join):
        try:
            ledger.add(options.ledger, *ledger.read(path))
        except (OSError, ValueError) as error:
            sys.exit(f"{path}: {error}")
    jobs, skipped = plan(options, kinds.why_unavailable)
    try:
        results = run(jobs, options)
    except KeyboardInterrupt:
        sys.exit("interrupted")
    results += [Result(f"faults/{name}.{server}", SKIPPED, text=reason) for name, server, reason in skipped]
    if options.record:
        write_documents(ledger.read(options.ledger))
    print(summary(results))
    return 0 if (results or options.seconds == 0) and all(result.outcome != FAILED for result in results) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
