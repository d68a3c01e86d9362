# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""New versions of the database."""
import contextlib
import glob
import json
import shutil
import subprocess
import tempfile

from support.lab_cluster import LabError

from faults.everyday.own_log import follows_on
from faults.scenario import MARIADB, MYSQL, scenario


def set_standby(scene, node, on):
    helper = next(other for other in scene.nodes if other != node)
    scene.run_on(helper, "pcs", "node", "standby" if on else "unstandby", node)
    scene.wait(f"mysqld={node}:{'down' if on else 'up'}", 180)


@contextlib.contextmanager
def standby(scene, node):
    """docs/runbooks.md, rolling upgrade."""
    set_standby(scene, node, on=True)
    yield
    set_standby(scene, node, on=False)


@scenario(servers=(MYSQL,), longest=4, moves=2)
def mysql_upgrades_its_tables(scene):
    """upgrade=FORCE, as MySQL does by itself with a new version, host by host, the writer last."""
    for node in ("slave1", scene.other, scene.writer_):
        with scene.work("a start with upgrade=FORCE", node):
            if node == scene.writer():
                scene.move_to(scene.other)
            with standby(scene, node):
                scene.shell(node, "cp /etc/mysql/my.cnf /etc/mysql/my.cnf.usual; printf '[mysqld]\\nupgrade=FORCE\\n' >>/etc/mysql/my.cnf")
            scene.shell(node, "mv /etc/mysql/my.cnf.usual /etc/mysql/my.cnf")
    scene.run_on("slave1", "mmm_control", "--strict", "restart", "--all", within=400)  # status asks for it: my.cnf has changed


# What the postinst of Ubuntu's mysql-server-8.0 has a server of its own execute, while root needs no password.
UBUNTUS_SCRIPT = """cat >/var/lib/mysql-files/init <<'end'
USE mysql;
ALTER USER 'root'@'localhost' IDENTIFIED WITH 'caching_sha2_password' BY '{password}';
CREATE USER IF NOT EXISTS 'debian-sys-maint'@'localhost' IDENTIFIED BY 'x,y';
GRANT ALL ON *.* TO 'debian-sys-maint'@'localhost' WITH GRANT OPTION;
SHUTDOWN;
end
mysqld --user=mysql --init-file=/var/lib/mysql-files/init --skip-networking --socket=/run/mysqld/upgrade.sock --pid-file=/run/mysqld/upgrade.pid
"""


@scenario(servers=(MYSQL,), longest=3, moves=2, spoils=True)
def ubuntus_package_sets_up_its_accounts(scene):
    """Ubuntu's package starts a server at each upgrade, and logs statements about root and debian-sys-maint in it. Both masters go
    through that, are not quarantined, and become the writer afterwards."""
    password = json.loads(scene.lab_file("passwords.json"))["root"]
    for node, helper in ((scene.other, scene.writer_), (scene.writer_, scene.other)):
        with standby(scene, node):
            scene.shell(node, UBUNTUS_SCRIPT.format(password=password), within=180)
        scene.logs(node, "changed no replicated data: ALTER USER")
        scene.wait(f"state={node}:ONLINE")
        follows_on(scene, node)
        scene.move_to(node)
        scene.wait(f"replicates={helper}:{node}")


LATER_SERIES = {"mariadb-10.5": ("mariadb-10.11",), "mariadb-10.11": ("mariadb-11.8",), "mysql-5.7": ("mysql-8.0", "mysql-8.4"),
                "mysql-8.0": ("mysql-8.4",)}
OLD_LOGINS = "printf '[mysqld]\\nloose_mysql_native_password = ON\\n' >/etc/mysql/mysql.conf.d/zzz-logins.cnf"


def has_shut_down_cleanly(scene, node):
    log = scene.lab("logs", node)
    return log.rfind("Shutdown complete") > log.rindex("ready for connections")


