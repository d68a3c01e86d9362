# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The parts of a mix of faults: a kind of fault, and one occurrence of it."""
import dataclasses
import enum
from collections.abc import Callable


class Reach(enum.Enum):
    HOST = enum.auto()
    REPLICA = enum.auto()
    PAIR = enum.auto()     # the link between two hosts
    ALL = enum.auto()


class Trait(enum.Flag):
    """What a fault can do. mix_rule.py derives from this what the cluster owes."""
    NONE = 0
    DISTURBS = enum.auto()   # may interrupt writes
    OCCUPIES = enum.auto()   # its hosts do not count as healthy while it is in place
    SIDELINES = enum.auto()  # its hosts cannot be promoted
    LEAVES = enum.auto()     # its hosts may drop out of the cluster
    HALTS = enum.auto()      # its hosts run no program
    CRASHES = enum.auto()    # its hosts may lose what they have acknowledged, or the proof that they have it
    UNMANAGES = enum.auto()  # an order to Pacemaker to leave its hosts alone, which also ends their leases
    STARVES = enum.auto()    # its host exchanges no binary log with the others, and stays in the cluster
    STRANDS = enum.auto()    # the server may commit transactions that no replica has
    ERRATIC = enum.auto()    # its host may leave and join any number of times
    VOLATILE = enum.auto()   # a power cut ends it


@dataclasses.dataclass(frozen=True)
class Kind:
    name: str
    weight: int
    begin: Callable          # (Hands, Step) -> Remedy
    traits: Trait
    reach: Reach = Reach.HOST
    variants: tuple = ("",)
    is_held: bool = True     # False: it ends without a repair
    can_last: bool = True
    remnant: "Kind | None" = None  # what lasts on one host, when this fault of all hosts has ended
    is_external: bool = False  # it can hit a host that runs no program
    restarts: int = 0        # of servers, beside those that the judge infers from Scene.around_fault()
    effect_seconds: int = 0  # after which its effect on writes has shown


@dataclasses.dataclass(frozen=True, eq=False)
class Step:
    kind: Kind
    host: str
    peer: str                # the other end of a link, or where the operator prefers to log in
    hosts: frozenset[str]    # all that it reaches
    variant: str = ""
    pause: float = 0.0       # seconds since the step before
    hold: float | None = 0.0  # seconds until its repair; None: until the last check is over

    @property
    def lasts(self) -> bool:
        return self.hold is None

    def has(self, traits: Trait) -> bool:
        """Returns whether it has any of the traits."""
        return bool(self.kind.traits & traits)

    def __str__(self) -> str:
        where = {Reach.PAIR: f"{self.host} to {self.peer}", Reach.ALL: "all"}.get(self.kind.reach, self.host)
        variant = f" ({self.variant})" if self.variant else ""
        hold = ", lasting" if self.lasts else f", for {self.hold:.1f} s" if self.kind.is_held else ""
        return f"{where}: {self.kind.name}{variant}{hold}"
