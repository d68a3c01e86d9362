# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The ledger of the fault catalogue: it keeps a failure until the product changes, knows whose turn it is, and says what has not run."""
import itertools
import pathlib
import shutil
import subprocess
import tempfile
import types
import unittest

from faults import ledger, main, record, turns
from faults.ledger import Entry
from faults.runs import Run
from faults.scenario import MARIADB, MYSQL, NEXT_MYSQL


def day(number):
    return f"2026-01-{number:02}T00:00:00Z"


def passed(name, state, number, server="s"):
    return Entry(name, server, state, day(number), passed=1, acknowledged=10, longest_ms=100 * number)


def failed(name, state, number, server="s"):
    return Entry(name, server, state, day(number), failed=1, lost=2, failed_seeds=(number,))


def job(name, lab=(), server="s"):
    return types.SimpleNamespace(name=name, lab=lab), server, 1


class TheLedger(unittest.TestCase):
    def test_takes_the_figures_of_a_run(self):
        run = Run("a", "s", 7, day(1), broken=["I1"], acknowledged=9, lost=1, duplicated=2, two_writers=3, interruption=40)
        self.assertEqual(ledger.entry_of(run, "s", "x"), Entry("a", "s", "x", day(1), 0, 1, 9, 1, 2, 3, 40, (7,)))

    def test_keeps_a_failure_when_a_later_run_passes(self):
        self.assertEqual(ledger.condensed([passed("a", "x", 3), failed("a", "x", 1), passed("a", "x", 2)]),
                         [Entry("a", "s", "x", day(3), 2, 1, 20, 2, 0, 0, 300, (1,))])

    def test_has_one_row_for_each_scenario_and_server(self):
        entries = [failed("a", "y", 1), passed("a", "x", 2), passed("b", "x", 1), passed("a", "x", 1, "t")]
        self.assertEqual(ledger.condensed(reversed(entries)), entries[1:])

    def test_joins_that_of_another_shard(self):
        entries = [passed("a", "x", 1), passed("b", "x", 2), failed("c", "x", 2)]
        with tempfile.TemporaryDirectory() as folder:
            ledger.add(f"{folder}/own", entries[0], entries[1])
            ledger.add(f"{folder}/other", entries[0], passed("b", "old", 1), entries[2])
            ledger.join(f"{folder}/own", f"{folder}/other")
            self.assertEqual(ledger.read(f"{folder}/own"), entries)

    def test_of_the_repository_gets_no_trials(self):
        self.assertEqual([main.parse(words).ledger for words in ([], ["--record"])], [ledger.TRIALS, ledger.PATH])

    def test_is_read_as_it_was_written(self):
        entries = ledger.condensed([failed("a", "x", 1), failed("a", "x", 2), passed("b", "x", 1)])
        self.assertEqual(ledger.parse(ledger.to_text(entries)), entries)

    def test_is_refused_with_a_line_that_is_no_entry(self):
        for line in ("<<<<<<< HEAD", "a\ts\tx\tday\t1\tmany\t0\t0\t0\t0\t0\t-"):
            with self.assertRaisesRegex(ValueError, "line 5 "):
                ledger.parse(ledger.to_text([]) + line)

    def test_grows_from_session_to_session(self):
        with tempfile.TemporaryDirectory() as folder:
            for entry in (failed("a", "x", 1), passed("a", "x", 2)):
                ledger.add(f"{folder}/ledger", entry)
            self.assertEqual([(entry.passed, entry.failed) for entry in ledger.read(f"{folder}/ledger")], [(1, 1)])

    def test_of_the_repository_can_be_read(self):
        self.assertEqual(ledger.to_text(ledger.read(ledger.PATH)), pathlib.Path(ledger.PATH).read_text(encoding="utf-8"))


class TheTurn(unittest.TestCase):
    @staticmethod
    def order(jobs, entries):
        return [scenario.name for scenario, _, _ in turns.longest_waiting_first(jobs, entries, "now")]

    def test_is_of_what_has_not_run_on_this_state_and_then_of_the_oldest(self):
        entries = [passed("a", "now", 2), failed("b", "now", 1), passed("c", "old", 4), passed("d", "old", 3),
                   passed("e", "now", 9, "another server")]
        self.assertEqual(self.order(map(job, "abcde"), entries), list("edcba"))

    def test_is_shared_with_those_of_the_same_lab_that_have_not_run_either(self):
        jobs = [job("a", "one"), job("b", "two"), job("c", "one"), job("d", "one")]
        entries = [passed("a", "old", 1), passed("b", "old", 2), passed("c", "old", 3), passed("d", "now", 4)]
        self.assertEqual(self.order(jobs, entries), list("acbd"))

    def test_of_another_lab_comes_after_a_dozen(self):
        many = [f"m{number}" for number in range(30)]
        entries = [passed(many[0], "old", 1), passed("b", "old", 2), *(passed(name, "old", 3) for name in many[1:])]
        self.assertEqual(self.order([*map(job, many), job("b", "two")], entries).index("b"), turns.IN_ONE_LAB)

    def test_of_a_scenario_that_spoils_its_lab_is_the_last_of_a_batch(self):
        jobs = [(types.SimpleNamespace(spoils=number < 3),) for number in range(30)]
        self.assertEqual([place for place, each in enumerate(turns.spoilers_last(jobs), 1) if each[0].spoils], [12, 24, 30])

    def test_comes_to_all_when_the_catalogue_is_run_in_parts(self):
        jobs, entries = [job(name, lab) for name, lab in zip("abcdefg", itertools.cycle("xyz"))], []
        for number in range(1, 8):
            entries.append(passed(self.order(jobs, entries)[0], "now", number))
        self.assertEqual(sorted(entry.scenario for entry in entries), list("abcdefg"))


