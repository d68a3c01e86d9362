# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Run in a node: looks for texts. The first line of standard input is a list of them in JSON; until that input
ends, the command line and the environment of every process are read again and again, then the files. Prints
the places of each text in JSON."""
import glob
import json
import os
import select
import sys

FOLDERS = ("/etc", "/run", "/var/lib/mmm-ha", "/var/lib/pacemaker", "/var/lib/corosync", "/var/log")


def read(path):
    try:
        with open(path, "rb") as file:
            return file.read()
    except OSError:  # gone by now
        return b""


def processes(texts):
    for path in glob.glob("/proc/[0-9]*/cmdline") + glob.glob("/proc/[0-9]*/environ"):
        content = read(path)
        for text in texts:
            if text.encode() in content:
                yield text, f"{os.path.basename(path)} of {read(os.path.dirname(path) + '/comm').decode().strip()}"


def files(texts):
    for folder in FOLDERS:
        for parent, _, names in os.walk(folder):
            for path in (os.path.join(parent, name) for name in names):
                if os.path.isfile(path) and not os.path.islink(path):
                    content = read(path)
                    yield from ((text, path) for text in texts if text.encode() in content)


def main():
    texts = json.loads(sys.stdin.readline())
    found = set()
    print("looking", flush=True)
    while not select.select([sys.stdin], [], [], 0.02)[0]:
        found.update(processes(texts))
    found.update(processes(texts), files(texts))
    print(json.dumps({text: sorted(place for each, place in found if each == text) for text in texts}))


main()
