# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a scenario is, and the register of them all."""
import dataclasses

from support.lab_cluster import NODES

MARIADB = "mariadb-10.11"
MYSQL = "mysql-8.0"
BOTH = (MARIADB, MYSQL)
NEXT_MYSQL = "mysql-8.4"
# With the defaults else: what is broken again and again flaps, and an operator sets it online (Scene.wait_back).
LOSSLESS = ("--durability", "lossless")
AVAILABLE = ("--durability", "available")
ANY = range(0, 1000)


@dataclasses.dataclass(frozen=True)
class Scenario:
    """A fault, or several, that happen to a healthy cluster under writes. act(scene) makes them happen and
    undoes what only an operator can; what follows is left to the cluster."""

    name: str
    act: object
    area: str                   # the module or folder it is in: process, network, ..
    moves: object               # how many moves of the writer are right: a number, or a range of them
    servers: tuple
    lab: tuple                  # arguments of `lab up`
    longest: float              # seconds without writes that are right at most, on a quick machine
    two_by_hand: bool           # a second server is opened by hand: only whom clients reach counts
    timeouts: bool              # an action may meet its time-out: something is frozen
    spoils: bool                # the cluster is of no use afterwards: what other scenarios need is gone
    quick: bool                 # chosen by `tests/run faults --quick`
    keeps_all: bool = False     # no write may be lost, even with durability=available
    cancel_ms: int = 0          # the client is an application that cancels after so long (`lab write --cancel-after`)
    fails_promotions: bool = False  # it breaks a host while that is promoted, which may leave a gap in the moves' numbers
    at_full_load: bool = False  # many clients write as fast as they can, whatever the run's rate is

    @property
    def about(self):
        return " ".join(self.act.__doc__.split())

    @property
    def nodes(self):
        """Those of its lab."""
        named = self.lab[self.lab.index("--nodes") + 1] if "--nodes" in self.lab else ""
        return tuple(named.split(",")) if named else NODES

    def allows(self, moves):
        return moves in self.moves if isinstance(self.moves, range) else moves == self.moves


_entered = []


def area_of(module):
    """faults.host and faults.everyday.logins: host and everyday."""
    return module.split(".")[1]


def scenario(moves=0, servers=(MARIADB,), lab=LOSSLESS, longest=60.0, two_by_hand=False, timeouts=False, spoils=False,
             quick=False, keeps_all=False, cancel_ms=0, fails_promotions=False):
    """Enters a function into the catalogue, named as it is, with dashes."""
    def enter(act):
        _entered.append(Scenario(act.__name__.replace("_", "-"), act, area_of(act.__module__), moves, servers, lab, longest,
                                  two_by_hand, timeouts, spoils, quick, keeps_all, cancel_ms, fails_promotions))
        return act
    return enter


def enter_again(act, prefix, module, **rules):
    """Enters a function for the area of another module, with the prefix before its name. The rules are those of scenario()."""
    scenario(**rules)(act)
    _entered[-1] = dataclasses.replace(_entered[-1], name=f"{prefix}-{_entered[-1].name}", area=area_of(module))


def entered():
    """All that were entered so far."""
    return tuple(_entered)
