# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Boots Debian machines with our packages, makes clusters by README's commands, and breaks them under writes."""
import argparse
import concurrent.futures
import os
import shutil
import signal
import sys
import time

import root
from faults import ledger
from faults.runs import Run
from mmmlab.base import LabError, write_file

from booted import clients, image, logs, network, sites
from booted.scenarios import SCENARIOS, TAKE_OVER

SERVER = "mariadb-10.11@machines"  # in the ledger
KEPT = os.path.join(network.FOLDER, "logs")
INSTALLED = os.path.join(network.FOLDER, "installed")


def make_image():
    """Of the programs that the lab runs, too."""
    def call(*argv):
        root.run([os.path.join(root.REPOSITORY, argv[0]), *argv[1:]])
    repository = os.path.join(network.FOLDER, "repository")
    shutil.rmtree(repository, ignore_errors=True)
    call("tests/runner/install-packages", "debian/tests/control:Depends", "debian/tests/extra-packages:Machines")
    call("tests/build")
    call("tests/packages/build", "--stage", "--debian")
    call("debian/make-repository", "--of", os.path.join(root.OUTPUT, "deb"), repository)
    image.install(INSTALLED, repository)


def look_at_hosts(site, scenario, since):
    """What is wrong with the hosts' units and logs. The logs are kept."""
    def look(machine):
        lines = logs.read(machine, since)
        write_file(os.path.join(KEPT, f"{scenario.name}.{machine.name}"), "\n".join([*lines, ""]))
        failed = machine.type("systemctl list-units --failed --no-legend --plain").splitlines()
        return [*(f"{machine.name}: failed unit: {line}" for line in failed), *logs.untrue(lines, scenario.events)]
    return [line for found in sites.on_each(site.machines, look) for line in found]


def judge(site, scenario, writes, run):
    writer = site[site.wait_until_online()]
    writes.wait_for_more()
    writes.stop()
    log, found, wrong = writes.audit(writer)
    run.acknowledged, run.lost, run.duplicated = len(log.acknowledged), len(found.lost), len(found.duplicated)
    run.interruption, run.two_writers, run.samples = round(log.interruption()[0]), writes.two_writers, writes.samples
    run.broken += [line for line in wrong if not (scenario.may_lose and line.endswith("writes lost"))]
    run.broken += ["two servers were writable"] if run.two_writers and not scenario.may_show_two else []


def play(site, scenario):
    since = time.time()
    run = Run(scenario.name, SERVER, 0, time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime()))
    address = site.hosts[0].address if scenario is TAKE_OVER else network.WRITER_ADDRESS
    writes = clients.Writes(os.path.join(network.FOLDER, "writes.log"), site.hosts, address)
    try:
        writes.wait_for_more(120)
        scenario.act(site, writes, site.writer())
        site.wait_for_servers(site.hosts)
        judge(site, scenario, writes, run)
        run.broken += look_at_hosts(site, scenario, since)
    except (LabError, *clients.SQL_ERRORS) as error:
        run.broken.append(str(error))
    finally:
        writes.stop()
    run.seconds = time.time() - since
    return run


def in_network(work):
    """In a thread of its own, since only that thread enters the machines' network: the image needs the mirror."""
    def entered():
        network.enter()
        return work()
    pool = concurrent.futures.ThreadPoolExecutor(1)
    try:
        return pool.submit(entered).result()
    finally:
        pool.shutdown(wait=False)


def bring_up(site):
    def boot_and_set_up():
        site.boot()
        if site.three:
            site.start_own_replication()
        else:
            tell("typing README's commands")
            site.start_empty_cluster()
    sites.remove()
    site.make_disks(INSTALLED)
    network.create()
    tell(f"booting {', '.join(machine.name for machine in site.machines)}")
    in_network(boot_and_set_up)


def tell(step):
    print(f"== {time.strftime('%T')} {step}", flush=True)


def counted(run):
    """Acknowledged and lost writes, and the longest seconds without one. A scenario that broke off has counted nothing."""
    return (run.acknowledged, run.lost, f"{run.interruption / 1000:.1f}") if run.acknowledged else ("unknown",) * 3


def table(runs):
    head = "| scenario | result | acknowledged | lost | longest s without writes | s in all |\n|---|---|---|---|---|---|"
    return "\n".join([head, *(f"| {run.name} | {'failed' if run.broken else 'passed'} | {' | '.join(map(str, counted(run)))} | "
                              f"{run.seconds:.0f} |" for run in runs)])


def run_all(options, chosen):
    runs = []
    if not options.resume:
        tell("making the packages and the image")
        make_image()
    for number, three in enumerate(dict.fromkeys(scenario.three for scenario in chosen)):
        site = sites.Site(three)
        scenarios = [each for each in chosen if each.three == three and each is not TAKE_OVER]
        if options.resume and number == 0:
            in_network(site.recover)
        else:
            bring_up(site)
            scenarios = [TAKE_OVER, *scenarios] if three else scenarios
        for scenario in scenarios:
            tell(scenario.name)
            runs.append(run := in_network(lambda site=site, scenario=scenario: play(site, scenario)))
            figures = "acknowledged {}, lost {}, seconds without writes {}".format(*counted(run))
            print(f"{'failed' if run.broken else 'passed'}: {figures}", *run.broken, sep="\n    ", flush=True)
            ledger.add(options.ledger, ledger.entry_of(run, SERVER))
            if run.broken:
                in_network(site.recover)
    return runs


def parse(argv):
    parser = argparse.ArgumentParser(prog="tests/machines", description=__doc__)
    parser.add_argument("--only", action="append", metavar="NAME", help="that scenario, or all with NAME in their name; may be repeated")
    parser.add_argument("--list", action="store_true", help="list the scenarios")
    parser.add_argument("--keep", action="store_true", help="leave the machines running")
    parser.add_argument("--resume", action="store_true", help="use the machines that --keep has left")
    parser.add_argument("--down", action="store_true", help="remove the machines that --keep has left")
    parser.add_argument("--ledger", default=ledger.PATH, metavar="FILE", help="another one than tests/faults/ledger.tsv, for trials")
    return parser.parse_args(argv)


def choose(words):
    """A whole name stands for that scenario alone."""
    names = [scenario.name for scenario in SCENARIOS]
    return [scenario for scenario in SCENARIOS
            if scenario.name in words or any(word in scenario.name for word in words if word not in names)]


def main(argv):
    options = parse(argv)
    chosen = choose(options.only or [""])
    if options.list:
        print(*(scenario.name for scenario in chosen), sep="\n")
        return 0
    if os.geteuid() != 0 or not chosen:
        sys.exit("tests/machines: needs root" if chosen else "tests/machines: no scenario has such a name; see --list")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        runs = [] if options.down else run_all(options, chosen)
    except (LabError, AssertionError) as error:
        sys.exit(f"tests/machines: {error}")
    except KeyboardInterrupt:
        if not options.keep:
            sites.remove()
        os._exit(130)  # a scenario's thread would wait for its machines until its deadline
    finally:
        if not options.keep:
            sites.remove()
    failed = sum(1 for run in runs if run.broken)
    if runs:
        print(f"{table(runs)}\n{len(runs) - failed} passed, {failed} failed; the hosts' logs are in {KEPT}")
    return 1 if failed else 0
