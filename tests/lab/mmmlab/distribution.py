# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A node as the packages of a kind of server leave it: programs in /usr, a unit, the distribution's option files.

The system's own MariaDB is there already. Another server stays in its tree, and the node's /usr gets links to it.
"""
import contextlib
import glob
import os
import re
import shutil

from . import boot, systems
from .base import write_file
from .dialect import DATADIR, SMALL, SOCKET, option_file

PROGRAM = re.compile(r"maria(db|backup)|mbstream|mysql|my_print_defaults")
SERVER_PROGRAM = re.compile(r"mariadbd$|mysqld$|maria(db-)?backup|mbstream")
UNITS = "/usr/lib/systemd/system"
SERVER_ZONE = "+08:00"  # not that of the hosts, as at many sites
PACKAGE_SECONDS = 240
# Servers in trees of their own have no option files. These have the settings of Debian's and Ubuntu's mysql-server.
MYSQL_INCLUDES = "!includedir /etc/mysql/conf.d/\n!includedir /etc/mysql/mysql.conf.d/\n"
MYSQL_SETTINGS = {"user": "mysql", "pid-file": "/run/mysqld/mysqld.pid", "socket": SOCKET, "datadir": DATADIR,
                  "bind-address": "127.0.0.1", "log_error": "/var/log/mysql/error.log", "max_binlog_size": "100M"}


def _programs(tree):
    """{where a package would put it: where it is} of the database's programs in a tree."""
    found = glob.glob(f"{tree}/usr/bin/*") + glob.glob(f"{tree}/usr/sbin/*")
    return {path.removeprefix(tree): path for path in found if PROGRAM.match(os.path.basename(path))}


def _remove(path):
    with contextlib.suppress(FileNotFoundError):
        os.unlink(path)


def _link(node, path, target):
    _remove(node.root(path))
    os.symlink(target, node.root(path))


def _restore_own_programs(node, tree):
    """The system's own programs lie below the links of another server, out of the node's sight."""
    for path in _programs(node.root("")):
        if os.path.islink(node.root(path)) and os.readlink(node.root(path)).startswith(os.sep):
            _remove(node.root(path))
            with contextlib.suppress(FileNotFoundError):
                shutil.copy2(tree + path, node.root(path), follow_symlinks=False)


def _install_mariadb(node, kind):
    tree = kind.prefix or boot.system_of(node.lab, node.name).tree
    _restore_own_programs(node, boot.system_of(node.lab, node.name).tree)
    for path, target in _programs(tree).items() if kind.prefix else ():
        _link(node, path, target)
    shutil.copy(f"{tree}{kind.folder}/50-server.cnf", node.root(kind.folder))


def _install_mysql(node, kind):
    """MariaDB's programs go, but for the clients where the tree has none."""
    for path in _programs(node.root("")):
        if kind.has_clients or SERVER_PROGRAM.match(os.path.basename(path)):
            _remove(node.root(path))
    for path, target in {**_programs(kind.prefix), "/usr/sbin/mysqld": kind.binary}.items():
        if target != kind.binary or path == "/usr/sbin/mysqld":
            _link(node, path, target)
    for path in glob.glob(node.root(f"{UNITS}/mariadb*")) + glob.glob(node.root(f"{UNITS}/mysql*")):
        if not os.path.isdir(path):
            _remove(path)
    write_file(node.root(f"{UNITS}/{kind.unit}.service"), "# tests/lab/systemctl stands in for systemd\n")
    write_file(node.root("/etc/mysql/my.cnf"), MYSQL_INCLUDES)
    write_file(node.root(f"{kind.folder}/mysqld.cnf"), option_file(MYSQL_SETTINGS))
    write_file(node.root("/etc/mysql/conf.d/mysql.cnf"), option_file({"socket": SOCKET}, "client"))
    node.run(["install", "-d", "-o", "mysql", "-g", "mysql", "-m", "700", "/var/lib/mysql-files"])


def remove_programs(node):
    """Of the database: its server and its clients."""
    for path in _programs(node.root("")):
        _remove(node.root(path))


def install(node, kind):
    """In place of the server that the node has. Its data and the option files of others stay."""
    (_install_mariadb if kind.unit == "mariadb" else _install_mysql)(node, kind)
    settings = {**kind.places(), **SMALL, **kind.small_settings(), "default_time_zone": SERVER_ZONE}
    write_file(node.root(f"{kind.folder}/y-lab.cnf"), option_file(settings))


def install_package(node, kind):
    """By the package's own scripts. The lab's option file only makes the server small: it names no place of the package."""
    write_file(node.root(f"{kind.folder}/y-lab.cnf"), option_file({**SMALL, **kind.small_settings()}))
    node.run(["install", "-d", "-o", "mysql", "-g", "mysql", SMALL["tmpdir"]])
    node.run(["env", "DEBIAN_FRONTEND=noninteractive", "unshare", "--mount", "sh", "-ec",
              'mount -t tmpfs tmpfs /var/cache; dpkg --install "$0"',  # debconf's files there are the machine's
              systems.SERVER_PACKAGE], timeout=PACKAGE_SECONDS)
