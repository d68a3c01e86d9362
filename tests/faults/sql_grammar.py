# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes schemas and statements by chance, from a seed. Pure.

All tables have the same columns, so that any statement fits any table, and differ in all else. Values come from small
ranges, so that statements meet each other's rows. Many statements fail with a duplicate key or a deadlock, as an
application's do. A few combinations are left out, because the servers cannot replicate them (docs/reliability.md)."""
import random

SCHEMA = "anysql"
TABLES = 6
# A seed takes some of them, because one feature's faults can hide those of another.
FEATURES = ("foreign_keys", "triggers", "generated", "partitions", "full_text", "savepoints", "xa", "temporary", "ddl",
            "sequences", "myisam")
OF_MARIADB = {"sequences"}
COLLATIONS = ("utf8mb4_general_ci", "utf8mb4_unicode_ci", "utf8mb4_bin", "latin1_swedish_ci")
UNIQUE_KEYS = ("UNIQUE (a)", "UNIQUE (s)", "UNIQUE (s(6))", "UNIQUE (a, b)", "UNIQUE (b, s(7))", "UNIQUE (body(8))")
OTHER_KEYS = ("KEY (b)", "KEY (s(4), a)", "KEY (a DESC)")
COLUMNS = "a, b, s, body, j, parent"


def features_of(server):
    return [name for name in FEATURES if server.startswith("mariadb") or name not in OF_MARIADB]


def choose_features(seed, server):
    chance = random.Random(f"features {seed}")
    chosen = [name for name in features_of(server) if chance.random() < (0.2 if name == "myisam" else 0.55)]
    return [name for name in chosen if name != "xa" or "myisam" not in chosen or server.startswith("mariadb")]


class Schema:
    """`statements` makes it."""

    def __init__(self, seed, features, server):
        self._chance = random.Random(f"schema {seed}")
        self._features = features
        self.is_mariadb = server.startswith("mariadb")
        self._has_only_hash_scan = server.startswith(("mysql-8.4", "mysql-9"))
        self._parents = []
        self.without_transactions = set()
        self.partitioned = []
        self.statements = [f"CREATE DATABASE {SCHEMA}", f"USE {SCHEMA}",
                           "CREATE TABLE audit (id BIGINT AUTO_INCREMENT PRIMARY KEY, what VARCHAR(40), a INT)"]
        if "sequences" in features:
            self.statements.append(f"CREATE SEQUENCE numbers CACHE {self._chance.choice((0, 5, 1000))}")
        for number in range(TABLES):
            self._add_table(f"t{number}")

    def _has(self, feature, share):
        return feature in self._features and self._chance.random() < share

    def _add_table(self, name):
        chance = self._chance
        parts = ["id BIGINT NOT NULL AUTO_INCREMENT", "a INT", "b INT NOT NULL DEFAULT 0",
                 f"s VARCHAR(40) COLLATE {chance.choice(COLLATIONS)}", "body TEXT", "j JSON", "parent BIGINT"]
        if self._has("partitions", 0.3):
            parts.append("PRIMARY KEY (id, b)")
            options = chance.choice(("PARTITION BY HASH (b) PARTITIONS 3",
                                     "PARTITION BY RANGE (b) (PARTITION p0 VALUES LESS THAN (4), "
                                     "PARTITION p1 VALUES LESS THAN MAXVALUE)"))
            self.partitioned.append(name)
        elif self._has("myisam", 0.4):
            parts += ["PRIMARY KEY (id)", chance.choice(UNIQUE_KEYS)]
            options = f"ENGINE={chance.choice(('MyISAM', 'Aria')) if self.is_mariadb else 'MyISAM'}"
            self.without_transactions.add(name)
        else:
            parts += self._keys_of_innodb(name)
            options = ""
        self.statements.append(f"CREATE TABLE {name} ({', '.join(parts)}) {options}")
        if name not in self.without_transactions and self._has("triggers", 0.5):
            self.statements.append(chance.choice((
                f"CREATE TRIGGER {name}_ai AFTER INSERT ON {name} FOR EACH ROW "
                f"INSERT INTO audit (what, a) VALUES (UUID(), NEW.a)",
                f"CREATE TRIGGER {name}_bu BEFORE UPDATE ON {name} FOR EACH ROW SET NEW.body = CONCAT(RAND())",
                f"CREATE TRIGGER {name}_ad AFTER DELETE ON {name} FOR EACH ROW DELETE FROM audit WHERE a = OLD.a")))

    def _keys_of_innodb(self, name):
        chance = self._chance
        none = () if "xa" in self._features or self._has_only_hash_scan else ("KEY (id)",)
        primary = chance.choice(("PRIMARY KEY (id)",) * 3 + ("PRIMARY KEY (b, id), KEY (id)", *none))
        parts = [primary, *chance.sample(UNIQUE_KEYS, chance.randint(0, 3)),
                 *chance.sample(OTHER_KEYS, chance.randint(0, 2))]
        if self._has("generated", 0.6):
            may_be_virtual = not (self.is_mariadb and "foreign_keys" in self._features)
            parts += [f"g INT AS (a * 10 + b) {chance.choice(('VIRTUAL', 'STORED')) if may_be_virtual else 'STORED'}",
                      chance.choice(("KEY (g)", "UNIQUE (g)"))]
        if self._has("full_text", 0.4):
            parts.append("FULLTEXT (body)")
        if self._parents and self._has("foreign_keys", 0.7):
            parts.append(f"FOREIGN KEY (parent) REFERENCES {chance.choice(self._parents)} (id) "
                         f"ON DELETE {chance.choice(('CASCADE', 'CASCADE', 'SET NULL', 'RESTRICT'))} ON UPDATE CASCADE")
        if primary == "PRIMARY KEY (id)":
            self._parents.append(name)
        return parts


