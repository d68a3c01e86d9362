# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs in a node: node_usage.py [SCRIPT]. Measures while the script runs, or else until its input ends.

Prints the processor seconds of all processes of the node, and the KiB of the largest new one beside the host's server.
"""
import os
import resource
import select
import subprocess
import sys


def processes():
    return {name for name in os.listdir("/proc") if name.isdigit()} - {str(os.getpid())}


def read(pid, name):
    try:
        with open(f"/proc/{pid}/{name}", encoding="utf-8", errors="replace") as file:
            return file.read()
    except OSError:
        return ""


def seconds():
    """With those of the processes that have ended."""
    ticks = sum(int(field) for pid in processes() for field in read(pid, "stat").rpartition(")")[2].split()[11:15])
    return ticks / os.sysconf("SC_CLK_TCK") + sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def peak(pid):
    command = read(pid, "cmdline")
    if command.split("\0")[0].endswith("mariadbd") and ".mmm-scratch" not in command:
        return 0
    return sum(int(line.split()[1]) for line in read(pid, "status").splitlines() if line.startswith("VmHWM"))


def main():
    old, before, largest = processes(), seconds(), 0
    print("ready", flush=True)
    script = sys.argv[1:] and subprocess.Popen(["bash", "-eo", "pipefail", "-c", sys.argv[1]], stdout=sys.stderr)
    end = os.pidfd_open(script.pid) if script else sys.stdin
    while not select.select([end], [], [], 0.05)[0]:
        largest = max([largest, *map(peak, processes() - old)])
    status = script.wait() if script else 0
    print(seconds() - before, max(largest, resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss))
    return status


if __name__ == "__main__":
    sys.exit(main())
