# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The lab's commands that a test types hundreds of times, done by the lab's modules in this process. Starting the lab's
program for each of them takes a quarter of the machine on which the cluster is to be judged."""
import subprocess

from mmmlab import base, conditions, database, logs, power
from mmmlab.lab import Lab
from mmmlab.node import NODE_ENV, Node
from support.waiting import patient

JUDGING_COMMANDS = {"status", "why", "plan", "drill", "restart", "compare", "quarantine", "report", "promote"}


class LabError(AssertionError):
    """A command of the lab did not succeed, or something did not come about: the test has failed."""


def is_bad_news(argv, done):
    """mmm_control has answered with a refusal or a fault. Tests read that answer; one that needs success says --strict."""
    is_judging = "mmm_control" in argv and "--strict" not in argv and not JUDGING_COMMANDS.isdisjoint(argv)
    return is_judging and done.returncode == 1 and done.stdout != "" and "Can't connect to monitor" not in done.stdout


class LabQueries:
    """Each fails like the command of its name. Without a name it is the lab that LAB names."""

    def __init__(self, name):
        self._name = name

    def exec(self, node, argv, within):
        command = f"exec {node} -- {' '.join(argv)}"
        whole = self._done(command, lambda: self._node(node).attached_argv(argv))
        done = subprocess.run(whole, capture_output=True, text=True, errors="replace", check=False, stdin=subprocess.DEVNULL,
                              timeout=patient(within), env=NODE_ENV)
        if done.returncode != 0 and not is_bad_news(argv, done):
            raise LabError(f"lab {command}: exit {done.returncode}: {done.stderr.strip()} {done.stdout[-2000:]}")
        return done.stdout

    def sql(self, node, statement):
        return "\n".join(self._done(f"sql {node} {statement}", lambda: database.sql(self._node(node), statement)))

    def wait(self, condition, within):
        self._done(f"wait {condition}", lambda: conditions.wait(self._lab(), condition, within))

    def logs(self, node):
        lab = self._lab()
        return self._done(f"logs {node}", lambda: "".join(logs.texts(lab, lab.topology.find(node).name)))

    def ask_power_switch(self, request, node):
        self._done(f"{request} {node}", lambda: power.ask(self._lab(), request, node))

    def init_pid(self, node):
        """Another one after each boot; None while the node is off."""
        return self._node(node).init_pid()

    def _lab(self):
        """A new one each time, since a Lab keeps its topology and an upgrade changes the topology."""
        named = Lab.from_environment()
        return Lab(self._name, named.base) if self._name else named

    def _node(self, name):
        lab = self._lab()
        return Node(lab, lab.topology.find(name).name)

    @staticmethod
    def _done(command, work):
        try:
            return work()
        except (base.LabError, base.UsageError, OSError, subprocess.SubprocessError) as error:
            raise LabError(f"lab {command}: exit 1: lab: {error}") from None
