# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What every kind of database server has: its programs, its files, what makes it small. Pure."""
import os

SOCKET = "/run/mysqld/mysqld.sock"
RPM_SOCKET = "/var/lib/mysql/mysql.sock"  # on a node that a test has laid out as RPMs do
DATADIR = "/var/lib/mysql"
DEFAULT_SERVERS = "/var/cache/mmm-lab"

# Many servers share one machine. Their /tmp would be the same, and a server that starts removes the temporary tables
# that it finds, as left behind by a crash.
SMALL = {
    "tmpdir": "/run/mysqld",
    "innodb_buffer_pool_size": "32M",
    "key_buffer_size": "1M",
    "max_connections": 100,
}


def servers_directory():
    """Where fetched servers are kept; outlasts labs and may be shared by all of them."""
    return os.path.abspath(os.environ.get("MMM_LAB_SERVERS") or DEFAULT_SERVERS)


def same_name(name):
    """Servers read - and _ in the name of an option alike."""
    return name.replace("-", "_").lower()


def overridden(settings, changes):
    """Settings with NAME=VALUE texts applied: a known name gets the value, a new one is added."""
    result = dict(settings)
    for change in changes:
        name, _, value = change.partition("=")
        known = next((n for n in result if same_name(n) == same_name(name)), name)
        result[known] = value
    return result


def option_lines(settings):
    """Lines of an option file; a value of None is a name that stands alone."""
    return [name if value is None else f"{name} = {value}" for name, value in settings.items()]


def option_file(settings, group="mysqld"):
    """The text of an option file with one group."""
    return "\n".join([f"[{group}]", *option_lines(settings)]) + "\n"


def option_arguments(settings):
    """Settings as arguments of a server."""
    return [f"--{name}" if value is None else f"--{name}={value}"
            for name, value in settings.items()]


class Dialect:
    """A kind of server. Which SQL it understands say the subclasses.

    origin tells where to get it (see fetch.py); without one it is what the host has installed.
    """

    program = ""             # below the prefix, or the host's own path
    process_names = ()
    unit = ""                # of systemd, as the distribution's package calls it
    folder = ""              # where the distribution's my.cnf looks for the server's option files
    has_clients = True       # the prefix has the client programs too

    def __init__(self, name, origin=None):
        self.name = name
        self.origin = origin

    @property
    def prefix(self):
        """The tree the server lives in; empty for the host's own."""
        return os.path.join(servers_directory(), self.name) if self.origin else ""

    @property
    def binary(self):
        return self.prefix + self.program

    @property
    def programs(self):
        """What is held down by `lab mysqld NODE stop`."""
        return [self.binary]

    def places(self):
        """Settings that name what else is in the prefix: the compiled in paths are the host's."""
        return {}

    def small_settings(self):
        """What makes this kind small, beyond SMALL."""
        return {}

    def site_settings(self):
        """What the users of this kind have in a file of their own."""
        return {}

    def bare_settings(self):
        """What a server needs whose only purpose is to make the data directory."""
        return self.small_settings()

    def install_argv(self, datadir, directory):
        """The command that fills an empty data directory."""
        raise NotImplementedError

    def install_input(self):
        """What that command reads from its standard input, or None."""
        return None

    def bootstrap_argv(self, datadir, directory):
        """A server nobody but the lab reaches and that writes no binlog, to make accounts in."""
        mine = {"user": "mysql", "datadir": datadir, "socket": f"{directory}/socket",
                "pid-file": f"{directory}/pid", "tmpdir": directory,
                "log-error": f"{directory}/log", "skip-networking": None, "skip-log-bin": None}
        return [self.binary, "--no-defaults",
                *option_arguments({**mine, **self.places(), **self.bare_settings()})]

    def root_password_sql(self, password):
        """After this statement root gets in by no other way."""
        return f"ALTER USER root@localhost IDENTIFIED BY '{password}'"

    def replication(self, cursor):
        """What the server replicates: None, or source, io, sql, lag, the first error, and, when
        positions are coordinates, what it has executed in its source's (else None)."""
        raise NotImplementedError

    def replicate_all(self, cursor, address, first_log, account):
        """Start replication from the first event of a source's first binlog, as an operator does
        once when servers replicate by file and position. account: (user, password)."""
        raise NotImplementedError

    def position(self, cursor):
        """What the server holds, as one line: GTIDs, or the end of its binlog as FILE:POSITION."""
        raise NotImplementedError

    def position_for_replicas(self, cursor):
        """What of its position the server can hand on."""
        return self.position(cursor)

    def wait_for(self, cursor, position, seconds):
        """Wait until the server has executed a position; False on time-out. Coordinates mean
        something only to a replica of the server that they are of."""
        raise NotImplementedError


def coordinates(position):
    """(file, position) of FILE:POSITION; None when it is GTIDs."""
    file, colon, number = position.rpartition(":")
    looks = colon and number.isdigit() and "." in file  # no GTID set has a dot
    return (file, int(number)) if looks else None


def replication_of(row, source, replica):
    """A row of SHOW SLAVE or REPLICA STATUS; source and replica are the words in its columns."""
    executed = f"{row[f'Relay_{source}_Log_File']}:{row[f'Exec_{source}_Log_Pos']}"
    by_gtid = str(row.get("Auto_Position", row.get("Using_Gtid", ""))) not in ("0", "No", "")
    return {"source": row[f"{source}_Host"], "io": row[f"{replica}_IO_Running"],
            "sql": row[f"{replica}_SQL_Running"], "lag": row[f"Seconds_Behind_{source}"],
            "error": row["Last_SQL_Error"] or row["Last_IO_Error"],
            "executed": None if by_gtid else executed}
