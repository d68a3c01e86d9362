# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Whatever SQL the application sends, all hosts end with the same rows."""
import contextlib
import re
import subprocess

from support.waiting import patient

from faults import sql_grammar
from faults.scenario import ANY, BOTH, scenario
from faults.scene import FOLDER, LabError
from faults.sql_grammar import SCHEMA


def prepared_on(scene, node):
    return sorted(line.split("\t")[3] for line in scene.sql(node, "XA RECOVER").splitlines())


def contents_of(scene, node):
    """Name -> definition and rows, read without the product."""
    contents = {"prepared XA transactions": prepared_on(scene, node)}
    for line in scene.sql(node, f"SHOW FULL TABLES FROM {SCHEMA}").splitlines():
        name, kind = line.split("\t")
        definition = scene.sql(node, f"SHOW CREATE TABLE {SCHEMA}.{name}")
        # A copy spells out the character set that the original leaves to its collation.
        contents[f"the definition of {name}"] = [re.sub(r" (AUTO_INCREMENT=\d+|CHARACTER SET \w+)", "", definition)]
        if kind != "VIEW":
            contents[f"the rows of {name}"] = sorted(scene.sql(node, f"SELECT * FROM {SCHEMA}.{name}").splitlines())
    return contents


def differences(scene):
    writer = scene.writer()
    right = contents_of(scene, writer)
    found = []
    for node in scene.nodes:
        own = contents_of(scene, node) if node != writer else right
        found += [f"{node}: {what}: {sorted(set(own.get(what, [])) ^ set(right.get(what, [])))[:2]}"
                  for what in sorted({*own, *right}) if own.get(what) != right.get(what)]
    return found


def has_caught_up(scene, node, newest):
    return int(scene.sql(node, "SELECT MAX(id) FROM app.writes")) >= newest


def assert_hosts_are_equal(scene):
    writer = scene.writer()
    for xid in prepared_on(scene, writer):
        scene.sql(writer, f"XA COMMIT '{xid}'")
    scene.writes_go_on()
    newest = int(scene.sql(writer, "SELECT MAX(id) FROM app.writes"))
    for node in scene.nodes:
        scene.wait_for(f"{node} to catch up", lambda node=node: has_caught_up(scene, node, newest), 90)
    if found := differences(scene):
        raise LabError("; ".join(found))


@contextlib.contextmanager
def generated_load(scene, features=None):
    seed = str(scene.random.randrange(10 ** 6))
    features = features or sql_grammar.choose_features(seed, scene.server)
    scene.note(f"SQL with {', '.join(features) or 'nothing special'}")
    account = scene.sql(scene.writer(), "SELECT CONCAT('app@', QUOTE(Host)) FROM mysql.user WHERE User = 'app'")
    grants = [f"GRANT ALL ON {SCHEMA}.* TO {account}"]
    if scene.server.startswith(("mysql-8", "mysql-9")):
        grants.append(f"GRANT XA_RECOVER_ADMIN ON *.* TO {account}")
    schema = sql_grammar.Schema(seed, features, scene.server)
    scene.run_on(scene.writer(), "mysql", "-e", ";".join([*schema.statements, *grants]))
    with subprocess.Popen(["/usr/bin/python3", "-B", f"{FOLDER}/sql_clients.py", seed, scene.server, *features],
                          stdout=subprocess.PIPE, text=True, env=scene.environment()) as clients:
        try:
            yield
        finally:
            clients.terminate()
            statements = int(clients.communicate(timeout=patient(60))[0])
            scene.note(f"{statements} statements")
    if statements < 100:
        raise LabError(f"only {statements} statements have succeeded")
    assert_hosts_are_equal(scene)
    scene.sql(scene.writer(), f"DROP DATABASE {SCHEMA}")


def is_known_to_differ(scene, node):
    """A comparison has found that, or the applier has stopped at a table that was in doubt."""
    reason, doubts = (scene.attribute(node, f"mmm-{name}-mysql") or "" for name in ("reason", "crashed"))
    table = re.search(rf"applier error .* on table ({SCHEMA}\.\w+)", reason)
    return bool(scene.findings("data_differs", node)) or bool(table and table[1] in doubts)


def troubles(scene):
    """Returns details for the failure message, to tell a stopped applier from one that waits for a lock."""
    waits = "SELECT Time, State, Info FROM information_schema.PROCESSLIST WHERE User = 'system user' AND Time > 5"
    running = [node for node, state in scene.not_online().items() if state != "HARD_OFFLINE"]
    return "\n".join([scene.shell(scene.member(), "mmm_control why || true"),
                      *(f"{node}: {prepared_on(scene, node)} {scene.sql(node, waits)}" for node in running)])


def welcome_back(scene, node):
    """A host that the cluster keeps apart gets new data, as `why` advises. It may have been ONLINE for a moment."""
    def are_all_online():
        troubled = scene.troubled_hosts()
        if node in troubled and (scene.verdict_on(node) == "AWAITING_RECOVERY" or is_known_to_differ(scene, node)):
            take_back()
        return not troubled

    def take_back():
        scene.wait_back(node, is_apart=lambda: is_known_to_differ(scene, node))
        scene.rebuild_kept_apart()

    scene.writes_go_on(120)
    take_back()
    scene.wait_for(lambda: f"all hosts to be ONLINE\n{troubles(scene)}", are_all_online, 90)
    scene.wait("settled")


def switch_over(scene):
    scene.move_to(scene.masters()[1], asks_again=True)


def kill_writer(scene):
    writer = scene.writer()
    scene.kill(writer)
    welcome_back(scene, writer)


def kill_replica(scene):
    writer = scene.writer()
    node = scene.random.choice([node for node in scene.nodes if node != writer])
    scene.kill(node)
    welcome_back(scene, node)


def cut_power(scene):
    node = scene.random.choice([scene.writer(), *scene.nodes])
    scene.power(node, "off")
    scene.writes_go_on(120)
    scene.power(node, "on")
    welcome_back(scene, node)


def play(scene, faults):
    for fault in faults:
        scene.writes_for(scene.random.uniform(2, 5))
        scene.note(fault.__name__)
        fault(scene)


@scenario(moves=ANY, servers=BOTH, longest=60, quarantines=True)
def any_sql_through_moves_and_crashes(scene):
    """The seed makes a schema and six clients' statements, and chooses among switchovers, kills and power cuts. In
    the end all hosts have the same definitions, rows and prepared transactions."""
    with generated_load(scene):
        play(scene, scene.random.choices((switch_over, kill_writer, kill_replica, cut_power), (2, 3, 3, 1), k=5))


@scenario(moves=2, servers=BOTH, longest=8, quarantines=True)
def any_sql_through_a_move_and_two_kills(scene):
    """The same in short, with nearly all kinds of SQL at once. A kill costs MyISAM tables a clone, and MariaDB's
    writer can crash by itself at a full-text index. A writer that dies in DDL or XA can be quarantined."""
    features = [name for name in sql_grammar.features_of(scene.server) if name not in ("myisam", "full_text")]
    with generated_load(scene, features):
        play(scene, (kill_replica, switch_over, kill_writer))
