# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_control compare beside pt-table-checksum: ten million rows under writes, of which one has lost a bit on one host.

mmm_control compare has its own checksums because pt-table-checksum rounds a FLOAT to six digits, and must write its
checksums on the replication source."""
import concurrent.futures
import secrets
import tempfile
import time

from support.lab_cluster import ADDRESSES, NODES, LabCluster, Writes

ROWS, BATCH = 10_000_000, 500_000
DAMAGED = 7_654_321
# Neighbouring values of a FLOAT.
RIGHT, WRONG = 1234567.875, 1234567.75


def fill(cluster, node):
    for first in range(1, ROWS, BATCH):
        cluster.run_on(node, "mysql", "app", "-e", "SET sql_log_bin = 0; INSERT INTO large "
                       f"SELECT seq, seq % 1000, {RIGHT}, CONCAT('row ', seq) FROM seq_{first}_to_{first + BATCH - 1}")


def timed(cluster, node, script):
    """(seconds, most KiB of memory, what the script printed)"""
    measure = ("import resource, subprocess, sys; subprocess.run(['sh', '-c', sys.argv[1]]); "
               "print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)")
    began = time.monotonic()
    *lines, memory = cluster.run_on(node, "/usr/bin/python3", "-c", measure, script, within=1200).splitlines()
    return time.monotonic() - began, int(memory), lines


def measure():
    """The heading and the rows of a table."""
    cluster, password = LabCluster(), secrets.token_hex(8)
    writer = cluster.writer()
    cluster.sql(writer, "CREATE TABLE app.large (id INT PRIMARY KEY, n INT, f FLOAT, s VARCHAR(20)); "
                        f"CREATE USER rival@'%' IDENTIFIED BY '{password}'; GRANT ALL ON *.* TO rival@'%'")
    for node in NODES:
        cluster.wait_for("the table", lambda n=node: cluster.sql(n, "SHOW TABLES FROM app LIKE 'large'"))
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(lambda node: fill(cluster, node), NODES))
    cluster.sql("slave1", f"SET sql_log_bin = 0; UPDATE app.large SET f = {WRONG} WHERE id = {DAMAGED}")
    with tempfile.TemporaryDirectory() as folder:
        writes = Writes(folder, 50)
        try:
            rival = timed(cluster, writer, "pt-table-checksum --no-check-binlog-format --no-version-check --tables app.large "
                                           f"h={ADDRESSES[writer]},u=rival,p={password}")
            ours = timed(cluster, writer, "mmm_control compare --tables app.large,app.writes")
        finally:
            writes.stop()
    print("\n".join(rival[2] + ours[2]))
    results = (("`pt-table-checksum`", rival, rival[2][-1].split()[2] != "0"),
               ("`mmm_control compare`", ours, f"  app.large: id={DAMAGED}: 1 row with other values" in ours[2]))
    cluster.sql(writer, "DROP TABLE app.large; DROP DATABASE percona; DROP USER rival@'%'")
    cluster.run_on(writer, "mmm_control", "compare")
    return (["ten million rows on three hosts", "s", "ratio", "MiB of memory", "finds the changed bit"],
            [[name, f"{run[0]:.0f}", f"{run[0] / ours[0]:.1f}x", f"{run[1] / 1024:.0f}", "yes" if found else "no"] for name, run, found in results])
