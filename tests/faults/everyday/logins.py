# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Accounts and passwords that do not fit any more."""
import contextlib

from faults.replication import not_logged
from faults.scenario import BOTH, scenario
from faults.scene import LabError
from support.lab_cluster import ADDRESSES, renaming

SECRETS = "/etc/mmm-ha/credentials.cnf"
KEPT_OUT = "waits for access to its server"


@contextlib.contextmanager
def wrong_password(scene, node):
    """The agent of the node has another password than its account."""
    scene.shell(node, f"cp -p {SECRETS} {SECRETS}.right; sed -i 's/^password.*/password=old/' {SECRETS}")
    try:
        yield
    finally:
        scene.shell(node, f"mv {SECRETS}.right {SECRETS}")


def kept_out(scene, node):
    scene.wait_for(f"{node} to tell that its agent is kept out", lambda: scene.reason_code(node) == "kept_out")


def let_in(scene, node):
    scene.wait_for(f"{node} to let its agent in", lambda: scene.reason_code(node) != "kept_out")


def refused(scene, node):
    told = scene.control("move_role", "writer", node)
    if not told.startswith("ERROR: Can't move role") or KEPT_OUT not in told:
        raise LabError(f"the move was not refused: {told}")


@scenario(servers=BOTH, longest=27)
def the_next_writer_has_an_old_password(scene):
    """The agent of the other master has an old password: every command says so, a move is refused before anything is
    closed; and when the writer's server dies, that one comes back as writer."""
    with wrong_password(scene, scene.other):
        kept_out(scene, scene.other)
        for words in (("show",), ("checks", scene.other, "mysql"), ("why", scene.other), ("plan", "move_role", "writer", scene.other)):
            told = scene.control(*words)
            if "Access denied" not in told:
                raise LabError(f"mmm_control {' '.join(words)} does not tell: {told}")
        refused(scene, scene.other)
        scene.writes_go_on()
        scene.kill(scene.writer_)
        scene.wait(f"writer={scene.writer_}")
        scene.writes_go_on()
    let_in(scene, scene.other)


@scenario(servers=BOTH, longest=2)
def the_writer_has_an_old_password(scene):
    """The agent of the writer has an old password: it stays the writer, and no move closes what nobody could close."""
    with wrong_password(scene, scene.writer_):
        kept_out(scene, scene.writer_)
        refused(scene, scene.other)
        scene.writes_for(10)
    let_in(scene, scene.writer_)


@scenario(servers=BOTH, longest=2)
def the_agents_account_expires_everywhere(scene):
    """default_password_lifetime is over on all hosts at once: no server is taken for dead."""
    accounts = [f"mmm_agent@'{where}'" for where in ("localhost", *ADDRESSES.values())]
    for node in scene.nodes:
        account_sql(scene, node, "; ".join(f"ALTER USER {account} PASSWORD EXPIRE" for account in accounts))
    for node in scene.nodes:
        kept_out(scene, node)
    scene.writes_for(10)
    for node in scene.nodes:
        account_sql(scene, node, "; ".join(f"ALTER USER {account} {identified(scene)}" for account in accounts))
        let_in(scene, node)


@scenario(servers=BOTH, longest=2)
def the_agents_account_is_locked(scene):
    """ACCOUNT LOCK of the agent's account on the writer, as after an audit: the writer goes on."""
    account_sql(scene, scene.writer_, "ALTER USER mmm_agent@localhost ACCOUNT LOCK")
    kept_out(scene, scene.writer_)
    scene.writes_for(10)
    account_sql(scene, scene.writer_, "ALTER USER mmm_agent@localhost ACCOUNT UNLOCK")
    let_in(scene, scene.writer_)


@scenario(servers=BOTH, longest=37)
def the_way_out_that_a_refusal_names(scene):
    """The slave turns the agents of the others away, and the writer's server dies: nobody can prove that nothing is lost.
    mmm_control promote --accept-loss, as the refusal says, gives the writer back."""
    not_logged(scene, "slave1", renaming("mmm_agent", "hidden"))
    scene.kill(scene.writer_)
    scene.wait_for("a refusal", lambda: f"promote --accept-loss {scene.writer_}" in scene.control("why"), 60)
    told = scene.control("promote", "--accept-loss", scene.writer_)
    if f"OK: Host '{scene.writer_}' has been promoted" not in told:
        raise LabError(f"the way out is none: {told}")
    scene.wait(f"writer={scene.writer_}")
    scene.writes_go_on()
    not_logged(scene, "slave1", renaming("hidden", "mmm_agent"))
    # As the warning says: the slave checks its accounts every 30 s, and may have missed both changes.
    for node in (scene.writer_, scene.other):
        scene.run_on(node, "touch", SECRETS)
    scene.wait_for("the end of the warnings about the login", lambda: not any(
        scene.doubts(node) for node in (scene.writer_, scene.other)), 60)


def account_sql(scene, node, statement):
    """A change of accounts on one server only."""
    if node == scene.writer():
        scene.sql(node, f"SET SESSION sql_log_bin = 0; {statement}")
    else:
        not_logged(scene, node, statement)


def identified(scene):
    """The right password again, as it stands in the file of the agents."""
    password = scene.shell("M1", f"sed -n 's/^password *= *//p' {SECRETS} | head -1").strip().strip('"')
    return f"IDENTIFIED BY '{password}'"
