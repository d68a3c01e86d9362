# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""MySQL: the newest, which says source and replica, and each older series by what it does otherwise."""
import os

from .dialect import Dialect, coordinates, option_arguments, replication_of

FIRST_POSITION = 4


class MySQL(Dialect):
    program = "/usr/sbin/mysqld"
    process_names = ("mysqld",)
    unit = "mysql"
    folder = "/etc/mysql/mysql.conf.d"
    plugins = "lib/mysql/plugin"
    words = ("Source", "Replica")
    change_source = "CHANGE REPLICATION SOURCE TO"
    binlog_status = "SHOW BINARY LOG STATUS"
    wait_for_gtids = "WAIT_FOR_EXECUTED_GTID_SET"
    gtid_failures = (1, None)
    wait_for_position = "SOURCE_POS_WAIT"

    def places(self):
        tree = f"{self.prefix}/usr"
        return {"basedir": tree, "lc-messages-dir": f"{tree}/share/mysql",
                "plugin-dir": f"{tree}/{self.plugins}",
                "character-sets-dir": f"{tree}/share/mysql/charsets"}

    def small_settings(self):
        return {"innodb_redo_log_capacity": "32M", "mysqlx": "OFF"}

    def bare_settings(self):
        return {**self.small_settings(), "secure_file_priv": "NULL", "performance_schema": "OFF", "event_scheduler": "OFF"}

    def install_argv(self, datadir, directory):
        mine = {"user": "mysql", "datadir": datadir, "tmpdir": directory}
        return [self.binary, "--no-defaults", "--initialize-insecure",
                *option_arguments({**mine, **self.places(), **self.bare_settings()})]

    def replication(self, cursor):
        source, replica = self.words
        cursor.execute(f"SHOW {replica} STATUS")
        row = cursor.fetchone()
        return replication_of(row, source, replica) if row and row[f"{source}_Host"] else None

    def replicate_all(self, cursor, address, first_log, account):
        word, replica = self.words[0].upper(), self.words[1].upper()
        options = {"HOST": address, "USER": account[0], "PASSWORD": account[1],
                   "LOG_FILE": first_log, "LOG_POS": FIRST_POSITION,
                   "CONNECT_RETRY": 1, "RETRY_COUNT": 2**31 - 1, "HEARTBEAT_PERIOD": 1}
        cursor.execute(f"{self.change_source} " + ", ".join(f"{word}_{n} = %s" for n in options),
                       tuple(options.values()))
        cursor.execute(f"START {replica}")

    def position(self, cursor):
        cursor.execute("SELECT @@global.gtid_mode AS mode, @@global.gtid_executed AS executed")
        seen = cursor.fetchone()
        if seen["mode"].startswith("ON"):
            return "".join(seen["executed"].split())
        cursor.execute(self.binlog_status)
        row = cursor.fetchone()
        return f"{row['File']}:{row['Position']}" if row else ""

    def wait_for(self, cursor, position, seconds):
        """To wait for 0 seconds would be to wait for ever. NULL: the applier is not running."""
        seconds = max(1, round(seconds))
        place = coordinates(position)
        if place is None:
            cursor.execute(f"SELECT {self.wait_for_gtids}(%s, %s) AS waited", (position, seconds))
            return cursor.fetchone()["waited"] not in self.gtid_failures
        cursor.execute(f"SELECT {self.wait_for_position}(%s, %s, %s) AS waited", (*place, seconds))
        return cursor.fetchone()["waited"] not in (-1, None)


class MySQL84(MySQL):
    """As conda-forge builds it, like the two series before."""

    program = "/usr/bin/mysqld"
    plugins = "lib/plugin"
    character_set = "utf8mb4"

    def places(self):
        """conda-forge compiles another character set in than MySQL's own default."""
        return {**super().places(), "character_set_server": self.character_set}


class MySQL80(MySQL84):
    binlog_status = "SHOW MASTER STATUS"


class MySQL57(MySQL80):
    character_set = "latin1"
    words = ("Master", "Slave")
    change_source = "CHANGE MASTER TO"
    wait_for_position = "MASTER_POS_WAIT"

    def small_settings(self):
        # The shutdown of 5.7.20 waits for ever for a connection that was just being handed to a cached thread.
        return {"innodb_log_file_size": "8M", "thread_cache_size": 0}


class MySQL56(MySQL57):
    """As MySQL-MMM knew it: file and position, unless my.cnf says gtid_mode=ON."""

    program = "/mysqld"
    has_clients = False
    wait_for_gtids = "WAIT_UNTIL_SQL_THREAD_AFTER_GTIDS"
    gtid_failures = (-1, None)

    def places(self):
        return {"basedir": self.prefix, "lc-messages-dir": f"{self.prefix}/share",
                "character-sets-dir": f"{self.prefix}/share/charsets"}

    def small_settings(self):
        return {"innodb_log_file_size": "8M", "table_definition_cache": 400}

    def bare_settings(self):
        return {**self.small_settings(), "explicit_defaults_for_timestamp": 1}

    def site_settings(self):
        return {"gtid_mode": "OFF", "enforce_gtid_consistency": 0, "relay_log_recovery": 1}

    def install_argv(self, datadir, directory):
        """The package has no program for it: the server itself, fed with the statements."""
        mine = {"user": "mysql", "datadir": datadir, "tmpdir": directory, "skip-log-bin": None}
        return [self.binary, "--no-defaults", "--bootstrap",
                *option_arguments({**mine, **self.places(), **self.bare_settings()})]

    def install_input(self):
        """Anonymous accounts would take the place of USER@'%' on localhost; root needs the socket only."""
        text = "CREATE DATABASE mysql;\nUSE mysql;\n"
        for name in ("mysql_system_tables.sql", "mysql_system_tables_data.sql"):
            with open(os.path.join(self.prefix, "share", name), encoding="utf-8") as file:
                text += file.read() + "\n"
        return text + "DELETE FROM user WHERE User='' OR Host <> 'localhost';\n"

    def root_password_sql(self, password):
        return f"SET PASSWORD FOR root@localhost = PASSWORD('{password}')"
