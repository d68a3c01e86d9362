# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Two labs on one network, and the commands of docs/second-site.md and docs/migration.md typed on their hosts."""
import concurrent.futures
import contextlib
import os
import re
import subprocess
import time

from mmmlab import configure
from support.cluster import LOGS, PROGRAM, LabCluster, LabError, Writes, lab
from support.first_steps import ACCOUNTS, FRESH_HOST
from support.lab_cluster import environment
from support.typed_page import HOME, TypedPage
from support.waiting import patient

SECOND_NODES = ("N1", "N2", "N3")
SECOND_WRITER_IP = "192.168.0.170"
RATE = 30
OVER_SSH = re.compile(r"(.*) \| ssh (\w+) (.*)")


class Site(LabCluster):
    def __init__(self, name, nodes, writer_ip):
        self.lab_name, self.nodes, self.writer_ip = name, nodes, writer_ip

    def open_hosts(self):
        found = []
        for node in self.nodes:
            with contextlib.suppress(LabError):
                found += [node] * (self.sql(node, "SELECT @@read_only") == "0")
        return found

    def writer(self):
        return self.wait_for(f"a writer in {self.lab_name}", self.open_hosts, 60)[0]

    def all_replicate_from(self, address):
        """After a refused promotion the other hosts replicate through its candidate for some seconds."""
        with contextlib.suppress(LabError):
            return all(address in self.sql(node, "SHOW SLAVE STATUS").split("\t")[1:2] for node in self.nodes)
        return False

    def wait_until_standby_of(self, address):
        def follows():
            shown = self.show()
            return (f"# Standby of {address}:3306" in shown and shown.count("/ONLINE") == shown.count(" s behind") == len(self.nodes)
                    and self.all_replicate_from(address))
        try:
            self.wait_for(f"a standby of {address}", follows, 90)
        except LabError as error:
            raise LabError(f"{error}\n{self.told_by_a_member('mmm_control', 'why')}") from None

    def told(self, node, *argv):
        """(exit status, what the command said on both its outputs)"""
        done = subprocess.run([PROGRAM, "exec", node, "--", *argv], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False, timeout=patient(400), env=environment(self.lab_name))
        return done.returncode, done.stdout


class TwoSites(TypedPage):
    """The first site is the class's lab; the second has hosts as the distribution leaves them."""

    second_server = "mariadb-10.11"

    def setUp(self):
        super().setUp()
        type(self).broken = True
        name = os.environ["LAB"]
        self.first = Site(name, self.nodes, "192.168.0.70")
        self.second = Site(f"{name[:9]}n", SECOND_NODES, SECOND_WRITER_IP)
        self.addCleanup(lab, "down", name=self.second.lab_name)
        self.second.lab("down")
        self.second.lab("up", "--beside", name, "--nodes", ",".join(SECOND_NODES), "--server", self.second_server, "--no-configure",
                        within=600)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(self.make_fresh, SECOND_NODES))

    def make_fresh(self, node):
        unit = "mariadb" if self.second_server.startswith("mariadb") else "mysql"
        self.shell(node, f"{FRESH_HOST}systemctl enable --now {unit}.service")
        self.second.sql(node, f"{ACCOUNTS}; DROP USER app@'192.168.0.%'; DROP DATABASE app")

    def site_of(self, host):
        return self.second if host in SECOND_NODES else self.first

    def shell(self, host, text, *arguments):
        """There is no ssh between the nodes."""
        if remote := OVER_SSH.fullmatch(text):
            return self.shell(remote[2], f'printf %s "$1" | {remote[3]}', self.shell(host, remote[1]))
        printed = self.site_of(host).lab("exec", host, "--", "sh", "-ec", f"cd {HOME}; {text}", "sh", *arguments, within=400)
        if text.startswith(("mmm_site", "mmm_control")) and "grants" not in text:
            self.say(f"{host}# {text}\n{printed}")
        return printed

    def make_the_fencing_devices(self):
        self.second.run_on("N1", "pcs", "stonith", "create", "power", "fence_lab", f"socket={configure.POWER_SOCKET}",
                           f"pcmk_host_list={' '.join(SECOND_NODES)}")

    def save_logs(self):
        super().save_logs()
        with open(os.path.join(LOGS, f"{self.id()}.second.log"), "w", encoding="utf-8") as file:
            for argument in ("status", "logs"):
                subprocess.run([PROGRAM, argument], stdout=file, stderr=file, stdin=subprocess.DEVNULL, check=False,
                               env=environment(self.second.lab_name))

    def write_to(self, site, address=None):
        """From the site's own client, until the test ends or stops the run."""
        run = Writes(self.folder, RATE, site.lab_name, 2000, address or site.writer_ip)
        self.addCleanup(run.stop)
        return run

    def assert_has_all(self, site, *runs):
        """Every acknowledged write of these runs, which have ended, is on each server of the site, once."""
        for run in runs:
            def verified(log=run.log):
                with contextlib.suppress(LabError):
                    return site.lab("verify", "--log", log, "--nodes", ",".join(site.nodes), "--within", "5")
                return None
            with contextlib.suppress(LabError):
                self.wait_for("all writes", verified, 40)
            told = site.lab("verify", "--log", run.log, "--nodes", ",".join(site.nodes)).splitlines()[-1]
            self.assertRegex(told, r"acknowledged [1-9]\d*, lost 0, duplicated 0,")

    def cut_over(self, old, new, command, old_address=None):
        """Under writes to both sites; gives both runs, stopped. No write of the old site is later than one of the new site."""
        before, after = self.write_to(old, old_address), self.write_to(new)
        self.wait_for_writes(before, time.time())
        command()
        self.wait_for_writes(after, 0)
        before.stop()
        after.stop()
        gap = after.acknowledged()[0] - before.acknowledged()[-1]
        self.assertGreater(gap, 0, "both sites have taken writes")
        self.say(f"{1000 * gap:.0f} ms without writes")
        return before, after
