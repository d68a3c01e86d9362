# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the loss of the writer's host costs at rest, and while 64 clients commit as fast as they can."""
import contextlib
import dataclasses
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time

from rivals import report, trials
from rivals.systems import Galera, GroupReplication, MmmHa, MmmHaOnMysql
from support import stage
from support.lab_cluster import ADDRESSES

SYSTEMS = ((MmmHa, False), (MmmHaOnMysql, False), (Galera, True), (GroupReplication, True))
SETTINGS = ("innodb_buffer_pool_size=256M", "loose_innodb_log_file_size=256M", "max_connections=300")
TABLES = ("--tables=4", "--table-size=10000")
CLIENTS = 64
LOAD_SECONDS = 20


@dataclasses.dataclass
class Figures:
    title: str
    at_rest: list = dataclasses.field(default_factory=list)  # seconds without writes
    loaded: list = dataclasses.field(default_factory=list)
    rates: list = dataclasses.field(default_factory=list)  # commits a second
    lost: list = dataclasses.field(default_factory=list)


@contextlib.contextmanager
def network_disks():
    """For the labs that come up meanwhile."""
    before = stage.STAGE
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        copy = shutil.copytree(before, os.path.join(folder, "stage"), symlinks=True)
        source = os.path.join(os.path.dirname(os.path.realpath(__file__)), "network_disk.c")
        subprocess.run(["cc", "-O2", "-shared", "-fPIC", "-o", f"{copy}/usr/lib/network_disk.so", source], check=True)
        with open(f"{copy}/etc/ld.so.preload", "w", encoding="utf-8") as file:
            file.write("/usr/lib/network_disk.so\n")
        os.environ["MMM_STAGE"] = copy
        try:
            yield
        finally:
            os.environ["MMM_STAGE"] = before


@contextlib.contextmanager
def full_load(system, node, rates):
    """Returns after LOAD_SECONDS, and adds their commits a second to `rates`. The load goes on until its host dies."""
    with system.on_client("sysbench", "oltp_update_non_index", f"--mysql-host={ADDRESSES[node]}", "--mysql-user=app",
                          "--mysql-db=app", f"--mysql-password={system.password}", *TABLES, "--rand-type=uniform",
                          f"--threads={CLIENTS}", "--time=0", f"--report-interval={LOAD_SECONDS}", "run",
                          stdout=subprocess.PIPE) as program:
        try:
            found = next(filter(None, (re.search(r" tps: ([\d.]+)", line) for line in program.stdout)), None)
            if not found:
                raise SystemExit(f"sysbench has failed on {system.title}")
            rates.append(float(found[1]))
            yield
        finally:
            program.kill()


def measure_system(system, times):
    figures = Figures(system.title)
    try:
        trials.renew(system)
        for _ in range(times):
            if not system.row(system.writer(), "SHOW TABLES FROM app LIKE 'sbtest1'"):  # also after a renewal
                trials.sysbench(system, *TABLES, "prepare")
            for gaps, load in ((figures.loaded, lambda node: full_load(system, node, figures.rates)),
                               (figures.at_rest, contextlib.nullcontext)):
                gap, lost, _ = trials.trial(system, "host lost", load)
                gaps.append(gap)
                figures.lost.append(lost)
    finally:
        system.lab("down")
    print(f"  {figures} at {time.strftime('%T')}", file=sys.stderr, flush=True)
    return figures


def measure(times):
    with network_disks():
        return [measure_system(kind(os.environ["LAB"], tuned, (*SETTINGS, *kind.appliers)), times)
                for kind, tuned in SYSTEMS]


def table(results):
    """A head and rows."""
    return (["seconds without writes", "host lost at rest", "host lost at full load", "commits a second at that load",
             "lost rows"],
            [[each.title, report.cell(each.at_rest, report.seconds), report.cell(each.loaded, report.seconds),
              report.cell(each.rates, "{:.0f}".format), report.lost_rows(each.lost)] for each in results])
