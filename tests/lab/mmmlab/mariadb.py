# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""MariaDB 10.5 and later, as Debian packages it."""
from .dialect import Dialect, option_arguments, replication_of


class MariaDB(Dialect):
    program = "/usr/sbin/mariadbd"
    process_names = ("mariadbd", "mysqld")
    unit = "mariadb"
    folder = "/etc/mysql/mariadb.conf.d"

    def places(self):
        if not self.prefix:
            return {}
        return {"lc-messages-dir": f"{self.prefix}/usr/share/mysql",
                "plugin-dir": f"{self.prefix}/usr/lib/mysql/plugin",
                "character-sets-dir": f"{self.prefix}/usr/share/mysql/charsets"}

    def small_settings(self):
        return {"innodb_log_file_size": "32M"}

    def install_argv(self, datadir, directory):
        """The server must not share its tmpdir: one that starts removes the temporary tables of
        all others, as left behind by a crash."""
        basedir = [f"--basedir={self.prefix}/usr"] if self.prefix else []
        return [f"{self.prefix}/usr/bin/mariadb-install-db", "--no-defaults", *basedir,
                "--user=mysql", f"--datadir={datadir}", f"--tmpdir={directory}", "--skip-test-db",
                *option_arguments({**self.places(), **self.bare_settings()})]

    def replication(self, cursor):
        cursor.execute("SHOW ALL SLAVES STATUS")
        rows = [row for row in cursor.fetchall() if row["Master_Host"]]
        return replication_of(rows[0], "Master", "Slave") if rows else None

    def position(self, cursor):
        cursor.execute("SELECT @@global.gtid_current_pos AS position")
        return cursor.fetchone()["position"]

    def position_for_replicas(self, cursor):
        """A master that has caught up from a slave has left out what the slave wrote itself: that domain is in no log of the master."""
        cursor.execute("SELECT @@global.gtid_binlog_pos AS logged")
        domains = {gtid.partition("-")[0] for gtid in cursor.fetchone()["logged"].split(",")}
        return ",".join(gtid for gtid in self.position(cursor).split(",") if gtid.partition("-")[0] in domains)

    def wait_for(self, cursor, position, seconds):
        cursor.execute("SELECT MASTER_GTID_WAIT(%s, %s) AS waited", (position, seconds))
        return cursor.fetchone()["waited"] == 0
