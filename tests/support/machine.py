# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""How fast this machine is, other work on it included. What a cluster does is mostly starting programs, so this is
what is measured. Called as a program it prints by how much the limits of tests must grow."""
import ctypes
import functools
import os
import struct
import subprocess
import time

QUICK_START_MS = 0.5  # on the machine for which the limits were set, all processors busy with it
STARTS = 150
MOST = 20
PERF_EVENT_OPEN = {"x86_64": 298, "aarch64": 241, "riscv64": 241, "ppc64le": 319, "s390x": 331}  # system call numbers
# struct perf_event_attr: PERF_TYPE_SOFTWARE, its size, PERF_COUNT_SW_TASK_CLOCK, and the bits inherit, exclude_kernel
# and exclude_hv. The last two let users other than root open the counter; this clock still counts system time.
TASK_CLOCK = struct.pack("IIQ24xQ16x", 1, 64, 1, 0b1100010)
PERF_FLAG_FD_CLOEXEC = 8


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


class CpuClock:
    """The processor time of this thread, and of all threads and processes that it starts from now on.

    A kernel counter is used because wait(2) misses most of a lab: its power switch detaches, and the processes of a
    node that is switched off are never waited for. Where the kernel refuses the counter, only this process and the
    children that it has waited for are counted."""

    def __init__(self) -> None:
        number = PERF_EVENT_OPEN.get(os.uname().machine)
        self._counter = ctypes.CDLL(None).syscall(number, TASK_CLOCK, 0, -1, -1, PERF_FLAG_FD_CLOEXEC) if number else -1
        self._began = sum(os.times()[:4])

    @property
    def counts_labs(self) -> bool:
        return self._counter >= 0

    def seconds(self) -> float:
        if self.counts_labs:
            return struct.unpack("Q", os.read(self._counter, 8))[0] / 1e9
        return sum(os.times()[:4]) - self._began

    def close(self) -> None:
        if self.counts_labs:
            os.close(self._counter)


@functools.cache
def _lane_clock() -> CpuClock:
    return CpuClock()


def lane_cpu_seconds() -> float:
    """The processor seconds of this lane and its labs since the first call, which the runner makes before any test."""
    return _lane_clock().seconds()


def patience(start_ms):
    """The factor for all time limits: never below one, and no excuse for a machine that hangs."""
    return round(min(max(start_ms / QUICK_START_MS, 1.0), MOST), 1)


if __name__ == "__main__":
    print(patience(program_start_ms()))
