# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster with a monitoring account, snmpd, a receiver of traps and a hook."""
import json
import os
import secrets
import subprocess

from support.cluster import ADDRESSES, PROGRAM, REPOSITORY, ClusterTest, LabError

MIBS = os.path.join(REPOSITORY, "tests", "data", "mibs") + ":/usr/share/snmp/mibs"
WITH_MIB = ("-M", MIBS, "-m", "MMM-HA-MIB")
EVENTS = "/var/log/events"
CLIENT = "192.168.0.50"
UNPRIVILEGED = ("setpriv", "--reuid=nobody", "--regid=haclient", "--clear-groups", "--bounding-set=-all",
                "--inh-caps=-all", "--no-new-privs")
SNMPD = ("master agentx\nagentXSocket /run/agentx/master\nagentXPerms 0660 0755 Debian-snmp haclient\n"
         "rocommunity watched 192.168.0.50\n")


class Watched(ClusterTest):
    old_traps = 0
    lab_arguments = ("--durability", "lossless")
    off = ()

    def daemon(self, name, *argv):
        """A program in a node or in the client, as long as the test lasts. Its output goes into a file."""
        path = os.path.join(self.folder, f"{name}.log")
        with open(path, "ab") as log:
            process = subprocess.Popen([PROGRAM, *argv], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.addCleanup(self.end, process)
        return process, path

    @staticmethod
    def end(process):
        process.terminate()
        process.wait(30)

    def write_file(self, node, path, text, mode="640"):
        """For members of haclient."""
        subprocess.run([PROGRAM, "exec", node, "--", "sh", "-c",
                        f"mkdir -p {os.path.dirname(path)} && install -m {mode} -o root -g haclient /dev/stdin {path}"],
                       input=text, text=True, check=True)

    def start_snmpd(self, node):
        process, _ = self.daemon(f"snmpd-{node}", "exec", node, "--", "snmpd", "-f", "-Lo", "-C", "-m", "",
                                 "-c", "/run/snmpd.conf", "-p", "/run/snmpd.pid", f"udp:{ADDRESSES[node]}:161")
        return process

    def start_agents(self, node):
        self.write_file(node, "/run/snmpd.conf", SNMPD)
        snmpd = self.start_snmpd(node)
        self.wait_for("snmpd's socket", lambda: self.succeeds(node, "test", "-S", "/run/agentx/master"))
        # A process that has given up its user is not told when the one that started it ends.
        self.daemon(f"agentx-{node}", "exec", node, "--", "sh", "-c",
                    '"$@" & pid=$!; trap "kill $pid" TERM; wait $pid; wait $pid', "sh", *UNPRIVILEGED, "mmm_agentx",
                    "--socket=/run/agentx/master", "--max-age=1", "--ping-interval=1")
        self.wait_for(f"{node} is served", lambda: "INTEGER" in self.get(node, "mmmClusterReachable.0"))
        return snmpd

    def succeeds(self, node, *argv):
        try:
            self.run_on(node, *argv)
            return True
        except LabError:
            return False

    def ask(self, tool, node, *arguments):
        done = subprocess.run([PROGRAM, "client", "--", tool, *WITH_MIB, "-v2c", "-c", "watched", "-t", "4", "-r", "2",
                               ADDRESSES[node], *arguments], capture_output=True, text=True, check=False, timeout=120)
        return done.stdout + done.stderr

    def get(self, node, name):
        return self.ask("snmpget", node, f"MMM-HA-MIB::{name}")

    def wait_for_value(self, node, name, value):
        self.wait_for(f"{name} of {node} is {value}", lambda: f"{name} = {value}\n" in self.get(node, name))

    def receive(self):
        """A snmptrapd on the client's host."""
        path = os.path.join(self.folder, "snmptrapd.conf")
        with open(path, "w", encoding="utf-8") as file:
            file.write(f'authCommunity log told\ncreateUser mmm SHA-256 "{self.password}" AES "{self.password}"\n'
                       "authUser log mmm priv\n")
        _, self.traps = self.daemon("snmptrapd", "client", "--", "env", "SNMP_PERSISTENT_DIR=/proc/none",
                                    "snmptrapd", "-f", "-Lo", "-C", *WITH_MIB, "-c", path,
                                    "-F", "TRAP %P %v\\n", f"udp:{CLIENT}:162")
        for node in self.nodes:
            self.write_file(node, "/etc/mmm-ha/alert.cnf",
                            f"[plain]\naddress={CLIENT}\nversion=2c\ncommunity=told\n"
                            f"[secure]\naddress={CLIENT}\nversion=3\nuser=mmm\nauth_password={self.password}\n"
                            f"privacy_password={self.password}\n[note]\nprogram=/usr/bin/note-event\n")
            self.write_file(node, "/etc/mmm-ha/monitor.cnf", f"[mmm_monitor]\npassword={self.password}\n")
            self.write_file(node, "/usr/bin/note-event", f"#!/bin/sh\ncat >>{EVENTS}\n", "750")
            self.write_file(node, EVENTS, "", "660")
            self.run_on(node, "mmm_config", "alerts", "--yes")

    def all_traps(self):
        with open(self.traps, encoding="utf-8", errors="replace") as file:
            return [line for line in file if line.startswith("TRAP ")]

    def forget_traps(self):
        self.old_traps = len(self.all_traps())

    def received(self, name, *parts, secure=False):
        """Those of that name that say all of this; each is sent to both recipients."""
        lines = self.all_traps()[self.old_traps:]
        return [line for line in lines if f"MMM-HA-MIB::{name}\t" in line + "\t" and all(part in line for part in parts)
                and ("INFORM" in line) == secure]

    def wait_for_one(self, name, *parts):
        """Both recipients are told, each once."""
        for secure in (False, True):
            self.wait_for(f"{name} {parts}, {'inform' if secure else 'trap'}",
                          lambda s=secure: self.received(name, *parts, secure=s), 60)
            self.assertEqual(len(self.received(name, *parts, secure=secure)), 1, name)

    def metrics(self, node):
        return self.run_on(node, *UNPRIVILEGED, "mmm_metrics")

    def set_up_monitoring(self, writer):
        self.password = secrets.token_hex(12)
        self.sql(writer, f"CREATE USER mmm_monitor@'192.168.0.%' IDENTIFIED BY '{self.password}'; "
                 "GRANT SLAVE MONITOR ON *.* TO mmm_monitor@'192.168.0.%'")
        self.receive()

    def hooked(self, event, **values):
        """What the hook has got of that event, on the nodes that run."""
        lines = [line for node in self.nodes if node not in self.off
                 for line in self.run_on(node, "cat", EVENTS).splitlines()]
        return [each for each in map(json.loads, lines) if {"event": event, **values}.items() <= each.items()]

    def expect(self, event, trap, **values):
        self.wait_for(f"{event} {values} at the hook", lambda: self.hooked(event, **values), 90)
        self.wait_for(f"{trap} {values}", lambda: self.received(trap, *values.values()))
