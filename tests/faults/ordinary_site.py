# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The schema of an ordinary site, beside the table of the test's client. Half of its tables are being written."""
import contextlib
import json
import pathlib

from support.lab_cluster import LabError

SCHEMA = "site"
CATCH_UP_SECONDS = 150  # as for the table of the test's client
CLIENT = pathlib.Path(__file__).with_name("site_client.py")
# MySQL runs events by default. A site with MariaDB has turned that on.
LAB_ARGUMENTS = ("--my-cnf", "event_scheduler=ON")
# A host that checks the tables' engines rightly warns of the MyISAM and Aria tables.
WARNING_CODE = "risky_setting"
UNSAFE_TABLE = f"{SCHEMA}.busy_myisam"


def tables_of(is_mariadb):
    """Returns name -> definition. The client writes to the names that begin with "busy"."""
    keyed = "(id INT PRIMARY KEY, n INT) ENGINE="
    engines = ("MyISAM", "MEMORY", *(["Aria"] if is_mariadb else []))
    kinds = {"keyless": "(id INT, n INT) ENGINE=InnoDB", **{engine.lower(): keyed + engine for engine in engines}}
    return {f"{use}_{kind}": definition for use in ("idle", "busy") for kind, definition in kinds.items()}


def statements(is_mariadb, account):
    rows = ", ".join(f"({number}, 0)" for number in range(20))
    yield f"CREATE DATABASE {SCHEMA}"
    yield f"USE {SCHEMA}"
    yield f"GRANT ALL ON {SCHEMA}.* TO {account}"
    for name, definition in tables_of(is_mariadb).items():
        yield f"CREATE TABLE {name} {definition}"
        yield f"INSERT INTO {name} VALUES {rows}"
    yield "CREATE TABLE audit (id BIGINT AUTO_INCREMENT PRIMARY KEY, changed INT) ENGINE=InnoDB"
    yield "CREATE VIEW totals AS SELECT changed, COUNT(*) AS changes FROM audit GROUP BY changed"
    yield "CREATE TRIGGER audited AFTER UPDATE ON busy_keyless FOR EACH ROW INSERT INTO audit VALUES (NULL, NEW.id)"
    yield "CREATE EVENT trim_audit ON SCHEDULE EVERY 5 SECOND DO DELETE FROM audit ORDER BY id LIMIT 50"


def differing_hosts(scene):
    names = ", ".join(f"{SCHEMA}.{name}" for name in (*tables_of(scene.is_mariadb), "audit"))
    query = f"CHECKSUM TABLE {names} EXTENDED; SELECT * FROM {SCHEMA}.totals ORDER BY changed"
    on_writer = scene.sql(scene.writer(), query)
    return [node for node in scene.nodes if scene.sql(node, query) != on_writer]


def is_its_warning(finding):
    return finding["code"] == WARNING_CODE and UNSAFE_TABLE in finding["cause"]


def other_doubts(attribute):
    """The items of the attribute mmm-doubts, without the warning of the site's tables, and without the lines about
    background jobs, which stay for 15 minutes after a fault has made one fail."""
    items = [item for item in (attribute or "").split(";") if "=" in item and not item.startswith("job=")]
    return [item for item in items if not (item.startswith("risk=") and UNSAFE_TABLE in item)]


def explains_quarantine(scene, node):
    """True if the host has an unconfirmed write to a table of the site that no server can roll back."""
    listed = json.loads(scene.shell(node, f"mmm_control quarantine --json {node} || true") or "{}")
    return any(row["schema"] == SCHEMA and row["table"] in ("busy_myisam", "busy_aria", "busy_memory")
               for transaction in listed.get("transactions", ()) for row in transaction["rows"])


def create_once(scene):
    """The scenarios of one lab share the site."""
    writer = scene.writer()
    if not scene.sql(writer, f"SHOW DATABASES LIKE '{SCHEMA}'"):
        account = scene.sql(writer, "SELECT CONCAT('app@', QUOTE(Host)) FROM mysql.user WHERE User = 'app'")
        scene.sql(writer, "; ".join(statements(scene.is_mariadb, account)))
        # A new writer leaves an event off that was created in the last moment before a failover.
        recorded = "crm_attribute --lifetime=forever --name=mmm-events-mysql --query --quiet --default="
        scene.wait_for("the event's record", lambda: f"{SCHEMA}.trim_audit" in scene.shell(writer, recorded))


def start_writes(scene):
    busy = [f"{SCHEMA}.{name}" for name in tables_of(scene.is_mariadb) if name.startswith("busy")]
    scene.site_writes.enter_context(scene.beside("/usr/bin/python3", "-B", str(CLIENT), *busy))


def stop_writes(scene):
    """The event writes nothing either once its table is empty."""
    scene.site_writes.close()
    scene.sql(scene.writer(), f"DELETE FROM {SCHEMA}.audit")


@contextlib.contextmanager
def in_use(scene):
    """The site works during the block, which must end with a recovered cluster. Then all hosts have the same rows."""
    writer, changes = scene.writer(), f"SELECT SUM(n) FROM {SCHEMA}.busy_keyless"
    before = scene.sql(writer, changes)
    with scene.site_writes:
        start_writes(scene)
        scene.has_site = True
        scene.wait_for("the site's first writes", lambda: scene.sql(writer, changes) != before)
        yield
    try:
        scene.wait_for("equal rows", lambda: not differing_hosts(scene), CATCH_UP_SECONDS)
    except LabError:
        scene.broken.append(f"I6 the site's tables differ from the writer's on {' '.join(differing_hosts(scene))}")
