# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Imports, mass changes, and transactions that somebody left behind."""
from support.lab_cluster import PROGRAM

from faults.everyday.schema_changes import same_everywhere
from faults.scenario import BOTH, Either, scenario

BULK = "CREATE TABLE app.bulk (id INT AUTO_INCREMENT PRIMARY KEY, v CHAR(100)) ENGINE=InnoDB"
FILE = "/run/import.sql"
ROWS = 200000


def import_file(scene, node, rows=ROWS):
    """What a dump looks like that is one transaction."""
    scene.shell(node, f"(echo 'SET autocommit=0; BEGIN;'; seq {rows // 100} | awk '{{ printf \"INSERT INTO app.bulk (v) VALUES (1)\"; "
                      f"for (i = 1; i < 100; i++) printf \",(%d)\", i * $1; print \";\" }}'; echo 'COMMIT;') >{FILE}")


def import_beside(scene, node):
    return scene.beside(PROGRAM, "exec", node, "--", "sh", "-c", f"mysql <{FILE}")


def importing(scene, node):
    scene.wait_for("the import", lambda: int(scene.sql(
        node, "SELECT COALESCE(MAX(trx_rows_modified), 0) FROM information_schema.INNODB_TRX")) > 10000)


@scenario(moves=Either(1, 3, "a move is refused while the candidate is far behind"), servers=BOTH, longest=7)
def a_big_import(scene):
    """A dump of 200000 rows is read in as one transaction: to its end, with a move right behind it; while the writer is asked to
    move; while the writer's server dies. It is there whole or not at all, and the same on all hosts."""
    scene.sql(scene.writer_, BULK)
    for node in (scene.writer_, scene.other):
        import_file(scene, node)
    with scene.work("an import in one transaction, and a move right behind it"):
        scene.shell(scene.writer_, f"mysql <{FILE}", within=120)
        scene.note(scene.control("move_role", "writer", scene.other).strip().splitlines()[0])
    writer, other = scene.masters()
    with scene.work("a move during an import"), import_beside(scene, writer):
        importing(scene, writer)
        scene.note(scene.control("move_role", "writer", other).strip().splitlines()[0])
    writer = scene.writer()
    with scene.work("the writer killed during an import"), import_beside(scene, writer):
        importing(scene, writer)
        scene.kill(writer)
        scene.writes_go_on()
    rows = int(scene.sql(scene.writer(), "SELECT COUNT(*) FROM app.bulk"))
    assert rows % ROWS == 0 and rows, f"{rows} rows of imports of {ROWS}"
    same_everywhere(scene, "app.bulk")
    with scene.work("all of it deleted at once"):
        scene.sql(scene.writer(), "DELETE FROM app.bulk")
    scene.sql(scene.writer(), "DROP TABLE app.bulk")


@scenario(moves=2, servers=BOTH, longest=4)
def a_prepared_transaction_is_left_behind(scene):
    """An application server died between XA PREPARE and XA COMMIT: the transaction outlasts a move and the death of the writer's
    server, and can be committed by hand then."""
    scene.sql(scene.writer_, "CREATE TABLE app.xa (id INT PRIMARY KEY)")
    for number, what in ((1, "a move"), (2, "the writer killed")):
        writer, other = scene.masters()
        with scene.work(f"a transaction that stays prepared, and {what}"):
            scene.sql(writer, f"XA START 'left{number}'; INSERT INTO app.xa VALUES ({number}); XA END 'left{number}'; XA PREPARE 'left{number}'")
            scene.writes_for(2)
            if number == 1:
                scene.note(scene.control("move_role", "writer", other).strip().splitlines()[0])
            else:
                scene.kill(writer)
            scene.writes_go_on()
    scene.note(f"XA RECOVER on the writer: {scene.sql(scene.writer(), 'XA RECOVER').split()}")
    with scene.work("the prepared transactions committed"):
        for number in (1, 2):
            scene.sql(scene.writer(), f"XA COMMIT 'left{number}'")
    same_everywhere(scene, "app.xa")
    rows = scene.sql(scene.writer(), "SELECT COUNT(*) FROM app.xa")
    assert rows == "2", f"{rows} rows of 2"
    scene.sql(scene.writer(), "DROP TABLE app.xa")