class ASession(unittest.TestCase):
    @staticmethod
    def plan(*words):
        return main.plan(main.parse(words), [], "now", lambda server: "no micromamba" if server == MYSQL else "")

    def test_skips_by_name_what_has_no_server(self):
        jobs, skipped = self.plan("--only", "what-gh-ost-does", "--repeat", "2")
        self.assertEqual(skipped, [("what-gh-ost-does", MYSQL, "no micromamba")])
        self.assertEqual({server for _, server, _ in jobs}, {MARIADB, NEXT_MYSQL})

    def test_mixes_faults_on_the_servers_that_can_be_had(self):
        jobs, skipped = self.plan("--random", "--seed", "5", "--server", MYSQL, "--server", MARIADB)
        self.assertEqual([job[1:] for job in itertools.islice(jobs, 2)], [(MARIADB, 5), (MARIADB, 6)])
        self.assertEqual(skipped, [(record.MIX, MYSQL, "no micromamba")])
        self.assertEqual(list(self.plan("--random", "--server", MYSQL)[0]), [])

    def test_mixes_faults_at_full_load_under_a_name_of_their_own(self):
        scenario = next(self.plan("--full-load")[0])[0]
        self.assertEqual((scenario.name, scenario.at_full_load), (list(record.MIXES)[1], True))

    def test_without_time_begins_no_run(self):
        self.assertEqual(main.run([job("a")], main.parse(["--for", "0"]), "now"), [])


class TheSummary(unittest.TestCase):
    entries = ledger.condensed([passed("a", "now", 2), failed("b", "now", 2), passed("b", "now", 3), passed("c", "old", 1),
                                failed(record.MIX, "now", 4)])
    catalogue = {"s": list("abcdef"), "t": ["a"]}

    def test_counts_what_has_failed_or_not_run(self):
        self.assertEqual(record.overview(self.entries, self.catalogue, "now").splitlines()[2:],
                         ["| s | 6 | 1 | 1 | 1 | 3 |", "| s, mixed faults | 1 | 0 | 0 | 1 | - |"])

    def test_says_what_ran_before_a_repair(self):
        self.assertEqual(record.by_state(self.entries, "now").splitlines()[2:],
                         ["| `old` | 2026-01-01 | 1 | 0 | 10 | 0 | 0 | 0 |", "| `now` (this tree) | 2026-01-04 | 4 | 2 | 20 | 4 | 0 | 0 |"])
        self.assertEqual(record.by_scenario(self.entries, self.catalogue, "now").splitlines()[2:6],
                         ["| a | s: 0.2 s; t: not run |", "| b | s: **1 of 2 failed** |", "| c | s: 0.1 s (`old`) |", "| d | s: not run |"])

    def test_tells_of_failures_that_the_catalogue_has_no_place_for(self):
        self.assertIn("| gone | s: **1 of 1 failed** |", record.by_scenario([failed("gone", "now", 1)], {}, "now"))

    def test_replaces_only_its_part_of_the_document(self):
        text = f"x\n{record.BEGIN}\nold\n{record.END}\ny"
        self.assertEqual(record.with_summary(text, "new"), text.replace("old", "new"))
        with self.assertRaises(ValueError):
            record.with_summary("x", "new")


class TheStateOfTheSources(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        for name in ("CMakeLists.txt", "CMakePresets.json", "tests/faults/x", "stage/usr/agent",
                     *(f"{folder}/x" for folder in ("cmake", "lib", "mmm-compat", "ocf-agent", "snmp", "stonith"))):
            self.write(name, "first")
        shutil.copy(f"{ledger.FOLDER}/source-state", self.root / "tests/faults")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, encoding="utf-8")

    def state(self, *words):
        return subprocess.run(["tests/faults/source-state", *words], cwd=self.root, capture_output=True, text=True,
                              check=True).stdout.strip()

    def test_changes_with_the_product_alone(self):
        first = self.state()
        for name in ("docs/a.md", "tests/faults/x", "lib/README.md"):
            self.write(name, "second")
        self.assertEqual(self.state(), first)
        self.write("lib/x", "second")
        self.assertNotEqual(self.state(), first)

    def test_of_a_stage_is_that_which_it_was_built_from(self):
        first = self.state()
        self.assertEqual((self.state("stage"), self.state("none")), (ledger.UNKNOWN, ledger.UNKNOWN))
        self.state("stage", first)
        self.write("lib/x", "second")
        shutil.copytree(self.root / "stage", self.root / "copy")
        self.write("stage/usr/agent", "by hand")
        self.assertEqual((self.state("copy"), self.state("stage")), (first, ledger.UNKNOWN))

    def test_of_a_stage_is_unknown_when_they_changed_during_the_build(self):
        first = self.state()
        self.write("lib/x", "second")
        self.state("stage", first)
        self.assertEqual(self.state("stage"), ledger.UNKNOWN)

    def test_has_every_folder_that_the_product_is_built_from(self):
        repository = pathlib.Path(ledger.FOLDER).parent.parent
        lines = (repository / "CMakeLists.txt").read_text(encoding="utf-8").splitlines()
        for folder in (line[len("add_subdirectory("):-1] for line in lines if line.startswith("add_subdirectory(")):
            before = self.state()
            self.write(f"{folder}/new", "second")
            self.assertNotEqual(self.state(), before, folder)


if __name__ == "__main__":
    unittest.main()
