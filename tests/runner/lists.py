# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What each word of tests/run stands for. The same commit runs the same tests, with the same seeds."""
import dataclasses
import os

from faults.ledger import PATH as LEDGER
from runner.steps import LANES, CTest, PyTest
from support.waiting import PATIENCE

CONFIGURED = ("tests/build --configure",)
PROGRAMS = ("tests/build --probes",)
ONE_BUILD = ("tests/build --all",)
WITHOUT_CHECKS = ("tests/build --no-checks",)
SANITIZED_CHECKS = ("tests/build --checks asan",)
# These programs are not optimised either, so a move of the writer takes several times as long.
SANITIZED_STAGE = {"MMM_STAGE": os.path.abspath("build/stage-asan"), "MMM_SANITIZED": "1",
                   "MMM_PATIENCE": f"{4 * PATIENCE:g}"}
# A commit that has passed `tests/run lint`. CI gives clang-tidy only the files that have changed since then, so move
# this forward when that step gets slow.
LINTED = "aedce66b"
COMPILE_SECONDS = 3 * 3600
# Labs at once on two cores. With more, the labs miss their time limits, and the list is no quicker.
RELEASE_LANES = 3 if PATIENCE < 1.5 else 2
SANITIZED_LANES = 3  # at most, because these programs need several times the processor time

# One test of each part of the product, as it is installed, through a real cluster.
PARTS = (
    "cluster/test_installation.*",  # pcs and crmsh, as the manual says
    "cluster/test_monitoring.*",  # SNMP, alerts, metrics
    "cluster/test_backup.MariaDB1011.test_bring_an_empty_cluster_back_to_before_a_mistake",
    "cluster/test_clone.MariaDB1011.test_rebuilds_a_host_under_writes",
    "cluster/test_fencing.FenceMmm.test_a_lost_writer_is_killed_and_followed",
    "cluster/test_readers.Readers.test_leave_a_replica_that_does_not_apply",  # addresses
    "cluster/test_one_description.APrimaryOfItsOwnKind.*",  # the take-over, by ssh
    "cluster/test_walk.TheWalk.*",  # mmm_control
    "cluster/test_full_load.FullLoad.test_the_next_writer_lacks_only_the_last_commits",  # the servers' settings
    "cluster/test_safe_defaults.TheReadOnlyMaster.*",  # the ring
    "cluster/test_safe_accounts.MariaDB1011.test_replication_is_encrypted_*",  # certificates
)
BASIC_FAILOVERS = (
    "faults/kill-the-writers-server.mariadb-10.11",
    "faults/kill-the-writers-server.mysql-8.0",
    "faults/power-off-the-writers-host.mariadb-10.11",
    "faults/cut-off-the-writer.mariadb-10.11",
)
FAILOVERS = (
    *BASIC_FAILOVERS,
    "faults/switchovers-cost-no-request.mariadb-10.11",
    "faults/the-writer-is-cut-off-under-a-cancelling-client.mariadb-10.11",
    "faults/any-sql-through-a-move-and-two-kills.mariadb-10.11",
    "faults/without-a-switch-the-writers-daemons-stand-still.mariadb-10.11",
    "faults/pacemaker-restarts-in-node-maintenance.mariadb-10.11",
    "faults/a-fenced-host-without-pacemaker-stops-its-server.mariadb-10.11",
    "faults/a-planned-move.mysql-8.0",
)
# On Debian 13, with its own server.
WRITERS_FAULTS = tuple(f"faults/{name}.mariadb-11.8" for name in (
    "a-move-a-kill-a-lost-host-and-a-clone",
    "switchovers-cost-no-request",
    "kill-the-writers-server",
    "freeze-the-writers-server",
    "the-writer-reads-and-ends-no-commit",
    "power-off-the-writers-host",
    "without-a-switch-the-writers-host-stands-still",
    "cut-off-the-writer",
    "the-writer-is-cut-off-under-a-cancelling-client",
    "the-writer-dies-during-a-planned-move",
    "power-off-writer-and-slave",
))
ONLY_IN_CI = (
    "cluster/test_second_site.OnMariadb.*",
    "cluster/test_leave.AHealthyCluster.*",
    "cluster/test_planted_secrets.WithAVoter.*",
    # With the programs of this machine. Their mmm_broker finds no library there, so the agents call Pacemaker's tools.
    "systems/test_debian_13.OnDebian13.test_status_foretells_a_failover",
)
# The rules of safety that neither a unit test nor the simulation can reach (tests/breaks).
GUARDS = (
    "component/copies/test_restores.OfMariadb.test_names_*",
    "component/mysql/test_actions.AStart.*",
    "component/mysql/test_records.ARecordThatPromisesASecondCopy.*",
    "component/dialects/test_dialects.MariaDB1011.test_a_commit_waits_for_a_replica",
    "component/fence/test_fence_mmm.Off.test_is_*",
    "component/vip/test_duplicates.*",
    "component/vip/test_writer_of.*",
)

UNIT = CTest(name="unit", label="unit", builds=("tests/build --checks",))
LINT = CTest(name="lint", label="lint", builds=CONFIGURED)
SELFTEST = PyTest(name="selftest", tests=("selftest/*",))
SIMULATION = CTest(name="simulation", label="simulation", builds=("tests/build --simulation",))
COMPONENT = PyTest(name="component", tests=("component/*",), builds=PROGRAMS, is_split=True, extra_lanes=1)
CLUSTER = PyTest(name="cluster", tests=("cluster/*",), builds=PROGRAMS, is_split=True)
FAULTS = PyTest(name="faults", tests=("faults/*",), builds=PROGRAMS, is_split=True)
SYSTEMS = PyTest(name="systems", tests=("systems/*",), builds=PROGRAMS)
RECORDED_FAULTS = dataclasses.replace(FAULTS, options=(f"--ledger={LEDGER}",))
DEBIAN_13 = PyTest(name="debian-13", tests=(*PARTS, *WRITERS_FAULTS), options=RECORDED_FAULTS.options,
                   builds=(*PROGRAMS, "tests/build debian-13"), environment={"MMM_LAB_SYSTEM": "debian-13"})
