# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Ordinary work during which a writer ends no commit, and writes no log."""
import math

MOST_ROWS = 999


def fill_a_log(cluster, writer):
    """Returns the name of a binary log whose listing is larger than the buffers between server and client."""
    cluster.sql(writer, "FLUSH LOCAL BINARY LOGS; CREATE TABLE IF NOT EXISTS app.filler (t TEXT)")
    name = cluster.sql(writer, "SHOW BINARY LOGS").splitlines()[-1].split()[0]
    insert = "INSERT INTO filler VALUES (LEFT('$(printf %10000s)', 1));"
    with_texts = "SET /*M! binlog_annotate_row_events = 1 */ /*!80000 binlog_rows_query_log_events = 1 */"
    cluster.run_on(writer, "sh", "-c", f"""yes "{insert}" | head -n 200 | mysql app --init-command='{with_texts}'""")
    return name


def paging(log, seconds):
    """For sh: a DBA looks at the first page for so long. MariaDB holds the log's lock meanwhile."""
    return f"""mysql --quick -e "SHOW BINLOG EVENTS IN '{log}'" | {{ sleep {seconds}; cat >/dev/null; }}"""


def commit_computes(cluster, writer, seconds):
    """A transaction of few rows indexes its words in its commit, for longer than that. Returns for how long."""
    def numbers(count):
        return f"WITH RECURSIVE n (i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < {count})"
    collation = "uca1400_as_cs" if "MariaDB" in cluster.sql(writer, "SELECT VERSION()") else "0900_as_cs"
    # Such words are slow to compare, since each of their letters stands for a phrase.
    words = f"({numbers(MOST_ROWS)} SELECT GROUP_CONCAT(REPEAT(_utf8mb4 X'EFB7BA', 70), i SEPARATOR ' ') FROM n)"
    clock = "SELECT UNIX_TIMESTAMP(SYSDATE(3))"

    def commit(rows):
        """Unlogged, or each replica would compute as long."""
        began, ended = cluster.run_on(writer, "mysql", "app", "-Ne", f"""
            SET sql_log_bin = 0, group_concat_max_len = 1000000; SET @words = {words};
            CREATE TABLE texts (t MEDIUMTEXT COLLATE utf8mb4_{collation}, FULLTEXT (t));
            BEGIN; INSERT INTO texts {numbers(rows)} SELECT @words FROM n; {clock}; COMMIT; {clock};
            DROP TABLE texts""", within=600).split()
        return float(ended) - float(began)
    rows = 8
    while (took := commit(rows)) <= seconds:
        rows = math.ceil(rows * 1.3 * seconds / took)
        assert rows <= MOST_ROWS, took
    return took
