# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What one fault costs the client of a system, and how many transactions the system takes.

A draining proxy could spare the other systems their failed requests in a switchover."""
import contextlib
import math
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import time

from support.lab_cluster import ADDRESSES, NODES, LabError

CLIENT = os.path.join(os.path.dirname(os.path.realpath(__file__)), "client.py")
EVENTS = ("switchover", "server killed", "server frozen", "host lost", "replica lost")
LIMIT = 45  # seconds to wait for writes
REPLICA_WATCH = 8  # seconds: a pause may come only when the others give the replica up
SYSBENCH_SECONDS = 4


def renew(system):
    system.lab("down")
    system.set_up()
    system.wait_until_whole()
    system.sql(system.wait_for("a writer", system.writer), "CREATE TABLE app.numbers (n BIGINT PRIMARY KEY)")


@contextlib.contextmanager
def client(system, requesters):
    """Gives two functions: one lists (number, seconds, node) of the acknowledged rows, one counts failed requests."""
    def lines():
        return pathlib.Path(log.name).read_text().split("\n")[:-1]

    def rows():
        return [(words[0], float(words[1]), words[2]) for words in map(str.split, lines()) if words[0] != "request"]

    argv = ("env", f"REQUESTS={requesters}", sys.executable, CLIENT, *system.entrances)
    with tempfile.NamedTemporaryFile("a") as log, system.on_client(*argv, stdout=log) as run:
        try:
            yield rows, lambda: lines().count("request failed")
        finally:
            run.kill()


def strike(system, event, node):
    if event == "switchover":
        system.switch_over(node, "M2" if node == "M1" else "M1")
    elif event.endswith("lost"):
        system.lab("power", node, "off")
    else:
        system.lab("mysqld", node, "kill" if event == "server killed" else "freeze")


def restore(system, event, node):
    """A cluster that does not get whole again is made anew."""
    try:
        if event.endswith("lost"):
            system.lab("power", node, "on")
        elif event == "server frozen" and not system.has_pacemaker:
            system.lab("mysqld", node, "kill")
        elif event == "server frozen":
            with contextlib.suppress(LabError):  # the cluster has ended it
                system.lab("mysqld", node, "thaw")
        system.mend(node)
        system.wait_until_whole()
    except LabError as error:
        print(f"  {system.title} is made anew after {event}: {error}", file=sys.stderr, flush=True)
        renew(system)


def trial(system, event, load=contextlib.nullcontext):
    """The longest time without an acknowledgement in seconds, the lost rows (without a failover: infinity, None),
    and the failed requests of a switchover. The fault comes within `load`, a context that is given the writer."""
    with client(system, 3 if event == "switchover" else 0) as (rows, failed_requests):
        enough = random.randint(30, 80)  # so that the fault meets the timers at any point
        system.wait_for("writes", lambda: rows()[enough:], 60)
        old = rows()[-1][2]
        failed = -failed_requests()  # before the client had found the writer
        node = next(each for each in reversed(NODES) if each != old) if event == "replica lost" else old
        with load(old):
            began = rows()[-1][1]
            strike(system, event, node)
        calm = time.time() + (REPLICA_WATCH if event == "replica lost" else 0.1)

        def resumed():
            return [at for _, at, host in rows() if at > calm and (event != "switchover" or host != old)][30:]

        system.wait_for("writes", lambda: resumed() or time.time() > began + LIMIT, 2 * LIMIT)
        acknowledged, is_back = rows(), bool(resumed())
        failed += failed_requests()
    gap, lost = math.inf, None
    if is_back:
        times = [at for _, at, _ in acknowledged if at >= began]
        gap = max(after - before for before, after in zip(times, times[1:]))
        kept = set(system.sql(acknowledged[-1][2], "SELECT n FROM app.numbers").split())
        lost = sum(number not in kept for number, _, _ in acknowledged)
    print(f"  {system.title}; {event}: {gap:.2f} s, {lost} lost, {failed} failed, load {os.getloadavg()[0]:.1f}",
          file=sys.stderr, flush=True)
    restore(system, event, node)
    return gap, lost, failed


def sysbench(system, *words):
    """Returns when all hosts have applied the work, so that the next system has the machine to itself."""
    writer, mark = system.writer(), time.time_ns()
    with system.on_client("sysbench", "oltp_write_only", f"--mysql-host={ADDRESSES[writer]}", "--mysql-user=app",
                          "--mysql-db=app", f"--mysql-password={system.password}", "--auto-inc=off",
                          "--rand-type=uniform", *words, stdout=subprocess.PIPE) as program:
        said = program.communicate()[0]
    system.sql(writer, f"INSERT INTO app.numbers VALUES ({mark})")
    system.wait_for("the replicas", lambda: all(
        system.row(node, f"SELECT 1 FROM app.numbers WHERE n = {mark}") for node in NODES), 120)
    return said


def throughput(system):
    """Transactions a second, until all hosts have applied them."""
    began = time.monotonic()
    said = sysbench(system, "--threads=8", f"--time={SYSBENCH_SECONDS}", "run")
    return int(re.search(r"transactions: +(\d+)", said)[1]) / (time.monotonic() - began)
