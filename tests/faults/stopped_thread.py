# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""stopped_thread.py PID NAME keeps one thread of a process stopped, until either process ends."""
import ctypes
import os
import pathlib
import sys

PTRACE_SEIZE, PTRACE_INTERRUPT, WAIT_FOR_THREADS = 0x4206, 0x4207, 0x40000000


def main(pid, name):
    tasks = pathlib.Path("/proc", pid, "task").iterdir()
    thread = next(int(task.name) for task in tasks if (task / "comm").read_text().strip() == name)
    ptrace = ctypes.CDLL(None, use_errno=True).ptrace
    if ptrace(PTRACE_SEIZE, thread, None, None) or ptrace(PTRACE_INTERRUPT, thread, None, None):
        sys.exit(f"could not stop {name}: {os.strerror(ctypes.get_errno())}")
    while os.WIFSTOPPED(os.waitpid(thread, WAIT_FOR_THREADS)[1]):
        continue


if __name__ == "__main__":
    main(*sys.argv[1:])
