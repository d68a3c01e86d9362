# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a large site has: many clients, large logs. And the memory that the agent takes for them."""
import contextlib
import json
import os
import subprocess

from support.lab_cluster import PROGRAM, LabError, environment
from support.waiting import patient

CROWD = os.path.join(os.path.dirname(os.path.realpath(__file__)), "crowd_program.py")
PEAK = """
import glob, os, signal
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
print("there", flush=True)
peak = 0
while not signal.sigtimedwait([signal.SIGTERM], 0.01):
    for process in glob.glob("/proc/[0-9]*"):
        try:
            if os.readlink(process + "/exe").endswith("/mmm/mysql"):
                peak = max(peak, int(open(process + "/status").read().split("VmHWM:")[1].split()[0]))
        except (OSError, IndexError):
            pass
    open("/run/peak", "w").write(str(peak))
"""


@contextlib.contextmanager
def telling(argv, env):
    """A program that prints a line when it is there, and JSON at its end. Gives a dictionary that has this afterwards."""
    outcome = {}
    with subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, env=env) as program:
        try:
            if not program.stdout.readline():
                raise LabError(f"{argv[-3:]} did not begin")
            yield outcome
        finally:
            program.terminate()
            outcome.update(json.loads(program.communicate(timeout=patient(60))[0] or "{}"))


def crowd(cluster, kind, count, *address):
    """The clients of crowd_program.py."""
    return telling(["/usr/bin/python3", "-B", CROWD, kind, str(count), *address], environment(cluster.lab_name))


@contextlib.contextmanager
def agents_peak(cluster, node):
    """Afterwards "MB" is the most memory that a process of the node's database agent has had."""
    with telling([PROGRAM, "exec", node, "--", "/usr/bin/python3", "-c", PEAK], environment(cluster.lab_name)) as outcome:
        yield outcome
        peak = cluster.wait_for("the figure", lambda: cluster.run_on(node, "cat", "/run/peak"))
    outcome["MB"] = int(peak) // 1024


def fill_log(cluster, writer, megabytes):
    """A new binary log gets so many, in events of 8 kB, and all replicas have them."""
    cluster.sql(writer, "FLUSH LOCAL BINARY LOGS; CREATE TABLE IF NOT EXISTS app.large (id INT PRIMARY KEY, n INT, b BLOB);"
                "REPLACE INTO app.large VALUES " + ", ".join(f"({row}, 0, REPEAT('x', 4000))" for row in range(125)))
    cluster.run_on(writer, "sh", "-c", f"yes 'UPDATE app.large SET n = n + 1;' 2>/dev/null | head -{megabytes} | mysql", within=600)
    for node in cluster.nodes:
        cluster.wait_for(f"{node} to have all", lambda n=node: cluster.sql(n, "SHOW TABLES FROM app LIKE 'large'") and
                         cluster.sql(n, "SELECT MIN(n) FROM app.large") == str(megabytes), 600)
        cluster.run_on(node, "sync")
