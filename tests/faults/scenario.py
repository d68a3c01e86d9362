# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a scenario is, and the register of them all."""
import dataclasses

from support.lab_cluster import NODES

from faults import ordinary_site

MARIADB = "mariadb-10.11"
MYSQL = "mysql-8.0"
BOTH = (MARIADB, MYSQL)
NEXT_MYSQL = "mysql-8.4"
# The cluster of README's "Getting started". A scenario's own arguments replace these.
AS_IN_README = {"--timing": "product", "--fencing": "lease", "--housekeeping": "4"}
LOSSLESS = ("--durability", "lossless")
POWER_SWITCH = ("--fencing", "power")
AVAILABLE = ("--durability", "available", *POWER_SWITCH)  # a writer that commits alone cannot be fenced by its lease
BY_SWITCH = (*LOSSLESS, *POWER_SWITCH)
# For scenarios that change Corosync's token, from which the length of a lease follows.
OWN_TOKEN = (*BY_SWITCH, "--timing", "quick")


@dataclasses.dataclass(frozen=True)
class Either:
    """Numbers of moves that are all right, because a race or the seed decides among them."""
    least: int
    most: int
    because: str


ONLY_COPY = "only the missing host is known to have all confirmed commits"
ANY = Either(0, 1000, "the seed chooses the faults")
# For Either.because.
FIRST_READY = "both masters have all commits, and the one that is ready first is promoted"
AT_A_RANDOM_MOMENT = "the seed chooses the moment of the fault"
COROSYNC_CHOOSES = "Corosync chooses the host that has to leave"


@dataclasses.dataclass(frozen=True)
class Scenario:
    """A fault, or several, that happen to a healthy cluster under writes. act(scene) makes them happen and
    undoes what only an operator can; what follows is left to the cluster."""

    name: str
    act: object
    area: str                   # the module or folder it is in: process, network, ..
    moves: object = 0           # how often the writer moves: a number, or Either
    servers: tuple = (MARIADB,)
    lab: tuple = LOSSLESS       # arguments of `lab up`, beside AS_IN_README
    longest: float = 2.0        # seconds without writes that are right at most, on a quick machine
    restarts: int = 0           # of servers, beside one for each fault or command that may end a server
    quarantines: bool = False   # a host may be quarantined, and is then cloned
    flaps: bool = False         # a host fails so often that an operator has to set it online
    stops_writes: str = ""      # why writes rightly wait for the repair, although only a minority has a fault
    known_fault: str = ""       # of the product, by which this scenario fails
    has_site: bool = True       # the cluster holds the schema of ordinary_site.py, too
    two_by_hand: bool = False   # a second server is opened by hand: only whom clients reach counts
    timeouts: bool = False      # an action may meet its time-out: something is frozen
    spoils: bool = False        # the cluster is of no use afterwards: what other scenarios need is gone
    quick: bool = False         # chosen by `tests/run faults --quick`
    keeps_all: bool = False     # no write may be lost, even with durability=available
    cancel_ms: int = 0          # the client is an application that cancels after so long (`lab write --cancel-after`)
    fails_promotions: bool = False  # it breaks a host while that is promoted, which may leave a gap in the moves' numbers
    at_full_load: bool = False  # many clients write as fast as they can, whatever the run's rate is

    @property
    def lab_arguments(self):
        defaults = (word for pair in AS_IN_README.items() if pair[0] not in self.lab for word in pair)
        return ("--monitoring", *defaults, *(ordinary_site.LAB_ARGUMENTS if self.has_site else ()), *self.lab)

    @property
    def has_power_switch(self):
        arguments = self.lab_arguments
        return arguments[arguments.index("--fencing") + 1] == "power"

    @property
    def votes(self):
        return len(self.nodes) + ("--third-vote" in self.lab)

    @property
    def about(self):
        return " ".join(self.act.__doc__.split())

    @property
    def nodes(self):
        """Those of its lab."""
        named = self.lab[self.lab.index("--nodes") + 1] if "--nodes" in self.lab else ""
        return tuple(named.split(",")) if named else NODES

    def allows(self, moves):
        return self.moves.least <= moves <= self.moves.most if isinstance(self.moves, Either) else moves == self.moves


_entered = []


def area_of(module):
    """faults.host and faults.everyday.logins: host and everyday."""
    return module.split(".")[1]


def scenario(**rules):
    """Enters a function into the catalogue, named as it is, with dashes. The rules are the fields of Scenario."""
    def enter(act):
        _entered.append(Scenario(act.__name__.replace("_", "-"), act, area_of(act.__module__), **rules))
        return act
    return enter


def enter_again(act, prefix, module, **rules):
    """Enters a function for the area of another module, with the prefix before its name. The rules are those of scenario()."""
    scenario(**rules)(act)
    _entered[-1] = dataclasses.replace(_entered[-1], name=f"{prefix}-{_entered[-1].name}", area=area_of(module))


def entered():
    """All that were entered so far."""
    return tuple(_entered)
