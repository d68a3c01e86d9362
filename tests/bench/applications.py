# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What switchovers and a restart of all servers cost Debian's WordPress and a pool of HikariCP."""
import contextlib
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time

from size import HERE, JARS, SETTLING_SECONDS, Site
from support.crowd import crowd
from support.lab_cluster import WRITER_IP

SITE = "127.0.0.1:8080"  # in the client's namespace
POOL_SIZE = 4
HEAD = ["during", "WordPress: failed", "slowest, s", "HikariCP: failed", "of these cut", "slowest, s"]
CONFIGURATION = f"""<?php
define('DB_HOST', '{WRITER_IP}'); define('DB_NAME', 'app');
define('DB_USER', 'app'); define('DB_PASSWORD', getenv('MYSQL_PWD'));
define('DISABLE_WP_CRON', true); define('WP_HTTP_BLOCK_EXTERNAL', true);
$table_prefix = 'wp_';
function wp_mail() {{ return true; }}
require_once ABSPATH . 'wp-settings.php';
add_filter('wp_is_comment_flood', '__return_false', 99);
$wpdb->show_errors();
"""


def unpack_wordpress(folder):
    """Installing the package would bring a web server with it."""
    subprocess.run("apt-get -qq download wordpress && dpkg -x wordpress_*.deb .", shell=True, cwd=folder, check=True)
    root = pathlib.Path(folder, "usr/share/wordpress")
    (root / "wp-config.php").write_text(CONFIGURATION)
    return root


@contextlib.contextmanager
def running(site, *argv):
    """Gives a function that returns the program's new lines, as words."""
    with (tempfile.NamedTemporaryFile("a") as log, open(log.name, encoding="utf-8") as lines,
          site.on_client(*argv, stdout=log, stderr=subprocess.DEVNULL, start_new_session=True) as program):
        try:
            yield lambda: [line.split() for line in lines.readlines()]
        finally:
            os.killpg(program.pid, signal.SIGKILL)


def figures(lines):
    taken = [words for words in lines if len(words) == 3]
    return [f"{sum(words[2] == 'failed' for words in taken)} of {len(taken)}", str(lines.count(["cut"])),
            f"{max(int(words[1]) for words in taken) / 1000:.1f}"]


def switch_over(site, times, idle):
    for _ in range(times):
        with crowd(site, "idle", idle):
            time.sleep(SETTLING_SECONDS)
            site.move(*site.masters())


def restart(site, idle):
    site.wait_until_whole()
    with crowd(site, "idle", idle):
        time.sleep(SETTLING_SECONDS)
        site.run_on("slave1", "mmm_control", "--strict", "restart", "--all", within=300)


def measure(server, moves):
    """Rows. Opening 5000 connections takes long, so they get a tenth of the moves."""
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as programs:
        site = Site(folder, server)
        _, wordpress, pool = (programs.enter_context(running(site, *argv)) for argv in (
            ["env", "PHP_CLI_SERVER_WORKERS=4", "php8.2", "-S", SITE, "-t", unpack_wordpress(folder)],
            [sys.executable, os.path.join(HERE, "visitors.py"), f"http://{SITE}"],
            ["java", "-XX:TieredStopAtLevel=1", "-cp", JARS, os.path.join(HERE, "Pool.java"),
             f"jdbc:mariadb://{WRITER_IP}/app?connectTimeout=10000&socketTimeout=30000&allowPublicKeyRetrieval=true",
             str(POOL_SIZE)]))
        for application in (pool, wordpress, wordpress, pool):  # the first requests are slow
            site.wait_for("the applications", application, 120)
        for times, idle in ((moves, 0), (max(moves // 10, 1), 5000)):
            switch_over(site, times, idle)
            restart(site, idle)
            row = [f"{times} switchovers and a restart" + (f", {idle} idle" if idle else ""),
                   *figures(wordpress())[::2], *figures(pool())]
            print(" ", server, *row, sep="  ", file=sys.stderr, flush=True)
            yield row
