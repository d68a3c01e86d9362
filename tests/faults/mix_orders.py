# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What operators do during a mix: orders that stay in force, and commands that run meanwhile."""
import concurrent.futures
import types

from faults.mix_hands import FAILURES, Hands, NotNow, Remedy
from faults.mix_step import Step
from support.sshd import give_ssh

CLUSTER_CONF = "/etc/mmm-ha/cluster.conf"
EDITS = {"a parameter": r"s/^<monitor>/&\n    flap_duration 3000/",
         "a server setting": r"$ a <server default>\n    max_connections = 222\n</server>"}
BACKUPS = "/var/lib/mix-backups"


def _order(hands: Hands, step: Step, command: str) -> concurrent.futures.Future:
    console = hands.console(step)
    with hands.scene.around_fault(step.host, "order"):
        return hands.start(console, command)


def _attribute(hands: Hands, step: Step, name: str) -> str:
    """Returns a permanent attribute of the step's host."""
    query = f"crm_attribute --node {step.host} --name {name} --query --quiet --default ''"
    return hands.scene.shell(hands.console(step), query).strip()


def _set(hands: Hands, step: Step, option: str, value: str) -> Remedy:
    """crm_attribute changes the same values as pcs, in a tenth of the processor time."""
    given = _order(hands, step, f"crm_attribute {option} --update {value}")
    given.result()

    def lift() -> None:
        console = hands.console(step)
        with hands.scene.around_fault(step.host, "continue"):
            hands.insist(console, f"crm_attribute {option} --delete")
    return Remedy(lift, command=given)


def standby(hands: Hands, step: Step) -> Remedy:
    return _set(hands, step, f"--node {step.host} --name standby", "on")


def maintain_node(hands: Hands, step: Step) -> Remedy:
    return _set(hands, step, f"--node {step.host} --name maintenance", "on")


def maintain_cluster(hands: Hands, step: Step) -> Remedy:
    return _set(hands, step, "--name maintenance-mode", "true")


def set_offline(hands: Hands, step: Step) -> Remedy:
    given = _order(hands, step, f"mmm_control --strict set_offline {step.host}")

    def set_online() -> None:
        if not given.done():
            raise NotNow("set_offline still runs")
        if _attribute(hands, step, "mmm-admin-mysql") == "offline":
            hands.insist(hands.console(step), f"mmm_control --strict set_online {step.host}")
    return Remedy(set_online, command=given)


def _server(hands: Hands, host: str) -> tuple[str, str]:
    """Returns the process id of the host's server and its read_only, or nothing for what is unknown."""
    hands.running(frozenset([host]))
    said = hands.scene.shell(host, "echo $(cat /run/mysqld/mysqld.pid)/$(timeout 3 mysql -Ne 'SELECT @@read_only')")
    process, _, read_only = said.strip().partition("/")
    return process, read_only


def stop_applier(hands: Hands, step: Step) -> Remedy:
    """As backup tools do. A restart or a promotion of the server leaves them nothing to start."""
    def thread(verb: str) -> str:
        return f"timeout 10 mysql -e '{hands.scene.in_dialect(f'{verb} REPLICA SQL_THREAD')}'"

    def start() -> None:
        process, read_only = _server(hands, step.host)
        if process == server[0] and read_only != "0":
            hands.insist(step.host, thread("START"))
    server = _server(hands, step.host)
    if server[1] != "1":
        raise NotNow(f"{step.host} runs no replica")
    given = hands.start(step.host, thread("STOP"))
    given.result()
    return Remedy(start, command=given)


def _writer(hands: Hands) -> str:
    try:
        return hands.scene.writer()
    except FAILURES as error:
        raise NotNow(str(error)) from None


def move_writer(hands: Hands, step: Step) -> Remedy:
    def move() -> str:
        target = hands.scene.other if _writer(hands) == hands.scene.writer_ else hands.scene.writer_
        return f"mmm_control --strict move_role writer {target}"

    def repeat() -> None:
        if "ERROR:" not in given.result() and given.result():  # it was killed, and could not clean up
            hands.insist(hands.console(step), move())
    hands.console(step)
    given = _order(hands, step, move())
    return Remedy(finish=repeat, command=given, refusal="ERROR:")


def restart(hands: Hands, step: Step) -> Remedy:
    command = f"mmm_control --strict restart --empty-memory-tables {step.host}"
    given = _order(hands, step, command)

    def repeat() -> None:
        if given.result() and _attribute(hands, step, "standby") == "on":
            hands.insist(hands.console(step), command)
    return Remedy(finish=repeat, command=given, refusal="othing was changed")  # its own words, or the switchover's


def clone(hands: Hands, step: Step) -> Remedy:
    if _server(hands, step.host)[1] == "0":
        raise NotNow(f"{step.host} is the writer")
    given = _order(hands, step, f"mmm_clone {step.host}")

    def repeat() -> None:
        if given.result() and _writer(hands) != step.host:
            hands.insist(hands.console(step), f"mmm_clone {step.host}")
    return Remedy(finish=repeat, command=given)


def back_up(hands: Hands, step: Step) -> Remedy:
    def finish() -> None:
        if given.result():  # status rightly warns until a backup has succeeded
            hands.insist(step.host, command)
        hands.scene.shell(step.host, f"rm -rf {BACKUPS}")
    command = f"mmm_backup --writer --dest-dir {BACKUPS}"
    given = hands.start(*hands.running(step.hosts), command)
    return Remedy(finish=finish, command=given)


def _prepare_apply(hands: Hands, console: str) -> None:
    """Starts sshd. With a locked hacluster, apply would also start pcsd, which the lab's cluster does not use."""
    scene = hands.scene
    for host in hands.running(frozenset(scene.nodes)):
        scene.run_on(host, "sed", "-i", "s/^hacluster:!:/hacluster:unusable:/", "/etc/shadow")
    give_ssh(types.SimpleNamespace(run_on=scene.run_on, addCleanup=hands.cleanups.callback), console)


def apply(hands: Hands, step: Step) -> Remedy:
    """The operator changes cluster.conf, and changes it back after the mix."""
    def change_back() -> None:
        hands.require_console(console)
        _prepare_apply(hands, console)
        scene.run_on(console, "sh", "-c", f'printf %s "$1" >{CLUSTER_CONF}', "sh", before)
        hands.insist(console, "mmm_config apply --yes")
        for host in scene.nodes:
            scene.run_on(host, "sed", "-i", "s/^hacluster:unusable:/hacluster:!:/", "/etc/shadow")
    scene = hands.scene
    if hands.has_applied:
        raise NotNow("a mix changes cluster.conf only once")
    console = hands.console(step)
    hands.has_applied = True
    _prepare_apply(hands, console)
    before = scene.run_on(console, "cat", CLUSTER_CONF)
    scene.run_on(console, "sed", "-i", EDITS[step.variant], CLUSTER_CONF)
    return Remedy(finish=change_back, command=hands.start(console, "mmm_config apply --yes"))
