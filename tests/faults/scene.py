# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster under writes to which something happens."""
import concurrent.futures
import contextlib
import json
import os
import random
import signal
import subprocess
import time

from support.lab_cluster import (ADDRESSES, NODES, PROGRAM, RATE, LabCluster, LabError, Writes, environment,
                                 reason_code_of, verdict_of)
from support.lab_queries import LabQueries
from support.waiting import LONGEST_PAUSE

from faults import evidence, ordinary_site
from faults.new_words import as_taken_by
from faults.stop_commands import stopped_by
from faults.watched import Watch

FOLDER = os.path.dirname(os.path.realpath(__file__))
STEP = 0.1
FULL_LOAD = {"workers": 64, "rate": 100000, "patience_ms": 3000}  # a rate that nobody reaches
STATUS_SECONDS = 30  # status gives the cluster 10 s, and the servers and the scheduler 10 s more
CRASHES = {str(128 + each): each.name for each in (signal.SIGILL, signal.SIGABRT, signal.SIGBUS, signal.SIGFPE, signal.SIGSEGV)}


class StatusCrashed(LabError):
    """No fault of its host excuses that."""


class Scene(LabCluster):
    """What a scenario acts on. Before it begins, `writer` and `other` are the masters, and writes flow."""

    def __init__(self, name, server, folder, seed, nodes=NODES):
        self.nodes = nodes
        self.lab_name = name
        self.server = server
        self.folder = folder
        self.random = random.Random(seed)
        self.kept_apart = []  # the hosts that are cloned in the end
        self.found_apart = []  # (host, code of its reason) of those that the scenario has not put there itself
        self.were_set_online = []
        self.ordered_stops = []
        self.clients = []  # each that was started; the last one is `run`
        self.has_site = False
        self.expects_quarantine = False
        self.site_writes = contextlib.ExitStack()
        self.broken = []
        self.declared = {}  # fields of the Scenario that depend on the seed or the server
        self.repairs_at_once = False
        self.notes = []
        self.works = []
        self.backlog_seconds = 0  # that a replica needs, on any machine, for what the scenario has given it
        self._hit = set()
        self._first_boots = {}
        self.judges = []  # each has around(node, word)

    def begin(self, rate=RATE, cancel_ms=0, at_full_load=False):
        self.writer_, self.other = self.masters()
        self._first_boots = {node: self.boot_of(node) for node in self.nodes}
        self._log_sizes = {node: os.path.getsize(self._pacemaker_log(node)) for node in self.nodes}
        self.watch = Watch(f"{self.folder}/watch.jsonl", self.environment())
        self._client = {"cancel_ms": cancel_ms, **(FULL_LOAD if at_full_load else {"rate": rate})}
        self.start_client()

    def stop_clients(self):
        """Nobody writes until start_client()."""
        self.run.stop()
        if self.has_site:
            ordinary_site.stop_writes(self)

    def start_client(self):
        if self.has_site and self.clients:
            self.site_writes.close()
            ordinary_site.start_writes(self)
        self.run = Writes(self.folder, name=self.lab_name, **self._client)
        self.clients.append(self.run)
        self.wait_for("a first acknowledged write", self.run.acknowledged)

    def stop(self):
        for part in ("run", "watch"):
            if hasattr(self, part):
                with contextlib.suppress(Exception):
                    getattr(self, part).stop()

    def note(self, text):
        """Something the reader of the results wants to know."""
        self.notes.append(text)

    @contextlib.contextmanager
    def work(self, what, node=None, within=60):
        """A piece of everyday work, on a node or for the whole cluster, after which every host is ONLINE again by itself. What
        the cluster did is kept: how long no write was acknowledged, whether the writer moved, who was not ONLINE right after."""
        began, writer = time.time(), self.writer()
        where = f", {self.role(node, writer)}" if node else ""
        yield
        self.writes_go_on()
        interruption = self.run.interruption(began)
        troubled = [f"{self.role(host, writer)} {state}" for host, state in self.not_online().items()]
        self.wait_for(f"all hosts to be ONLINE after {what}{where}", lambda: not self.troubled_hosts(), within)
        self.works.append({"what": what + where, "interruption": round(interruption), "moved": self.writer() != writer,
                           "troubled": troubled})

    def role(self, node, writer):
        """What a node is, whatever its name."""
        if node == writer:
            return "the writer"
        return "the other master" if node in (self.writer_, self.other) else "the slave"

    def not_online(self):
        return {host: state for host, (_, state, _) in self.hosts().items() if state != "ONLINE"}

    def troubled_hosts(self):
        """Those that are not ONLINE, without those that an operator sets online now."""
        return [host for host in self.not_online() if not (self.set_online_if_flapping(host) or self.rebuild_for_site(host))]

    def rebuild_for_site(self, node):
        """Any fault may catch the site's write to a table that cannot be rolled back. The quarantine is right then,
        and the host is cloned at once, so that the scenario can go on. Returns True in that case."""
        is_due = (self.has_site and not self.expects_quarantine and node not in self.kept_apart
                  and self.reason_code(node) == "quarantine" and ordinary_site.explains_quarantine(self, node))
        if is_due:
            self.broken += evidence.check_quarantine(self, node, self.writer())
            self.follow_advice(node)
        return is_due

    def wait(self, condition, within=60):
        try:
            super().wait(condition, within)
        except LabError:
            if not any([self.rebuild_for_site(node) for node in self.nodes if node in condition]):
                raise
            super().wait(condition, within)

    # Faults

    @contextlib.contextmanager
    def around_fault(self, node, word):
        """Around whatever breaks or repairs a node. lasting_faults.py has the words."""
        with contextlib.ExitStack() as stack:
            for judge in self.judges:
                stack.enter_context(judge.around(node, word))
            yield

    @contextlib.contextmanager
    def at_once(self):
        """The repairs in the block do not wait for writes: the fault is meant to be short."""
        before, self.repairs_at_once = self.repairs_at_once, True
        try:
            yield
        finally:
            self.repairs_at_once = before

    def lab(self, *arguments, within=180):
        is_fault = arguments[0] in ("mysqld", "power", "net", "disk")
        with self.around_fault(*arguments[1:3]) if is_fault else contextlib.nullcontext():
            if arguments[0] in ("power", "net", "disk"):
                self._hit.add(arguments[1])
            printed = super().lab(*arguments, within=within)
        if arguments[2:3] == ("cut-from",):
            with self.around_fault(arguments[3], "far-end"):  # the cluster may fence either of the two
                pass
        return printed

    def run_on(self, node, *argv, within=120):
        self.ordered_stops += stopped_by(argv, node, self.nodes)
        return super().run_on(node, *argv, within=within)

    def boot_of(self, node):
        return LabQueries(self.lab_name).init_pid(node)

    def was_hit(self, node):
        """Whether the scenario has broken the host's power, network or disk, or got it fenced. A broken server does not count."""
        with contextlib.suppress(LabError):  # the first process of a fenced host is the last to go
            return node in self._hit or self.wait_for("a fencing", lambda: self.boot_of(node) != self._first_boots[node], 2)
        return False

    def kill(self, node):
        self.lab("mysqld", node, "kill")

    def freeze(self, node):
        self.lab("mysqld", node, "freeze")

    def thaw(self, node):
        with contextlib.suppress(LabError):  # it was ended meanwhile, which is right
            self.lab("mysqld", node, "thaw")

    def power(self, node, word):
        self.lab("power", node, word)

    def reboot(self, node):
        with self.at_once():
            self.power(node, "off")
            self.power(node, "on")

    def fail_disk_now(self, node):
        """Without the time that the lab's program needs to start."""
        self._hit.add(node)
        LabQueries(self.lab_name).ask_power_switch("fail", node)

    def cut_power_at_once(self, *nodes, unsynced=()):
        """One fault: between two commands of the lab the cluster would have time to begin a failover. The hosts in
        `unsynced` lose what their kernels have not yet written to their own disks."""
        def cut(node):
            if node in unsynced:
                self.fail_disk_now(node)
            LabQueries(self.lab_name).ask_power_switch("unplug", node)

        self._hit.update(nodes)
        with self.around_fault(None, "off"), concurrent.futures.ThreadPoolExecutor(len(nodes)) as pool:
            list(pool.map(cut, nodes))
        for node in nodes:
            with self.around_fault(node, "off"):
                pass

    def own_disk(self, node):
        """The node, which is not the writer, keeps its data on a disk of its own from now on."""
        if not os.path.exists(self.lab_path("nodes", node, "disk.img")):
            self.lab("disk", node, "own", within=180)
            self.wait_back(node)
            self.wait("settled")

    def disk(self, node, word):
        self.lab("disk", node, word)

    def move_to(self, node, asks_again=False):
        """asks_again: under a heavy load the candidate may be too far behind, and the operator repeats the command."""
        told = ""

        def is_accepted():
            nonlocal told
            told = self.control("move_role", "writer", node)
            return told.startswith("OK: ")
        self.wait_for(lambda: f"move_role writer {node}: {told.strip()}", is_accepted, 120 if asks_again else 0)
        self.wait(f"writer={node}")
        self.writes_go_on()

    def net(self, node, *words):
        self.lab("net", node, *words)

    def control(self, *words, node=None):
        return self.run_on(node or self.member(), "mmm_control", *words)

    def signal(self, node, number, *names):
        """To every process of the node with such a program; false when there is none."""
        is_harmless = all(name.startswith("mmm") for name in names)  # no server may end because of our daemons
        with self.around_fault(node, "continue" if number == "CONT" else "harmless" if is_harmless else "signal"):
            return self.shell(node, f"pkill -{number} -x '{'|'.join(names)}' && echo met || true").strip() == "met"

    def cut_replication(self, node, *others):
        with self.around_fault(node, "replication"):
            super().cut_replication(node, *others)

    def heal_replication(self, node):
        with self.around_fault(node, "heal-replication"):
            super().heal_replication(node)

    def shell(self, node, text, within=60):
        return self.run_on(node, "sh", "-c", text, within=within)

    def sql(self, node, statement):
        return super().sql(node, as_taken_by(self.server, statement))

    def replica_sql(self, node, statement):
        self.sql(node, self.in_dialect(statement))

    def in_dialect(self, statement):
        """A statement with the word REPLICA, as the server wants it."""
        has_old_words = self.is_mariadb or self.server.startswith("mysql-5.")
        return statement.replace("REPLICA", "SLAVE") if has_old_words else as_taken_by(self.server, statement)

    def why_says(self, *words, within=60):
        """Waits until a line of `mmm_control why` has all these words, and gives that line."""
        def line():
            lines = self.told_by_a_member("mmm_control", "why").splitlines()
            return next((line for line in lines if all(word in line for word in words)), None)
        return self.wait_for(f"why to say {words}", line, within)

    def why_is_silent_on(self, word, within=90):
        self.wait_for(f"why not to say {word}", lambda: word not in self.told_by_a_member("mmm_control", "why"), within)

    def status(self, node=None):
        """`mmm_control status --json`, whatever its exit code is, and without the warning of the site's tables."""
        printed = self.shell(node or self.member(), r"mmm_control status --json; printf '\n%s' $?", within=STATUS_SECONDS)
        text, _, exit_code = printed.rpartition("\n")
        if exit_code in CRASHES:
            raise StatusCrashed(f"mmm_control status has crashed with {CRASHES[exit_code]}")
        try:
            status = json.loads(text)
        except ValueError:
            raise LabError(f"mmm_control status has ended with {exit_code}, and printed no JSON: {text!r}") from None
        return {**status, "warnings": [each for each in status["warnings"] if not ordinary_site.is_its_warning(each)]}

    def doubts(self, node):
        return ordinary_site.other_doubts(self.attribute(node, "mmm-doubts-mysql"))

    def findings(self, code, *words):
        return [each for each in self.status()["warnings"] if each["code"] == code and all(word in str(each) for word in words)]

    def finds(self, code, *words, within=60):
        self.wait_for(f"the finding {code} {words}", lambda: self.findings(code, *words), within)

    def finds_no_more(self, code, within=30):
        self.wait_for(f"the end of the finding {code}", lambda: not self.findings(code), within)

    def new_log(self, node):
        """What Pacemaker and the agents have logged on the node during this scenario."""
        with open(self._pacemaker_log(node), encoding="utf-8", errors="replace") as file:
            file.seek(self._log_sizes[node])
            return file.read()

    def _pacemaker_log(self, node):
        return self.lab_path("nodes", node, "own/var/log/pacemaker/pacemaker.log")

    def logs(self, node, words, within=60, before=0):
        """Waits until the node's log has these words more often than before. A lab keeps the log of earlier scenarios."""
        self.wait_for(f"{node} to log {words}", lambda: self.lab("logs", node).count(words) > before, within)

    @property
    def is_mariadb(self):
        return self.server.startswith("mariadb")

    def on_switch(self, script):
        """Rules of nft for frames that pass the switch."""
        done = subprocess.run(["nsenter", f"--net=/run/netns/mmm-lab.{self.lab_name}.switch", "nft", "-f", "-"],
                              input=script, capture_output=True, text=True, check=False, timeout=15)
        if done.returncode:
            raise LabError(f"nft in the switch: {done.stderr.strip()}")

    # Others who are at work

    @contextlib.contextmanager
    def beside(self, *argv):
        """A program that runs meanwhile."""
        with subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                              env=self.environment()) as program:
            try:
                yield
            finally:
                program.terminate()

    def session(self, node, statements):
        return self.beside(PROGRAM, "exec", node, "--", "mysql", "-e", statements)

    def connections(self, count):
        return self.beside("/usr/bin/python3", "-B", f"{FOLDER}/clients.py", str(count))

    @contextlib.contextmanager
    def privileged_writers(self, node, count):
        with self.beside("/usr/bin/python3", "-B", f"{FOLDER}/privileged.py", node, str(count)):
            self.wait_for("rows of theirs", lambda: self.sql(node, "SELECT COUNT(*) > 50 FROM app.privileged") == "1")
            yield

    def root(self, node, path):
        """A path of a node as seen from outside."""
        pid = self.lab_file("nodes", node, "pid")
        return f"/proc/{pid}/root{path}"

    def lab_path(self, *parts):
        return os.path.join(os.environ.get("MMM_LAB_DIR") or "/var/tmp/mmm-lab", self.lab_name, *parts)

    def lab_file(self, *parts):
        with open(self.lab_path(*parts), encoding="utf-8") as file:
            return file.read().strip()

    def address(self, node):
        return ADDRESSES[node]

    def assert_replicates(self, node, source):
        self.wait(f"replicates={node}:{source}")

    # Time

    def writes_go_on(self, within=60):
        """Until writes are acknowledged that began now or later."""
        self.writes_after(time.time(), within)

    def writes_after(self, began, within):
        self.wait_for("acknowledged writes", lambda: [t for t in self.run.acknowledged() if t > began][20:], within)

    def writes_for(self, seconds):
        """Until writes have been acknowledged for so long."""
        began = time.time()
        self.wait_for(f"{seconds} s of writes", lambda: (self.run.acknowledged() or [0])[-1] > began + seconds,
                      seconds + 60)

    def stays(self, seconds, what, check):
        """Looks all that time whether it stays so."""
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            asked = time.monotonic()
            if not check():
                raise LabError(f"{what}: not for {seconds} s")
            time.sleep(min(max(STEP, 4 * (time.monotonic() - asked)), LONGEST_PAUSE))  # leaves the cluster the processor

    def set_online_if_flapping(self, node):
        """True when it was flapping. The judge fails a scenario that has not declared this."""
        flapping = self.reason_code(node) == "flapping"
        if flapping:
            self.were_set_online.append(node)
            self.follow_advice(node, "set_online")
        return flapping

    def forget_flaps(self):
        """Scenarios share a lab, and each is to meet hosts that have had a quiet hour."""
        for node in self.nodes:
            self.shell(node, "cd /run/mmm-ha; flock mysql-mysql.state-lock sed -i 's/^flaps.drops=.*/flaps.drops=0/' "
                             "mysql-mysql.state $(ls /var/lib/mmm-ha/mysql-mysql.flaps)")

    def lasting_verdict_on(self, node):
        attributes = self.attributes(node)
        verdict = verdict_of(attributes)
        if verdict == "ONLINE" and node in (self.writer_, self.other) and "master-mysql" not in attributes:
            return None  # the state from before a quick restart: only the score is taken back at once
        if verdict == "AWAITING_RECOVERY" and reason_code_of(attributes) == "flapping":
            self.set_online_if_flapping(node)
            return None
        return None if verdict == "AWAITING_RECOVERY" and self.rebuild_for_site(node) else verdict

    def wait_back(self, node, within=120, is_apart=lambda: False):
        """The host serves again, or is kept apart: then it is cloned in the end, and the judge is told."""
        self.wait(f"mysqld={node}:up", within)
        try:
            verdict = self.wait_for(f"{node} to be judged", lambda: self.lasting_verdict_on(node) or is_apart(), within)
        except LabError as error:
            told = [f"{name}={self.attribute(node, f'mmm-{name}-mysql')}" for name in ("state", "reason")]
            raise LabError(f"{error}: {', '.join(told)}") from error
        if verdict != "ONLINE" and node not in self.kept_apart:
            self.kept_apart.append(node)
            self.found_apart.append((node, self.reason_code(node)))
            self.note(f"{node} kept apart: {self.attribute(node, 'mmm-reason-mysql')}")

    def follow_advice(self, node, word="mmm_clone"):
        """Runs the command that `status` advises for the host, and the one with this word if the advice names that as
        a later step. Neither may refuse (I15)."""
        def advice():
            return next((each for each in self.status()["warnings"]
                         if each["command"] and f"{word} {node}" in each["next"]), None)

        def run(host, *command):
            self.run_on(host or self.member(), "env", "MMM_STRICT=1", *command, within=300)

        finding = self.wait_for(f"I15 the advice to run {word} for {node}", advice)
        run(finding["command_host"], *finding["command"])
        if word not in finding["command"]:
            run(None, *([word] if word.startswith("mmm_") else ["mmm_control", word]), node)

    def rebuild_kept_apart(self):
        """A clone destroys the evidence, so the host is compared first."""
        while self.kept_apart:
            node, writer = self.kept_apart.pop(), self.writer()
            if (node, "quarantine") in self.found_apart:
                self.broken += evidence.check_quarantine(self, node, writer)
                if ordinary_site.explains_quarantine(self, node):
                    self.found_apart.remove((node, "quarantine"))
            if self.verdict_on(node) == "ONLINE":  # the scenario cleans up after itself
                self.run_on(writer, "mmm_clone", node, within=300)
            else:
                self.follow_advice(node)

    def environment(self):
        return environment(self.lab_name)


__all__ = ["LabError", "Scene", "StatusCrashed"]
