# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Run in a node: looks for texts where nobody may find them. The first line of standard input is a list of them
in JSON; until that ends, the command line and the environment of every process are looked at again and
again, then the files. Prints the places in JSON."""
import glob
import json
import os
import select
import sys

FOLDERS = ("/etc", "/run", "/var/lib/mmm-ha", "/var/lib/pacemaker", "/var/lib/corosync", "/var/log")
# The last two have the password of the server's root, which is none of the product's.
ALLOWED = ("/etc/mmm-ha/credentials.cnf", "/etc/mmm-ha/cluster.conf", "/etc/mysql/debian.cnf", "/run/home/.my.cnf")


def read(path):
    try:
        with open(path, "rb") as file:
            return file.read()
    except OSError:  # gone by now
        return b""


def processes(texts):
    for path in glob.glob("/proc/[0-9]*/cmdline") + glob.glob("/proc/[0-9]*/environ"):
        content = read(path)
        if any(text in content for text in texts):
            yield f"{os.path.basename(path)} of {read(os.path.dirname(path) + '/comm').decode().strip()}"


def files(texts):
    for folder in FOLDERS:
        for parent, _, names in os.walk(folder):
            for path in (os.path.join(parent, name) for name in names):
                if path not in ALLOWED and os.path.isfile(path) and not os.path.islink(path):
                    content = read(path)
                    if any(text in content for text in texts):
                        yield path


def main():
    texts = [text.encode() for text in json.loads(sys.stdin.readline())]
    found = set()
    print("looking", flush=True)
    while not select.select([sys.stdin], [], [], 0.02)[0]:
        found.update(processes(texts))
    found.update(processes(texts), files(texts))
    print(json.dumps(sorted(found)))


main()