def upgrade_host(scene, node, series, is_frozen):
    """docs/runbooks.md, rolling upgrade of the database."""
    with standby(scene, node):
        if is_frozen:
            assert not has_shut_down_cleanly(scene, node), f"the log of {node} does not show that its server was killed"
            set_standby(scene, node, on=False)
            scene.wait(f"state={node}:ONLINE")
            set_standby(scene, node, on=True)
        assert has_shut_down_cleanly(scene, node), f"the server of {node} was killed"
        scene.lab("upgrade", node, series, within=900)
        if series == "mysql-8.4":
            scene.shell(node, OLD_LOGINS)
    if scene.is_mariadb:
        scene.shell(node, "mariadb-upgrade --skip-write-binlog >/var/log/upgrade.log 2>&1", within=300)
    told = scene.run_on(node, "mmm_config", "host", "--yes")
    assert f"{node} is ready" in told, told
    follows_on(scene, node)


def upgrade_cluster(scene, series, frozen=None):
    """The slave, the other master, then the writer after a move. Each pair of versions replicates under writes for a while."""
    writer, other = scene.masters()
    for node in ("slave1", other, writer):
        with scene.work(f"upgrade to {series}", node):
            if node == writer:
                scene.move_to(other)
            upgrade_host(scene, node, series, is_frozen=node == frozen)
    versions = {scene.sql(node, "SELECT VERSION()") for node in scene.nodes}
    assert all(version.startswith(f"{series.partition('-')[2]}.") for version in versions), f"versions: {versions}"
    for node in scene.nodes:
        told = scene.shell(node, "crm_resource --resource mysql --validate=10 2>&1")
        assert "returned 0 (" in told and "WARNING" not in told, told


@scenario(servers=("mariadb-10.5", MARIADB, MYSQL), longest=4, moves=1, spoils=True)
def a_new_release_host_by_host(scene):
    """The next series, as docs/runbooks.md says: MariaDB 10.5 to 10.11, 10.11 to 11.8, MySQL 8.0 to 8.4."""
    upgrade_cluster(scene, *LATER_SERIES[scene.server])


@scenario(servers=("mysql-5.7",), longest=3, moves=2, spoils=True)
def two_new_releases_host_by_host(scene):
    """MySQL 5.7 to 8.0, and on to 8.4 with the accounts of 5.7. The slave's server hangs at its first stop. In the end a host can be cloned."""
    # Without maintenance mode the cluster would restart the frozen server before a slow pcs has ordered the standby.
    scene.run_on("M1", "pcs", "property", "set", "maintenance-mode=true")
    scene.run_on("M1", "pcs", "node", "standby", "slave1")
    scene.lab("mysqld", "slave1", "freeze")
    scene.run_on("M1", "pcs", "property", "set", "maintenance-mode=")
    first, second = LATER_SERIES[scene.server]
    upgrade_cluster(scene, first, frozen="slave1")
    upgrade_cluster(scene, second)
    scene.run_on(scene.writer(), "mmm_clone", "slave1", within=300)


PACKAGES = ("mariadb-server", "mariadb-server-core")


@contextlib.contextmanager
def packages():
    """The files of the packages that are installed."""
    folder = tempfile.mkdtemp(prefix="mmm-packages-")
    done = subprocess.run(["apt-get", "-qq", "-o", "APT::Sandbox::User=root", "download", *PACKAGES], cwd=folder, check=False,
                          capture_output=True, text=True, stdin=subprocess.DEVNULL, timeout=120)
    try:
        if done.returncode:
            raise LabError(f"apt-get download: {done.stderr.strip()}")
        yield " ".join(sorted(glob.glob(f"{folder}/*.deb")))
    finally:
        shutil.rmtree(folder)


@scenario(servers=(MARIADB,), longest=3)
def unattended_upgrades(scene):
    """The packages of the server are installed again on each host while it serves, as unattended-upgrades does it, with all that
    their scripts do: the servers run on."""
    with packages() as files:
        for node in ("slave1", scene.other, scene.writer_):
            with scene.work("dpkg --install", node):
                scene.shell(node, f"DEBIAN_FRONTEND=noninteractive dpkg --install {files} >/var/log/dpkg-run.log 2>&1", within=180)
                scene.writes_for(5)