class Client:
    """The work of one session. Each piece is a list of statements."""

    def __init__(self, seed, number, features, schema):
        self._chance = random.Random(f"client {seed} {number}")
        self._features = features
        self._schema = schema
        self._made = 0
        self.name = f"c{number}-"

    def next_piece(self):
        kinds = {self._single: 60, self._transaction: 25}
        optional = {"xa": (self._xa, 15), "temporary": (self._temporary, 4), "ddl": (self._ddl, 0.5)}
        kinds.update(kind for feature, kind in optional.items() if feature in self._features)
        return self._chance.choices(list(kinds), list(kinds.values()))[0]()

    def _table(self):
        return f"t{self._chance.randrange(TABLES)}"

    def _text(self):
        """Texts that are equal for some collations and prefixes, and not for others."""
        chance = self._chance
        word = f"{chance.choice(('key', 'KEY', 'kéy'))}{chance.randrange(60):03}"
        return f"'{word}{chance.choice(('', ' ', '  ', f'-{chance.randrange(1000)}'))}'"

    def _or_null(self, value):
        return "NULL" if self._chance.random() < 0.15 else value

    def _row(self):
        chance = self._chance
        number = "NEXTVAL(numbers)" if "sequences" in self._features and chance.random() < 0.2 else "RAND()"
        return (f"({self._or_null(chance.randrange(80))}, {chance.randrange(8)}, {self._or_null(self._text())}, "
                f"CONCAT({self._text()}, ' words ', {number}), JSON_OBJECT('n', {chance.randrange(9)}), NULL)")

    def _rows(self):
        return ", ".join(self._row() for _ in range(self._chance.choice((1, 1, 1, 2, 5))))

    def _where(self, prefix=""):
        chance = self._chance
        low = chance.randrange(80)
        return prefix + chance.choice((f"a = {low}", f"a = {low}", f"a BETWEEN {low} AND {low + 4}",
                                       f"s = {self._text()}", f"s LIKE 'key{low:03}%'", f"id % 40 = {low % 40}"))

    def _change(self):
        chance = self._chance
        table, other = self._table(), self._table()
        return chance.choice((
            lambda: f"INSERT INTO {table} ({COLUMNS}) VALUES {self._rows()}",
            lambda: f"INSERT IGNORE INTO {table} ({COLUMNS}) VALUES {self._rows()}",
            lambda: f"REPLACE INTO {table} ({COLUMNS}) VALUES {self._rows()}",
            lambda: f"INSERT INTO {table} ({COLUMNS}) VALUES {self._rows()} "
                    f"ON DUPLICATE KEY UPDATE b = (b + 1) % 8, s = VALUES(s)",
            lambda: f"INSERT IGNORE INTO {table} (a, s, parent) SELECT {chance.randrange(80)}, s, id FROM {other} "
                    f"WHERE {self._where()} LIMIT 2",
            lambda: f"UPDATE {table} SET s = {self._text()} WHERE {self._where()} LIMIT 1",
            lambda: f"UPDATE IGNORE {table} SET a = (a + {chance.randrange(1, 5)}) % 80 WHERE {self._where()}",
            lambda: f"UPDATE {table} SET j = JSON_SET(j, '$.at', NOW(6)), b = {chance.randrange(8)} "
                    f"WHERE {self._where()}",
            lambda: f"UPDATE {table} SET parent = (SELECT n FROM (SELECT MAX(id) n FROM {other}) m) "
                    f"WHERE {self._where()}",
            lambda: f"UPDATE {table} x JOIN {other} y ON x.a = y.b SET x.body = y.s, y.j = x.j "
                    f"WHERE {self._where('x.')}",
            lambda: f"DELETE FROM {table} WHERE {self._where()}",
            lambda: f"DELETE FROM {table} WHERE b = {chance.randrange(8)} LIMIT 6",
            lambda: f"DELETE x FROM {table} x JOIN {other} y ON x.a = y.a WHERE {self._where('y.')}",
            lambda: f"DELETE FROM audit WHERE a = {chance.randrange(80)}",
        ))()

    def _single(self):
        return [self._change()]

    def _changes(self):
        statements = [self._change() for _ in range(self._chance.randint(1, 4))]
        if "savepoints" in self._features and self._chance.random() < 0.4:
            statements += ["SAVEPOINT here", self._change(),
                           self._chance.choice(("ROLLBACK TO here", "RELEASE SAVEPOINT here")), self._change()]
        return statements

    def _transaction(self):
        level = self._chance.choice(("READ COMMITTED", "REPEATABLE READ"))
        return [f"SET TRANSACTION ISOLATION LEVEL {level}", "BEGIN", *self._changes(),
                self._chance.choice(("COMMIT",) * 6 + ("ROLLBACK",))]

    def _xa(self):
        self._made += 1
        xid = f"'{self.name}{self._made}'"
        prepare = f"XA PREPARE {xid}"
        end = self._chance.choices(([prepare, f"XA COMMIT {xid}"], [prepare, f"XA ROLLBACK {xid}"],
                                    [f"XA COMMIT {xid} ONE PHASE"]), (6, 1, 1))[0]
        # MySQL's replicas refuse an XA transaction that has a savepoint and no change.
        first = [] if self._schema.is_mariadb else ["INSERT INTO audit (what) VALUES ('xa')"]
        return [f"XA START {xid}", *first, *self._changes(), f"XA END {xid}", *end]

    def _temporary(self):
        return ["CREATE TEMPORARY TABLE IF NOT EXISTS batch (a INT, s VARCHAR(40))",
                f"INSERT INTO batch SELECT a, s FROM {self._table()} WHERE {self._where()} LIMIT 5",
                f"REPLACE INTO {self._table()} (a, s) SELECT a, s FROM batch",
                self._chance.choice(("DELETE FROM batch", "DROP TEMPORARY TABLE batch"))]

    def _ddl(self):
        chance = self._chance
        table, other, copy = self._table(), self._table(), f"copy{chance.randrange(2)}"
        return chance.choice((
            [f"ALTER TABLE {table} ADD COLUMN extra INT DEFAULT {chance.randrange(9)}"],
            [f"ALTER TABLE {table} DROP COLUMN extra"],
            [f"CREATE INDEX more ON {table} (b, a)"],
            [f"DROP INDEX more ON {table}"],
            [f"ALTER TABLE {table} FORCE"],
            [f"ANALYZE TABLE {table}"],
            [f"OPTIMIZE TABLE {table}"],
            [f"TRUNCATE TABLE {table}"],
            [f"RENAME TABLE {table} TO swapped, {other} TO {table}, swapped TO {other}"],
            [f"DROP TABLE IF EXISTS {copy}", f"CREATE TABLE {copy} LIKE {table}",
             f"INSERT INTO {copy} (a, b, s) SELECT a, b, s FROM {table} LIMIT 20"],
            [f"DROP TABLE IF EXISTS {copy}", f"CREATE TABLE {copy} SELECT id, a, s FROM {table} LIMIT 20"],
            [f"CREATE OR REPLACE VIEW recent AS SELECT id, a FROM {table}"],
            [f"ALTER TABLE {chance.choice(self._schema.partitioned or [table])} TRUNCATE PARTITION p0"],
        ))
