# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The data directory as a package leaves it, with root's password and the application's account: made once for each kind of
server in a lab, and copied to the nodes."""
import contextlib
import os
import shutil
import signal
import subprocess

from . import boot, database, fetch, network, passwords, servers
from .base import CLEAN_ENV, PATIENCE, LabError, run, wait_until
from .lab import Lab
from .topology import NETWORK

INSTALL_SECONDS = 120
START_SECONDS = 30
STOP_SECONDS = 60


def _application(known):
    app = f"app@'{NETWORK}.%'"
    return ["CREATE DATABASE app", f"CREATE USER {app} IDENTIFIED BY '{known['app']}'", f"GRANT ALL ON app.* TO {app}"]


def _first_statements(kind, known):
    return [*_application(known), kind.root_password_sql(known["root"])]


def add_application(node):
    """To the data that a real package has made. Root logs in as that package has it."""
    unit = servers.of(node.lab.topology, node.name).unit
    node.run(["systemctl", "start", unit], timeout=INSTALL_SECONDS)
    node.run(["mysql", "--execute", "; ".join(["SET sql_log_bin = 0", *_application(passwords.of(node.lab))])])
    node.run(["systemctl", "stop", unit], timeout=STOP_SECONDS)


def _run_statements(socket, statements):
    with database.socket_cursor(socket) as cursor:
        for statement in statements:
            cursor.execute(statement)


def _running(lab, name, argv):
    """The command line that runs argv in a node's system, where `lab down` finds it."""
    return network.in_switch(lab, boot.system_of(lab, name).running(argv))


def _create_accounts(lab, name, directory, datadir):
    """Run a private server for as long as the account statements take."""
    kind = servers.of(lab.topology, name)
    argv = _running(lab, name, kind.bootstrap_argv(datadir, directory))
    server = subprocess.Popen(argv, env=CLEAN_ENV, stdin=subprocess.DEVNULL,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    socket = os.path.join(directory, "socket")

    def probe():
        if server.poll() is not None:
            raise LabError(f"the template's server ended at once, see {directory}/log")
        try:
            _run_statements(socket, ["SELECT 1"])  # the socket is there before it is listened to
        except database.SQL_ERRORS as error:
            return database.sql_message(error)
        return None
    try:
        wait_until(probe, START_SECONDS, "starting the template's server", 0.02)
        _run_statements(socket, _first_statements(kind, passwords.of(lab)))
        server.send_signal(signal.SIGTERM)
        server.wait(timeout=STOP_SECONDS * PATIENCE)
    except database.SQL_ERRORS as error:
        raise LabError(f"the template's accounts: {database.sql_message(error)}") from None
    except subprocess.TimeoutExpired:
        raise LabError(f"the template's server does not stop within {STOP_SECONDS} s") from None
    finally:
        server.kill()
        server.wait()


def _data(lab, name):
    return lab.path("template", servers.of(lab.topology, name).name, "data")


def _initialise(lab, name, datadir):
    kind = servers.of(lab.topology, name)
    directory = os.path.dirname(datadir)
    os.mkdir(datadir, mode=0o700)
    for path in (directory, datadir):
        shutil.chown(path, "mysql", "mysql")
    words = kind.install_input()
    run(_running(lab, name, kind.install_argv(datadir, directory)), timeout=INSTALL_SECONDS,
        shown=["initialising", kind.name], **({"input": words} if words else {}))


def _empty_data_name(lab: Lab, name: str) -> str:
    """The empty data directory takes seconds to make, so all labs share it. The version of a server that was fetched never
    changes; that of a system's own server changes with its program."""
    kind = servers.of(lab.topology, name)
    if kind.origin:
        return f"{kind.name}.data"
    system = boot.system_of(lab, name)
    return f"{kind.name}.{system.name}.{int(os.stat(system.tree + kind.binary).st_mtime)}.data"


def create(lab, name):
    """For the server of a node, unless it is there. Everything here runs in the switch's namespace, so that `lab down`
    finds it."""
    if os.path.isdir(_data(lab, name)):
        return
    directory = os.path.dirname(_data(lab, name))
    datadir = os.path.join(directory, "new")
    shutil.rmtree(directory, ignore_errors=True)
    os.makedirs(directory)
    os.chmod(lab.dir, 0o755)
    empty = fetch.obtain(_empty_data_name(lab, name), (), lambda work: _initialise(lab, name, os.path.join(work, "prefix")))
    run(["cp", "-a", "--reflink=auto", "--sparse=always", empty, datadir])
    shutil.chown(directory, "mysql", "mysql")
    _create_accounts(lab, name, directory, datadir)
    with contextlib.suppress(FileNotFoundError):
        os.unlink(os.path.join(datadir, "auto.cnf"))  # each server makes up an identity of its own
    os.rename(datadir, _data(lab, name))


def fill_datadir(node, target):
    """Make the data directory of a server that does not run as of a new installation."""
    with os.scandir(target) as entries:
        for entry in [entry for entry in entries if entry.name != "lost+found"]:
            if entry.is_dir(follow_symlinks=False):
                shutil.rmtree(entry.path)
            else:
                os.unlink(entry.path)
    run(["cp", "-a", "--reflink=auto", "--sparse=always", os.path.join(_data(node.lab, node.name), "."), f"{target}/"])
