# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""How fast this machine is, other work on it included. What a cluster does is mostly starting programs, so this is
what is measured. Called as a program it prints by how much the limits of tests must grow."""
import os
import subprocess
import time

QUICK_START_MS = 1.0  # on the machine for which the limits were set, all processors busy with it
STARTS = 150
MOST = 20


def program_start_ms():
    """What starting a program costs while every processor does the same: the median of three goes."""
    loop = f"i=0; while [ $i -lt {STARTS} ]; do /bin/true; i=$((i+1)); done"
    took = []
    for _ in range(3):
        began = time.monotonic()
        running = [subprocess.Popen(["/bin/sh", "-c", loop]) for _ in range(os.cpu_count() or 1)]
        for shell in running:
            shell.wait()
        took.append(1000 * (time.monotonic() - began) / STARTS)
    return sorted(took)[1]


class Stopwatch:
    """The seconds since its start, and how busy the machine's processors were: idle ones mean room for another lane."""

    def __init__(self):
        self._began, self._ticks = time.monotonic(), self._read_ticks()

    @staticmethod
    def _read_ticks():
        with open("/proc/stat", encoding="ascii") as file:
            return [int(word) for word in file.readline().split()[1:9]]

    def __str__(self):
        passed = [now - then for now, then in zip(self._read_ticks(), self._ticks)]
        idle = sum(passed[3:5])
        return f"{time.monotonic() - self._began:.0f} s, processors {1 - idle / max(sum(passed), 1):.0%} busy"


def patience(start_ms):
    """The factor for all time limits: never below one, and no excuse for a machine that hangs."""
    return round(min(max(start_ms / QUICK_START_MS, 1.0), MOST), 1)


if __name__ == "__main__":
    print(patience(program_start_ms()))
