# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Which scenarios run on which servers, and how `tests/run faults` hands its choice to pytest."""
import dataclasses
import itertools
import json
import os

from faults.catalogue import CATALOGUE
from faults.everyday.versions import a_new_release_host_by_host
from faults.on_mysql import ON_MYSQL, ON_NEXT_MYSQL
from faults.random_mix import RANDOM
from faults.scenario import MARIADB, MYSQL, NEXT_MYSQL
from faults.turns import IN_ONE_LAB, spoilers_last
from mmmlab import servers as kinds, topology

SYSTEM = os.environ.get("MMM_LAB_SYSTEM") or topology.HOST
SEED = 1
MIX_SEEDS = {MARIADB: range(1, 11), MYSQL: range(11, 14)}


@dataclasses.dataclass(frozen=True)
class Plan:
    runs: list  # of (name of a scenario, server, seed)
    rate: int = 50  # writes a second
    in_one_lab: int = IN_ONE_LAB  # runs at most, so that the lanes get equal shares
    ledger: str = ""  # the file in which the runs are entered, if any
    cancel_ms: int = 0  # Scenario.cancel_ms for all runs

    def save(self, path):
        with open(path, "w", encoding="utf-8") as file:
            json.dump(dataclasses.asdict(self), file)

    @classmethod
    def load(cls, path):
        with open(path, encoding="utf-8") as file:
            return cls(**json.load(file))


def fixed_plan(path=""):
    """That of tests/run's lists, with the runs of one kind of lab behind each other. path: of a ledger."""
    jobs = [(scenario, server, SEED) for scenario in CATALOGUE
            for server in servers_of(scenario, repeats_mysql=scenario.name in ON_NEXT_MYSQL)
            if server != MYSQL or MARIADB not in scenario.servers or scenario.name in ON_MYSQL]
    jobs += [(RANDOM, server, seed) for server, seeds in MIX_SEEDS.items() for seed in seeds if SYSTEM == topology.HOST]
    return Plan([(scenario.name, server, seed) for scenario, server, seed in lab_by_lab(jobs)], ledger=path)


def lab_by_lab(jobs):
    def lab_of(job):
        return job[1], job[0].lab_arguments
    labs = itertools.groupby(sorted(jobs, key=lab_of), lab_of)
    return [job for _, alike in labs for job in spoilers_last(list(alike))]


def servers_of(scenario, repeats_mysql=True):
    """On hosts with another system its own server stands for that of this machine. What depends on the server can be
    repeated on the next series of MySQL, but for the upgrade from the one to the other."""
    own = kinds.default(topology.HOST)
    named = list(dict.fromkeys(kinds.default(SYSTEM) if server == own else server for server in scenario.servers))
    can_repeat = MYSQL in named and NEXT_MYSQL not in named and scenario.act is not a_new_release_host_by_host
    return [*named, NEXT_MYSQL] if repeats_mysql and can_repeat else named


def ledger_name(server):
    """What a server does on another system proves nothing for this one."""
    return server if SYSTEM == topology.HOST else f"{server}@{SYSTEM}"
