# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""For tests that hold `mmm_control status --check` to OK."""
import contextlib
import threading

from support.waiting import wait_until

CALM = ("--param", "lease=21", "--param", "flap_count=1000")


def calm_down(cluster, nodes):
    """On a busy machine the hosts of a lab do stand still, which is a true warning unless Corosync is patient."""
    for node in nodes:
        cluster.run_on(node, "sed", "-i", "-E", r"s/^( *token:).*/\1 8000/; /^ *consensus:/d",
                       "/etc/corosync/corosync.conf")
    cluster.run_on(nodes[0], "corosync-cfgtool", "-R")


def check(cluster, node):
    return cluster.run_on(node, "sh", "-c", "mmm_control status --check; true").strip()


def wait_until_ok(cluster, node, within=60):
    wait_until(lambda: check(cluster, node).startswith("MMM OK"), lambda: check(cluster, node), within, interval=1)


@contextlib.contextmanager
def checks_of(cluster, nodes):
    """Asks the nodes in turn while the block runs, and once after it. Gives the list of their answers."""
    answers, ended = [], threading.Event()

    def ask():
        node = nodes[len(answers) % len(nodes)]
        try:
            answers.append(check(cluster, node))
        except Exception as error:  # it belongs to the answers
            answers.append(f"no answer on {node}: {error}")

    def keep_asking():
        while not ended.wait(0.5):
            ask()
        ask()
    thread = threading.Thread(target=keep_asking)
    thread.start()
    try:
        yield answers
    finally:
        ended.set()
        thread.join()
