# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A schema with all types and their odd values, for both families: whatever copies data must carry it bit for bit."""

LAX = "SET sql_mode = 'ALLOW_INVALID_DATES,NO_AUTO_VALUE_ON_ZERO', time_zone = '+05:30'; "
# Each type, with two values: most are at an edge.
TYPES = (
    ("TINYINT", "-128", "127"), ("SMALLINT UNSIGNED", "65535", "0"), ("MEDIUMINT", "-8388608", "-1"),
    ("INT UNSIGNED", "4294967295", "NULL"), ("BIGINT UNSIGNED", "18446744073709551615", "1"), ("BIGINT", "-9223372036854775808", "7"),
    ("DECIMAL(30,11)", "-1234567890123456789.01234567891", "0.00000000001"), ("DECIMAL(9,0)", "999999999", "-1"),
    ("FLOAT", "0.1", "-3.4e38"), ("FLOAT(7,2)", "12345.67", "0"), ("DOUBLE", "0.1e0 + 0.2e0", "1e-300"), ("BIT(13)", "8191", "5"), ("YEAR", "2155", "0"),
    ("DATE", "'9999-12-31'", "'0000-00-00'"), ("TIME", "'-838:59:59'", "'01:02:03'"), ("TIME(1)", "'-00:00:00.1'", "'-01:02:03.9'"),
    ("TIME(4)", "'-10:00:00.0001'", "'10:00:00.5'"), ("TIME(6)", "'-00:00:01.000001'", "'838:00:00.999999'"),
    ("DATETIME(3)", "'2024-02-29 23:59:59.012'", "'1000-01-01'"), ("TIMESTAMP(6) NULL", "'2038-01-18 03:14:07.000001'", "'0000-00-00'"),
    ("TIMESTAMP DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP", "'2001-01-01'", "'2001-01-01'"),
    ("CHAR(100) CHARACTER SET utf8mb4", "_utf8mb4 X'F09F9880'", "'it''s; -- so'"), ("VARCHAR(300) CHARACTER SET latin1", "X'E45C0A27'", "''"),
    ("VARCHAR(5) CHARACTER SET utf16", "'ab'", "'AB '"), ("BINARY(4)", "X'0100'", "'ab'"), ("VARBINARY(9)", "X'00FF'", "''"),
    ("MEDIUMTEXT", "REPEAT('x', 70000)", "'x'"), ("TINYBLOB", "X'5C27'", "NULL"), ("ENUM('5','1')", "'1'", "'5'"),
    ("SET('a','b','c')", "'a,c'", "''"), ("POINT", "POINT(1, 2.5)", "POINT(0, 0)"),
    ("FLOAT", "1234567.875", "1.17549435e-38"), ("DOUBLE", "-2.2250738585072014e-308", "1.7976931348623157e308"),
    ("ENUM('new','paid')", "'other'", "'paid'"), ("BIT(64)", "18446744073709551615", "0"), ("DATE", "'2024-02-31'", "'2024-00-00'"),
    ("VARCHAR(9) CHARACTER SET sjis", "X'5C8740'", "X'955C'"), ("VARCHAR(20) CHARACTER SET utf8mb4", "_utf8mb4 X'C581C3B364C5BA'", "X'0D0A001A'"),
    ("JSON", """'{"a": [1, -70000, 5000000000, 1.5, true, null, "x\\\\"y"], "b": {}}'""",
     """CONCAT('[1, 70000, "', REPEAT('y', 70000), '"]')"""))
COLUMNS = ", ".join(f"c{i} {kind}" for i, (kind, _, _) in enumerate(TYPES))
# Each is cut off where it is no longer valid in a character set.
PROBES = (bytes(range(256)).hex(), bytes(range(255, -1, -1)).hex(), "5C8740", "D83DDE00", "0001F600", "81308130", "F09F9880", "8FA2B7", "A1C0")
DIGITS = "(SELECT 0 AS d" + "".join(f" UNION ALL SELECT {digit}" for digit in range(1, 10)) + ")"
# More than one range of a comparison.
NUMBERS = f"(SELECT a.d + 10 * b.d + 100 * c.d + 1000 * e.d AS n FROM {DIGITS} a, {DIGITS} b, {DIGITS} c, {DIGITS} e WHERE e.d < 3) numbers"
TYPED_JSON = ("JSON_OBJECT('price', 1.50, 'at', CAST('2024-02-29 23:59:59.012' AS DATETIME(3)), 'day', DATE '2024-02-29', "
              "'took', CAST('-23:00:01.5' AS TIME(1)), 'bytes', X'00FF', 'big', 18446744073709551615, 'list', JSON_ARRAY(0.1e0, 'x', TRUE, NULL))")