BREAKS = PyTest(name="breaks", tests=("breaks/*",), builds=ONE_BUILD, most_lanes=2)
NEW_FILES = CTest(name="new-files", label="new-files", builds=CONFIGURED)
# The usual build takes many sources in one go, where one can use another's includes, and it tolerates warnings.
SOURCES = CTest(name="sources", label="unit", folder="build/dev", builds=("tests/build --all dev",))
BUILDS = PyTest(name="builds", tests=("builds/*",), most_lanes=1, case_seconds=COMPILE_SECONDS)
PACKAGES = PyTest(name="packages", tests=("packages/*",), builds=(*PROGRAMS, "tests/packages/build"), most_lanes=1,
                  case_seconds=COMPILE_SECONDS)
STAGED_PACKAGES = dataclasses.replace(PACKAGES, builds=(*PROGRAMS, "tests/packages/build --stage"))

SANITIZED_UNIT = CTest(name="sanitized-unit", label="(unit|fuzz)", folder="build/asan", builds=SANITIZED_CHECKS,
                       sanitized=True)
FUZZ_SEARCH = CTest(name="fuzz", label="fuzz", folder="build/fuzz", sanitized=True,
                    builds=("tests/build --configure fuzz", "cmake --build --preset fuzz"),
                    environment={"MMM_FUZZ_SECONDS": os.environ.get("MMM_FUZZ_SECONDS", "3")})
SANITIZED_COMPONENT = PyTest(name="sanitized-component", tests=COMPONENT.tests, environment=SANITIZED_STAGE,
                             builds=(*PROGRAMS, "tests/build asan"), sanitized=True, most_lanes=SANITIZED_LANES)
SANITIZED_CLUSTER = dataclasses.replace(SANITIZED_COMPONENT, name="sanitized-cluster",
                                        tests=("cluster/test_failures.*", *FAILOVERS))
SANITIZE = (SANITIZED_UNIT, SANITIZED_COMPONENT, SANITIZED_CLUSTER)

UNIT_OF_ONE_BUILD = dataclasses.replace(UNIT, builds=ONE_BUILD)
WITHOUT_SERVERS = (UNIT_OF_ONE_BUILD, LINT, SELFTEST, SIMULATION)
SHORT_CLUSTER = dataclasses.replace(CLUSTER, name="parts-and-failovers", tests=(*PARTS, *FAILOVERS),
                                    extra_lanes=RELEASE_LANES - LANES)


def in_full(step):
    """Nobody reads the skips of a green CI, so there a missing linter, history or server is a failure."""
    return dataclasses.replace(step, may_skip=False)


def built_ahead(step):
    """Compiles the step's own programs during the earlier steps. The first such step waits for all these builds."""
    return dataclasses.replace(step, builds=tuple(build for build in step.builds if build in PROGRAMS),
                               builds_ahead=tuple(build for build in step.builds if build not in PROGRAMS))


LISTS = {
    "usual": (*WITHOUT_SERVERS, dataclasses.replace(COMPONENT, name="guards", tests=GUARDS), SHORT_CLUSTER),
    # The unit tests are compiled once, by clang, which is quicker with sanitizers than g++ is without.
    # The simulation and clang-tidy use the processor time that the component tests leave.
    "ci": (SANITIZED_UNIT, in_full(LINT),
           dataclasses.replace(SIMULATION, builds=WITHOUT_CHECKS, options=("--label-exclude", "long"),
                               in_background=True),
           in_full(dataclasses.replace(NEW_FILES, environment={"MMM_LINT_SINCE": LINTED}, in_background=True)),
           SELFTEST, COMPONENT,
           in_full(dataclasses.replace(SHORT_CLUSTER, tests=(*ONLY_IN_CI, *PARTS, *BASIC_FAILOVERS)))),
    # The release test. Steps that are not split go to the shards in turn.
    # The component tests run with sanitizers only; CI runs them without.
    "all": (UNIT_OF_ONE_BUILD, LINT, SELFTEST, SIMULATION, RECORDED_FAULTS, CLUSTER, NEW_FILES, BREAKS, BUILDS,
            *map(built_ahead, (SANITIZED_UNIT, SANITIZED_COMPONENT, SANITIZED_CLUSTER, DEBIAN_13,
                               dataclasses.replace(SYSTEMS, builds=DEBIAN_13.builds), PACKAGES, SOURCES))),
}
KINDS = {
    "unit": (UNIT, LINT, SELFTEST),
    "lint": (LINT, NEW_FILES),
    "fuzz": (FUZZ_SEARCH,),
    "sources": (SOURCES,),
    "simulation": (SIMULATION,),
    "component": (COMPONENT,),
    "cluster": (CLUSTER, SYSTEMS),
    "failovers": (dataclasses.replace(FAULTS, name="failovers", tests=FAILOVERS),),
    "debian-13": (dataclasses.replace(DEBIAN_13, options=()),),
    "builds": (BUILDS,),
    "packages": (PACKAGES,),
    "packages-quick": (STAGED_PACKAGES,),
    "sanitize": SANITIZE,
}
# Where --only looks when no list or kind is named.
SEARCHED = (*WITHOUT_SERVERS, COMPONENT, CLUSTER, SYSTEMS, FAULTS, STAGED_PACKAGES)
