# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A workload with every kind of statement and every engine, chosen by a seed, and what tells its states apart.

`run(statements)` executes them in one session, and gives the rows of the last one as tuples of text."""
import random
import time

TABLES = ("SELECT TABLE_SCHEMA, TABLE_NAME, IFNULL(ENGINE, 'view') FROM information_schema.TABLES "
          "WHERE TABLE_SCHEMA LIKE 'shop%' ORDER BY 1, 2")
DEFINITIONS = (
    "SELECT SCHEMA_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME LIKE 'shop%'",
    "SELECT TABLE_NAME, COLUMN_NAME FROM information_schema.COLUMNS WHERE TABLE_SCHEMA LIKE 'shop%'",
    "SELECT TRIGGER_NAME FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = 'shop'",
    "SELECT name FROM mysql.event", "SELECT name FROM mysql.proc WHERE db = 'shop'",
    "SELECT User, Host FROM mysql.user",
    "SELECT User, Db, Select_priv FROM mysql.db")
OF_MYSQL_8 = {"SELECT name FROM mysql.event": "SELECT EVENT_NAME FROM information_schema.EVENTS",
              "SELECT name FROM mysql.proc WHERE db = 'shop'":
              "SELECT ROUTINE_NAME FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = 'shop'"}
AWKWARD = r"CONCAT('it''s \\ a `line`\r\n\\! true\nDELIMITER ;', CHAR(0))"


def next_second():
    """Gives a second that has just begun: what was done before is of earlier ones."""
    second = int(time.time()) + 1
    time.sleep(second - time.time() + 0.02)  # the clock is what is waited for
    return second


def state_of(run, kind):
    """All that the workload changes. The rows of MEMORY tables are in no backup."""
    asks_dictionary = kind.startswith("mysql-") and not kind.startswith("mysql-5")
    tables = run([TABLES])
    counted = [f"`{schema}`.`{name}`" for schema, name, engine in tables if engine not in ("view", "MEMORY")]
    sums = run([" UNION ALL ".join(
        f"SELECT '{table}', COUNT(*), IFNULL(SUM(CRC32(CONCAT_WS('-', i, s))), 0) FROM {table}" for table in counted)])
    return [tables, sums, *(sorted(run([OF_MYSQL_8.get(each, each) if asks_dictionary else each])) for each in DEFINITIONS)]


class Workload:
    def __init__(self, seed, kind, without_engines=()):
        self._random, self._number = random.Random(seed), 0
        self._is_mariadb, self._kind = kind.startswith("mariadb"), kind
        self._engines = [engine for engine in ("InnoDB", "MyISAM", "CSV", "MEMORY", "Aria" if self._is_mariadb else "ARCHIVE")
                         if engine not in without_engines]
        self._kinds = [getattr(self, name) for name in dir(self) if name.startswith("_do_")]

    def beginning(self):
        return ["CREATE DATABASE shop",
                *(f"CREATE TABLE shop.{engine.lower()}_rows (i INT NOT NULL, s VARCHAR(200) NOT NULL) ENGINE={engine}"
                  for engine in self._engines),
                "CREATE TABLE shop.orders (i INT PRIMARY KEY AUTO_INCREMENT, s LONGBLOB) ENGINE=InnoDB",
                *self._do_rows()]

    def round(self):
        """Each kind once, in another order each time."""
        statements = []
        for kind in self._random.sample(self._kinds, len(self._kinds)):
            self._number += 1
            statements += kind()
        return statements

    def _value(self):
        return self._random.randrange(1_000_000)

    def _do_rows(self):
        return [f"INSERT INTO shop.{engine.lower()}_rows VALUES ({self._value()}, 'a'), ({self._value()}, 'b')"
                for engine in self._engines]

    def _do_changes(self):
        return [statement for engine in self._engines if engine != "ARCHIVE" for statement in (
            f"UPDATE shop.{engine.lower()}_rows SET i = i + 1",
            f"DELETE FROM shop.{engine.lower()}_rows WHERE i % 7 = {self._value() % 7}")]

    def _do_a_transaction(self):
        return ["BEGIN", f"INSERT INTO shop.orders (s) VALUES ({AWKWARD})", "SAVEPOINT a",
                "DELETE FROM shop.orders", "ROLLBACK TO a", f"REPLACE INTO shop.orders VALUES (1, '{self._value()}')", "COMMIT",
                "BEGIN", "DELETE FROM shop.orders", "ROLLBACK"]

    def _do_two_phases(self):
        name = f"'x{self._number}'"
        return [f"XA START {name}", f"INSERT INTO shop.orders (s) VALUES ({name})", f"XA END {name}", f"XA PREPARE {name}",
                f"XA COMMIT {name}"]

    def _do_tables(self):
        name, engine = f"shop.`t {self._number}`", self._random.choice(["InnoDB", "MyISAM"])
        return [f"CREATE TABLE shop.made (i INT, s VARCHAR(200)) ENGINE={engine}",
                "INSERT INTO shop.made SELECT i, s FROM shop.innodb_rows", f"RENAME TABLE shop.made TO {name}",
                f"ALTER TABLE {name} ADD COLUMN c{self._number} INT, ADD INDEX (i)", f"ANALYZE TABLE {name}",
                f"CREATE TABLE shop.gone LIKE {name}", "TRUNCATE shop.gone", "DROP TABLE shop.gone",
                *([] if self._kind == "mysql-5.7" else
                  [f"CREATE TABLE shop.selected{self._number} ENGINE=InnoDB AS SELECT i, s FROM shop.innodb_rows"])]

    def _do_a_schema(self):
        name = f"shop{self._number}"
        return [f"CREATE DATABASE {name}",
                f"CREATE TABLE {name}.parted (i INT PRIMARY KEY, s TEXT) ENGINE=InnoDB PARTITION BY HASH (i) PARTITIONS 2",
                f"INSERT INTO {name}.parted VALUES (1, 'one'), (2, 'two')",
                *([f"DROP DATABASE {name}"] if self._value() % 2 else [])]

    def _do_accounts(self):
        name = f"clerk{self._number}@localhost"
        return [f"CREATE USER {name} IDENTIFIED BY 'S3cret-{self._value()}'", f"GRANT SELECT, INSERT ON shop.* TO {name}",
                f"REVOKE INSERT ON shop.* FROM {name}", "FLUSH PRIVILEGES", *([f"DROP USER {name}"] if self._value() % 3 == 0 else [])]

    def _do_programs(self):
        number = self._number
        return [f"CREATE VIEW shop.v{number} AS SELECT i FROM shop.orders",
                f"CREATE PROCEDURE shop.p{number}() INSERT INTO shop.orders (s) VALUES (UUID())", f"CALL shop.p{number}()",
                f"CREATE TRIGGER shop.r{number} BEFORE UPDATE ON shop.innodb_rows FOR EACH ROW SET NEW.s = '{number}'",
                f"CREATE EVENT shop.e{number} ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DO DO 1"]

    def _do_what_only_this_server_has(self):
        if self._is_mariadb:
            return ["SET SESSION binlog_format = STATEMENT", "SET @word = 'by statement'",
                    "INSERT INTO shop.orders (s) VALUES (CONCAT(@word, RAND()))", "SET SESSION binlog_format = ROW"]
        if self._kind == "mysql-5.7":
            return []
        tagged = self._kind != "mysql-8.0"
        return ["SET SESSION binlog_transaction_compression = ON", *(["SET gtid_next = 'AUTOMATIC:shop'"] if tagged else []),
                "INSERT INTO shop.orders (s) VALUES (REPEAT('packed', 100))", "SET gtid_next = 'AUTOMATIC'",
                "SET SESSION binlog_transaction_compression = OFF"]