OF_BOTH = f"""
CREATE TABLE app.kinds (id INT PRIMARY KEY, {COLUMNS}, twice BIGINT AS (id * 2) VIRTUAL);
CREATE TABLE app.`odd ``name` (id INT AUTO_INCREMENT PRIMARY KEY, `a,b` DOUBLE, large LONGBLOB, half DOUBLE AS (`a,b` / 2) STORED);
INSERT INTO app.`odd ``name` (id, `a,b`, large) VALUES (0, -0e0, REPEAT(X'005C27', 700000)), (1, 5e-324, '');
CREATE TABLE app.by_text (name VARCHAR(20) CHARACTER SET latin1 COLLATE latin1_german2_ci, at DATETIME(2), kind ENUM('z','a'), v INT,
    PRIMARY KEY (name, at, kind));
INSERT INTO app.by_text SELECT CONCAT(ELT(n % 4 + 1, 'a', 'B', _latin1 X'E4', 'it''s'), n % 3), '2020-01-01' + INTERVAL n DIV 2 SECOND, n % 2 + 1, n FROM {NUMBERS};
CREATE TABLE app.by_bytes (f FLOAT NOT NULL, b BINARY(3) NOT NULL, v INT, UNIQUE (f, b));
INSERT INTO app.by_bytes SELECT (n % 7) / 3, UNHEX(LPAD(HEX(n), 4, '0')), n FROM {NUMBERS};
CREATE TABLE app.keyless (v INT);
INSERT INTO app.keyless VALUES (1), (1), (NULL);
CREATE TABLE app.parts (id INT PRIMARY KEY, v INT CHECK (v > 0)) PARTITION BY HASH (id) PARTITIONS 2;
CREATE TABLE app.a_child (id INT PRIMARY KEY, kind INT, FOREIGN KEY (kind) REFERENCES app.kinds (id));
CREATE USER owner@'%' IDENTIFIED BY 'owner';
GRANT ALL ON app.* TO owner@'%';
CREATE DEFINER = owner@'%' FUNCTION app.doubled(x INT) RETURNS INT DETERMINISTIC RETURN 2 * x;
CREATE VIEW app.doubles AS SELECT app.doubled(id) AS v FROM app.kinds;
CREATE TRIGGER app.noted AFTER INSERT ON app.a_child FOR EACH ROW INSERT INTO app.parts VALUES (NEW.id, 1);
CREATE PROCEDURE app.place(w VARCHAR(20)) SELECT w;
CREATE EVENT app.nightly ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DELETE FROM app.parts WHERE id < 0;
"""
OF_MARIADB = """
CREATE TABLE app.prices (id INT PRIMARY KEY, price INT) WITH SYSTEM VERSIONING;
CREATE TABLE app.stock (id INT PRIMARY KEY, n INT, since TIMESTAMP(6) AS ROW START, until TIMESTAMP(6) AS ROW END,
    PERIOD FOR SYSTEM_TIME (since, until)) WITH SYSTEM VERSIONING;
INSERT INTO app.prices VALUES (1, 10), (2, 20); UPDATE app.prices SET price = 11 WHERE id = 1; DELETE FROM app.prices WHERE id = 2;
INSERT INTO app.stock (id, n) VALUES (1, 10); UPDATE app.stock SET n = 9;
CREATE TABLE app.own (id UUID PRIMARY KEY, address INET6, hidden INT INVISIBLE, packed TEXT COMPRESSED);
INSERT INTO app.own (id, address, hidden, packed) VALUES ('123e4567-e89b-12d3-a456-426614174000', '::1', 7, REPEAT('x', 500));
CREATE SEQUENCE app.tickets;
DO NEXTVAL(app.tickets);
"""
OF_MYSQL = """
CREATE TABLE app.own (id INT PRIMARY KEY, place POINT NOT NULL SRID 4326, hidden INT INVISIBLE, document JSON);
INSERT INTO app.own (id, place, hidden, document) VALUES (1, ST_GeomFromText('POINT(52.5 13.4)', 4326), 7, '{"a": "long text", "b": 1.0}');
UPDATE app.own SET document = JSON_SET(document, '$.a', 'short');
"""


def kinds_row(number, which):
    return f"INSERT INTO app.kinds VALUES ({number}, {', '.join(each[which] for each in TYPES)}, DEFAULT)"


def create_every_type(sql):
    """`sql` runs statements on a writable server that has the schema app, and gives what they printed."""
    charsets = sql("SELECT CHARACTER_SET_NAME FROM information_schema.CHARACTER_SETS WHERE CHARACTER_SET_NAME <> 'filename'").split()
    sql(LAX + OF_BOTH + f"{kinds_row(1, 1)}; {kinds_row(2, 2)}; INSERT INTO app.a_child VALUES (1, 1)")
    sql(LAX + (OF_MARIADB if "MariaDB" in sql("SELECT VERSION()") else OF_MYSQL))
    columns = ", ".join(f"`in {name}` TEXT CHARACTER SET {name}" for name in charsets)
    sql(f"CREATE TABLE app.charsets (id INT PRIMARY KEY, {columns})")
    for number, probe in enumerate(PROBES):
        sql(f"{LAX} SET @probe = X'{probe}'; INSERT IGNORE INTO app.charsets VALUES ({number}{', @probe' * len(charsets)})")


def stored_bits(sql):
    """The server's own checksums of the stored records: a second opinion beside mmm_control compare."""
    tables = ("kinds", "`odd ``name`", "by_text", "by_bytes", "keyless", "parts", "a_child", "charsets")
    checksums = sql("CHECKSUM TABLE " + ", ".join(f"app.{name}" for name in tables[1:]))
    # CHECKSUM TABLE takes the address of a JSON value, and whatever is in a virtual column.
    columns = ", ".join(f"MD5(CAST(c{i}{' * 1e0' if kind[0].startswith('FLOAT') else ''} AS BINARY))" for i, kind in enumerate(TYPES))
    return checksums, sql(f"SELECT {columns} FROM app.{tables[0]} ORDER BY id")
