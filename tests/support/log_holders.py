# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Ordinary work during which a writer ends no commit, and writes no log."""
import math

# Its collation is slow to compare, since each of these letters stands for a phrase.
LONG_WORDS = "SELECT GROUP_CONCAT(REPEAT(_utf8mb4 X'EFB7BA', 70), seq SEPARATOR ' ') INTO @words FROM seq_1_to_2000"
MOST_ROWS = 4999


def fill_a_log(cluster, writer):
    """Returns the name of a binary log whose listing is larger than the buffers between server and client."""
    cluster.sql(writer, "FLUSH LOCAL BINARY LOGS; CREATE TABLE IF NOT EXISTS app.filler (t TEXT)")
    name = cluster.sql(writer, "SHOW BINARY LOGS").splitlines()[-1].split()[0]
    cluster.run_on(writer, "sh", "-c", """yes "INSERT INTO filler VALUES (LEFT('$(printf %10000s)', 1));" | head -n 200 |
                   mysql app --init-command='SET /*M! @unused = 0, binlog_annotate_row_events = 1 */
                                                 /*!80000 binlog_rows_query_log_events = 1 */'""")
    return name


def paging(log, seconds):
    """For sh: a DBA looks at the first page for so long. MariaDB holds the log's lock meanwhile."""
    return f"""mysql --quick -e "SHOW BINLOG EVENTS IN '{log}'" | {{ sleep {seconds}; cat >/dev/null; }}"""


def commit_computes(cluster, writer, seconds):
    """A transaction of few rows computes in its commit for longer than that: MariaDB indexes words, MySQL compresses."""
    rows = 16
    if "MariaDB" in cluster.sql(writer, "SELECT VERSION()"):
        # Unlogged, or each replica would compute as long.
        session = f"USE app; SET sql_log_bin = 0; {LONG_WORDS}"
        table, value = "t MEDIUMTEXT COLLATE utf8mb4_uca1400_as_cs, FULLTEXT (t)", "@words"
    else:
        session = (f"USE app; SET cte_max_recursion_depth = {MOST_ROWS}, binlog_transaction_compression = ON, "
                   "binlog_transaction_compression_level_zstd = 19")
        rows, table, value = 100, "t TEXT", f"HEX(CONCAT({', '.join(['RANDOM_BYTES(1024 - i % 2)'] * 30)}))"

    def commit(rows):
        clock = "SELECT UNIX_TIMESTAMP(SYSDATE(3));"
        script = (f"{session}; CREATE TABLE texts (id SERIAL PRIMARY KEY, {table}); BEGIN; "
                  f"INSERT INTO texts (t) WITH RECURSIVE n (i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < {rows}) "
                  f"SELECT {value} FROM n; {clock} COMMIT; {clock} DROP TABLE texts")
        began, ended = cluster.run_on(writer, "mysql", "-Ne", script, within=600).split()
        return float(ended) - float(began)
    while (took := commit(rows)) <= seconds:
        rows = math.ceil(rows * 1.3 * seconds / took)
        assert rows <= MOST_ROWS
    return took
