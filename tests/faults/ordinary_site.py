# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The schema of an ordinary site, beside the table of the test's client. Half of its tables are being written."""
import contextlib

from faults.scene import FOLDER, LabError

SCHEMA = "site"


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
    yield "CREATE EVENT trim_audit ON SCHEDULE EVERY 5 SECOND DO DELETE FROM audit ORDER BY id LIMIT 5"


def differing_hosts(scene):
    names = ", ".join(f"{SCHEMA}.{name}" for name in (*tables_of(scene.is_mariadb), "audit"))
    query = f"CHECKSUM TABLE {names} EXTENDED; SELECT * FROM {SCHEMA}.totals ORDER BY changed"
    on_writer = scene.sql(scene.writer(), query)
    return [node for node in scene.nodes if scene.sql(node, query) != on_writer]


def set_scheduler(scene, state):
    """MySQL runs events by default. A site with MariaDB has switched that on."""
    for node in scene.nodes if scene.is_mariadb else ():
        scene.shell(node, f"printf '[mysqld]\\nevent_scheduler={state}\\n' "
                          ">$(dirname /etc/mysql/*/zz-mmm.cnf)/zzz-site.cnf")
        scene.sql(node, f"SET GLOBAL event_scheduler = {state}")


@contextlib.contextmanager
def in_use(scene):
    """The site works during the block, which must end with a recovered cluster. Then all hosts have the same rows."""
    writer = scene.writer()
    account = scene.sql(writer, "SELECT CONCAT('app@', QUOTE(Host)) FROM mysql.user WHERE User = 'app'")
    set_scheduler(scene, "ON")
    scene.sql(writer, "; ".join(statements(scene.is_mariadb, account)))
    busy = [f"{SCHEMA}.{name}" for name in tables_of(scene.is_mariadb) if name.startswith("busy")]
    with scene.beside("/usr/bin/python3", "-B", f"{FOLDER}/site_client.py", *busy):
        scene.wait_for("the site's first writes", lambda: scene.sql(writer, f"SELECT id FROM {SCHEMA}.audit LIMIT 1"))
        yield
    try:
        scene.wait_for("equal rows", lambda: not differing_hosts(scene))
    except LabError:
        scene.broken.append(f"I6 the site's tables differ from the writer's on {' '.join(differing_hosts(scene))}")
    scene.sql(scene.writer(), f"DROP DATABASE {SCHEMA}")
    set_scheduler(scene, "OFF")
