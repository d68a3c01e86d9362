# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The ledger of the fault catalogue has the last result of each run, and the overview says what has not run."""
import itertools
import pathlib
import tempfile
import types
import unittest

from faults import ledger, main, record, turns
from faults.ledger import FAILED, KNOWN_FAULT, PASSED, Entry
from faults.runs import Run
from faults.scenario import MARIADB, MYSQL, NEXT_MYSQL


def day(number):
    return f"2026-01-{number:02}T00:00:00Z"


def entry(name, number, result=PASSED, server="s", seed=1):
    return Entry(name, server, seed, day(number), result, acknowledged=10, longest_ms=100 * number)


class TheLedger(unittest.TestCase):
    def test_takes_the_figures_of_a_run(self):
        run = Run("a", "s", 7, day(1), seconds=30.2, cpu_seconds=11.8, broken=["I1"], acknowledged=9, lost=1, duplicated=2,
                  two_writers=3, interruption=40)
        self.assertEqual(ledger.entry_of(run, "s"), Entry("a", "s", 7, day(1), FAILED, 30, 12, 9, 1, 2, 3, 40))

    def test_tells_a_known_fault_from_a_pass_and_a_failure(self):
        runs = [Run("a", "s", 1, broken=broken, excuse="this") for broken in ([], ["I14"])]
        self.assertEqual([ledger.entry_of(run, "s").result for run in runs], [PASSED, KNOWN_FAULT])

    def test_has_the_last_result_of_each_scenario_server_and_seed(self):
        entries = [entry("a", 1), entry("a", 2, FAILED), entry("a", 1, seed=2), entry("b", 1), entry("a", 1, server="t")]
        self.assertEqual(ledger.latest(reversed(entries)), entries[1:])

    def test_joins_that_of_another_shard(self):
        entries = [entry("a", 1), entry("b", 2), entry("c", 2, FAILED)]
        with tempfile.TemporaryDirectory() as folder:
            ledger.add(f"{folder}/own", entries[0], entries[1])
            ledger.add(f"{folder}/own", entries[0], entry("b", 1), entries[2])
            self.assertEqual(ledger.read(f"{folder}/own"), entries)

    def test_of_the_repository_gets_no_trials(self):
        self.assertEqual([main.parse(words).ledger for words in ([], ["--record"])], [ledger.TRIALS, ledger.PATH])

    def test_is_refused_with_a_line_that_is_no_entry(self):
        for line in ("<<<<<<< HEAD", "a\ts\t1\tday\tpassed\tmany\t0\t0\t0\t0\t0\t0"):
            with self.assertRaisesRegex(ValueError, "line 5 "):
                ledger.parse(ledger.to_text([]) + line)

    def test_of_the_repository_can_be_read(self):
        self.assertEqual(ledger.to_text(ledger.read(ledger.PATH)), pathlib.Path(ledger.PATH).read_text(encoding="utf-8"))


class TheTurn(unittest.TestCase):
    def test_of_a_scenario_that_spoils_its_lab_is_the_last_of_a_batch(self):
        jobs = [(types.SimpleNamespace(spoils=number < 3),) for number in range(30)]
        self.assertEqual([place for place, each in enumerate(turns.spoilers_last(jobs), 1) if each[0].spoils], [12, 24, 30])


class ASession(unittest.TestCase):
    @staticmethod
    def plan(*words):
        return main.plan(main.parse(words), lambda server: "no micromamba" if server == MYSQL else "")

    def test_skips_by_name_what_has_no_server(self):
        jobs, skipped = self.plan("--only", "what-gh-ost-does", "--repeat", "2")
        self.assertEqual(skipped, [("what-gh-ost-does", MYSQL, "no micromamba")])
        self.assertEqual({server for _, server, _ in jobs}, {MARIADB, NEXT_MYSQL})

    def test_mixes_faults_on_the_servers_that_can_be_had(self):
        jobs, skipped = self.plan("--random", "--seed", "5", "--server", MYSQL, "--server", MARIADB)
        self.assertEqual([job[1:] for job in itertools.islice(jobs, 2)], [(MARIADB, 5), (MARIADB, 6)])
        self.assertEqual(skipped, [("random-mix", MYSQL, "no micromamba")])
        self.assertEqual(list(self.plan("--random", "--server", MYSQL)[0]), [])

    def test_mixes_faults_at_full_load_under_a_name_of_their_own(self):
        scenario = next(self.plan("--full-load")[0])[0]
        self.assertEqual((scenario.name, scenario.at_full_load), ("random-mix-at-full-load", True))

    def test_without_time_begins_no_run(self):
        self.assertEqual(main.run(self.plan()[0], main.parse(["--for", "0"])), [])


class TheSummary(unittest.TestCase):
    def test_counts_what_has_failed_or_not_run(self):
        entries = [entry("a", 1), entry("b", 1, FAILED), entry("c", 1, KNOWN_FAULT), entry("d", 1, seed=2),
                   entry("a", 1, server="t")]
        listed = [*((name, "s", 1) for name in "abcdef"), ("a", "t", 1), ("a", "u", 1)]
        self.assertEqual(record.overview(entries, listed).splitlines()[2:],
                         ["| s | 6 | 1 | 1 | 1 | 3 |", "| other series | 2 | 1 | 0 | 0 | 1 |"])

    def test_replaces_only_its_part_of_the_document(self):
        text = "".join(f"x\n<!-- ledger {name}: begin -->\n{rows}\n<!-- ledger {name}: end -->\ny"
                       for name, rows in (("a", "kept"), ("b", "old"), ("c", "kept")))
        self.assertEqual(record.with_table(text, "b", "new"), text.replace("old", "new"))
        with self.assertRaises(ValueError):
            record.with_table(text, "d", "new")

    def test_the_page_of_results_has_a_place_for_each_table(self):
        page = pathlib.Path(record.RESULTS).read_text(encoding="utf-8")
        for name in ("overview", "servers"):
            self.assertIn("\nnew rows\n", record.with_table(page, name, "new rows"))


if __name__ == "__main__":
    unittest.main()
