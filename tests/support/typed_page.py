# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Hosts as the distribution leaves them, and a section of a page typed there word for word (see documents.py)."""
import concurrent.futures
import os
import re

from mmmlab import configure
from support import documents
from support.cluster import REPOSITORY, LabError
from support.first_steps import FRESH_HOST, FirstSteps
from support.waiting import wait_until

SCP = re.compile(r"scp -p (\S+) (\w+):(\S+/)")
BALANCER = "lb"  # the lab's client host
HOME = "/run/home"


class TypedPage(FirstSteps):
    """A comment `in the lab: make the fencing device` names the method make_the_fencing_device."""

    server = "systemctl enable --now mariadb.service\n"
    members = ()  # the cluster's nodes, where these are not the hosts

    def shell(self, host, text, *arguments):
        """In root's home."""
        where = ("client",) if host == BALANCER else ("exec", host)
        return self.lab(*where, "--", "sh", "-ec", f"cd {HOME}; {text}", "sh", *arguments, within=300)

    def make_all_fresh(self, *others):
        """The others have no database."""
        with concurrent.futures.ThreadPoolExecutor() as pool:
            bare = [pool.submit(self.shell, name, FRESH_HOST) for name in others]
            list(pool.map(self.make_fresh, self.nodes))
            for done in bare:
                done.result()

    def type_section(self, page, heading, change=str):
        with open(os.path.join(REPOSITORY, "docs", page), encoding="utf-8") as file:
            self.type_steps(documents.sections(change(file.read()))[heading])

    def type_steps(self, steps):
        for step in steps:
            if isinstance(step, documents.Deed):
                getattr(self, step.name.lower().replace(" ", "_"))()
            elif copy := SCP.fullmatch(step.text):
                self.copy(step.host, *copy.groups())
            else:
                printed = self.shell(step.host, step.text)
                if step.printed and not documents.is_as_shown(step.printed, printed.splitlines()):
                    self.fail(f"{step.host}# {step.text}\n{printed}")

    def copy(self, source, path, target, folder):
        """There is no ssh between the nodes."""
        text, mode = self.shell(source, 'cat "$1"', path), self.shell(source, 'stat -c %a "$1"', path).strip()
        self.shell(target, 'printf %s "$2" >"$1"; chmod "$3" "$1"', folder + os.path.basename(path), text, mode)

    def make_the_fencing_device(self):
        self.run_on("M1", "pcs", "stonith", "create", "power", "fence_lab", f"socket={configure.POWER_SOCKET}",
                    f"pcmk_host_list={' '.join(self.members or self.nodes)}")

    def writer(self):
        found = [host for host, (_, _, roles) in self.hosts().items() if any(role.startswith("writer") for role in roles)]
        if len(found) != 1:
            raise LabError(f"the writer role is at {found or 'nobody'}")
        return found[0]

    def wait_for_writer(self, *hosts, all_online=False):
        """By `mmm_control show`: the lab's own conditions look for the writer address."""
        seen = ""

        def is_there():
            nonlocal seen
            try:
                seen = self.hosts()
                return self.writer() in hosts and (not all_online or all(state == "ONLINE" for _, state, _ in seen.values()))
            except LabError as error:
                seen = error
                return False
        wait_until(is_there, lambda: f"a writer among {hosts}: {seen}", 90, interval=0.3, error=LabError)

    def wait_until_whole(self):
        self.wait_for_writer(*self.nodes, all_online=True)
        self.run_on(self.writer(), "crm_resource", "--wait", "--timeout=120")
