# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""For tests that hold `mmm_control status --check` to OK."""
import contextlib
import json
import re
import threading

from support.waiting import wait_until

CALM = ("--param", "lease=21", "--param", "flap_count=1000")
LOOKS = 20
NO_ALARM = ("MMM OK", "MMM MAINTENANCE")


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


def free_share(cluster, node, directory):
    """By the metrics; 1 while the host has not told."""
    found = re.findall(rf'(?m)^mmm_host_disk_\w+{{.*host="{node}",directory="{directory}"}} (\d+)',
                       cluster.run_on(node, "mmm_metrics"))
    return int(found[0]) / int(found[1]) if found else 1


def lasting_verdict(cluster, node, code):
    """Looks until twenty verdicts in a row are the same. Each look must have the finding. The verdict may change
    while the consequences of a fault arrive, but one that comes back flickers."""
    verdicts = []
    while len(verdicts) < LOOKS or len(set(verdicts[-LOOKS:])) > 1:
        status = json.loads(cluster.run_on(node, "sh", "-c", "mmm_control status --json; true"))
        assert code in [each["code"] for each in status["warnings"]], f"look {len(verdicts) + 1} lacks {code}: {status}"
        verdict = f"{status['level']}: {re.sub(' It would take .*', '', status['verdict'])}"
        assert verdict not in verdicts or verdict == verdicts[-1], f"{code} flickers: {[*verdicts, verdict]}"
        verdicts.append(verdict)
    return verdicts[-1]


@contextlib.contextmanager
def checks_of(cluster, nodes, question=check):
    """Asks the nodes in turn while the block runs, and once after it. Gives the list of their answers."""
    answers, ended = [], threading.Event()

    def ask():
        node = nodes[len(answers) % len(nodes)]
        try:
            answers.append(question(cluster, node))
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


def tells_only_of_stalls(answer, findings):
    """The answer of --check names one problem and counts the others. A busy machine can stall each of its hosts."""
    stalls = [each for each in findings if each["code"] == "host_stalls"]
    return any(each["cause"] in answer for each in stalls) and answer.endswith(f"| problems={len(stalls)}")


def alarms_on(cluster, node):
    """Without the warning that calm_down() prevents, for clusters that keep the timing of their set-up."""
    answer = check(cluster, node)
    if answer.startswith(NO_ALARM):
        return []
    status = json.loads(cluster.run_on(node, "sh", "-c", "mmm_control status --json; true"))
    return [] if tells_only_of_stalls(answer, status["warnings"]) else [answer]


@contextlib.contextmanager
def no_alarm(cluster):
    """The quiet day of a set-up that another test has made by the manual."""
    for node in cluster.nodes:
        wait_until(lambda node=node: not alarms_on(cluster, node), lambda node=node: alarms_on(cluster, node), 60, 1)
    with checks_of(cluster, cluster.nodes, alarms_on) as answers:
        yield
    assert not any(answers), answers


def move_and_restart_quietly(cluster):
    """The writer ends where it began."""
    with no_alarm(cluster):
        writer, other = cluster.masters()
        for words in (("move_role", "writer", other), ("restart", writer), ("move_role", "writer", writer)):
            cluster.run_on(writer, "mmm_control", "--strict", *words)
