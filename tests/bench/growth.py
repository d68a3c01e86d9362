# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Backup, restore, clone and comparison at one size and at ten times that, each beside the bare tool.

Most of mmm_clone's overhead is constant: Pacemaker starts the transfer, a temporary server checks the copy, and the
host rejoins. Only the encryption grows with the data."""
import contextlib
import os
import subprocess
import time

from support.cluster import PROGRAM
from support.lab_cluster import NODES, LabCluster

MEGABYTES = (60, 600)
ROWS_A_MEGABYTE = 880
WORK = "/var/lib/growth"
USAGE = os.path.join(os.path.dirname(os.path.realpath(__file__)), "node_usage.py")
STREAM = "mariadb-backup --backup --stream=mbstream --datadir=/var/lib/mysql"
UNPACK = f"mkdir {WORK}/bare; mbstream -x -C {WORK}/bare; mariadb-backup --prepare --target-dir={WORK}/bare"


def measured(scripts):
    """Runs a script on some nodes. Gives the seconds, the processor seconds of all nodes, and the most MiB."""
    with contextlib.ExitStack() as stack:
        def start(node):
            argv = [PROGRAM, "exec", node, "--", "/usr/bin/python3", USAGE, *filter(None, [scripts.get(node)])]
            process = stack.enter_context(subprocess.Popen(
                argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
            process.stdout.readline()
            return process
        watching = [start(node) for node in NODES if node not in scripts]
        first, *others = scripts
        working = [start(first)]
        began = time.monotonic()
        working += map(start, others)
        said = [process.communicate() for process in working]
        took = time.monotonic() - began
        if any(process.returncode for process in working):
            raise SystemExit(f"{scripts}: {said}")
        figures = [printed.split() for printed, _ in said + [process.communicate() for process in watching]]
    return took, sum(float(each[0]) for each in figures), max(int(each[1]) for each in figures) / 1024


def at_size(cluster, megabytes):
    """For each task: its name and figures, and those of the bare tool."""
    def write(statements):
        cluster.run_on(writer, "sh", "-c", 'printf %s "$1" | mariadb app', "sh", statements, within=1200)
        position = cluster.sql(writer, "SELECT @@gtid_binlog_pos")
        for node in set(NODES) - {writer}:
            cluster.run_on(node, "mariadb", "-e", f"DO MASTER_GTID_WAIT('{position}')", within=1200)

    def bare(script):
        figures = measured({"slave1": script})
        cluster.run_on("slave1", "rm", "-rf", f"{WORK}/bare")
        return figures
    writer, rows = cluster.writer(), megabytes * ROWS_A_MEGABYTE
    write("CREATE OR REPLACE TABLE large (id INT PRIMARY KEY, n INT, b VARBINARY(1000));" + "".join(
        f"INSERT INTO large SELECT seq, 0, RANDOM_BYTES(1000) FROM seq_{first}_to_{first + 8799};"
        for first in range(1, rows, 8800)) + "FLUSH LOCAL BINARY LOGS")
    sets = f"/var/tmp/growth-{os.getpid()}"  # all nodes see it
    cluster.run_on("slave1", "mkdir", "-p", WORK, sets)
    try:
        tasks = [("`mariadb-backup --backup`", bare(f"{STREAM} >{WORK}/stream; sync {WORK}/stream"),
                  "`mmm_backup`", measured({"slave1": f"mmm_backup --dest-dir {sets}"}))]
        write(f"DELIMITER //\nFOR i IN 1..{rows // 100} DO UPDATE large SET n = 1 WHERE id = 100 * i; END FOR//")
        cluster.run_on(writer, "mmm_backup", "--archive-logs", "--dest-dir", sets, within=1200)
        tasks.append(("`mbstream`, `--prepare`", bare(f"({UNPACK}) <{WORK}/stream"), "`mmm_restore`, with replay",
                      measured({"slave1": f"mmm_restore --src-dir {sets} --dest-dir {WORK}/restored"})))
        tasks.append(("the three programs in a row", bare(f"{STREAM} | ({UNPACK})"),
                      "`mmm_clone`", measured({writer: "mmm_clone slave1"})))
        tasks.append(("`CHECKSUM TABLE` on each host",
                      measured(dict.fromkeys(NODES, "mariadb app -e 'CHECKSUM TABLE large'")),
                      "`mmm_control compare`", measured({writer: "mmm_control --strict compare"})))
    finally:
        cluster.run_on("slave1", "rm", "-r", WORK, sets)
    return tasks


def measure():
    """The heading and the rows of a table."""
    cluster = LabCluster()
    rows = []
    for sizes in zip(*(at_size(cluster, megabytes) for megabytes in MEGABYTES)):
        for at in (0, 2):
            rows.append([sizes[0][at], *(", ".join(f"{task[at + 1][which]:.{digits}f}" for task in sizes)
                                         for which, digits in enumerate((1, 1, 0))),
                         ", ".join(f"{task[at + 1][1] / task[1][1]:.1f}x" for task in sizes) if at else ""])
    cluster.sql(cluster.writer(), "DROP TABLE app.large")
    return [f"{MEGABYTES[0]} MB, {MEGABYTES[1]} MB", "s", "processor s", "MiB of memory", "processor, ratio"], rows
