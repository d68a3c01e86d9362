# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The systems that nodes run: the machine's own, and other releases, each in a tree that is made once."""
import dataclasses
import grp
import os
import pwd
import shutil

from . import debian_tree, fetch
from .base import LabError, UsageError, run
from .dialect import servers_directory
from .fetch_debian import KEYRING, Apt, debian_mirror
from .topology import HOST

# What a node needs besides the database, and what a compilation wants that debian/control does not name.
PACKAGES = ("ccache, corosync, crmsh, e2fsprogs, iproute2, iputils-ping, logrotate, mariadb-backup, mariadb-server, nftables, "
            "openssh-server, openssl, pacemaker, pacemaker-cli-utils, pcs, procps, python3, python3-pymysql, resource-agents, sudo, "
            "snmp, snmpd, snmptrapd")
# The same with nothing of MariaDB, and with the libraries of our programs.
WITHOUT_MARIADB = ("corosync, e2fsprogs, iproute2, iputils-ping, libmicrohttpd12, libnl-3-200, libsnmp40, logrotate, nftables, "
                   "openssl, pacemaker, pacemaker-cli-utils, pcs, procps, python3, python3-pymysql, systemd, zstd")
SERVER_PACKAGE = "/usr/share/mmm-lab/mysql-server.deb"  # each node installs it for itself
# Accounts of the packages: they own files on the nodes' disks, which outlast a node's system.
OWNERS = (("haclient", "hacluster"), ("mysql", "mysql"))  # (group, user)
PARTS = ("etc", "var/cache/apt", "var/lib", "usr")        # usr is last: until then the machine's own `mount` is used
ENTER = 'tree=$1; shift; for part in $0; do mount --bind "$tree/$part" "/$part"; done; exec "$@"'


@dataclasses.dataclass(frozen=True)
class System:
    """A system; without a codename it is the machine's own. server: the kind that its packages bring.
    mysql_from: the suite whose packages of MySQL it has in place of MariaDB's."""
    name: str
    server: str
    codename: str = ""
    mysql_from: str = ""

    @property
    def has_own_build(self):
        """The programs that are built on the machine do not run there."""
        return bool(self.codename) and not self.mysql_from

    @property
    def tree(self):
        """Where it is; empty for the machine's own."""
        return os.path.join(servers_directory(), self.name) if self.codename else ""

    def running(self, argv):
        """The command line that runs argv with this system's programs and libraries, and the machine's other files."""
        if not self.tree:
            return argv
        return ["unshare", "--mount", "--propagation", "private", "--", "sh", "-ec", ENTER, " ".join(PARTS), self.tree, *argv]

    def ensure(self):
        """Makes the tree if it is not there."""
        if self.codename:
            fetch.obtain(self.name, ("debootstrap", "apt-get"), self._build)

    def _build(self, work):
        if not os.path.exists(KEYRING):
            raise LabError(f"there is no {KEYRING} (package debian-archive-keyring)")
        tree = os.path.join(work, "prefix")
        debian_tree.bootstrap(tree, self.codename, debian_mirror())
        for group, user in OWNERS:
            gid, uid = str(grp.getgrnam(group).gr_gid), str(pwd.getpwnam(user).pw_uid)
            run(debian_tree.entering(tree, ["groupadd", "--system", "--gid", gid, group]))
            run(debian_tree.entering(tree, ["useradd", "--system", "--uid", uid, "--gid", gid, "--no-create-home", user]))
        debian_tree.install(tree, WITHOUT_MARIADB if self.mysql_from else PACKAGES)
        if self.mysql_from:
            self._add_mysql(work, tree)

    def _add_mysql(self, work, tree):
        """With the libraries that it needs of its suite. The server's scripts need a newer systemd-sysusers, too."""
        with open(os.path.join(tree, "var/lib/dpkg/status"), encoding="utf-8") as status:
            apt = Apt(os.path.join(work, "apt"), self.codename, self.mysql_from, status=status.read())
        planned = apt.plan(("mysql-server", "libmysqlclient24"))
        if not planned["mysql-server"].startswith(self.server.removeprefix("mysql-") + "."):
            raise LabError(f"{self.server} is not in {self.mysql_from} any more: there is {planned['mysql-server']}")
        debs = {os.path.basename(deb).split("_")[0]: deb for deb in apt.download([*planned, "systemd-standalone-sysusers"])}
        os.makedirs(os.path.dirname(tree + SERVER_PACKAGE))
        shutil.copy(debs.pop("mysql-server"), tree + SERVER_PACKAGE)
        sysusers = debs.pop("systemd-standalone-sysusers")
        debian_tree.install_files(tree, debs.values())
        run(["dpkg-deb", "-x", sysusers, os.path.join(work, "sysusers")])
        shutil.copy(os.path.join(work, "sysusers/usr/bin/systemd-sysusers"), os.path.join(tree, "usr/bin"))


SYSTEMS = {system.name: system for system in (System(HOST, "mariadb-10.11"), System("debian-13", "mariadb-11.8", "trixie"),
                                              System("debian-12-mysql", "mysql-9.7", "bookworm", mysql_from="sid"))}


def system(name):
    if name not in SYSTEMS:
        raise UsageError(f"system '{name}' is not supported (supported: {' '.join(SYSTEMS)})")
    return SYSTEMS[name]
