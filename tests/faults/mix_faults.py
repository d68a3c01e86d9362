# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a mix does to processes, power, the network and firewalls. Each function begins one kind of fault."""
import itertools

from faults.mix_hands import Hands, NotNow, Remedy
from faults.mix_rule import hosts_of
from faults.mix_step import Step, Trait
from faults.process import PACEMAKER, SERVERS
from mmmlab import network

# systemd gives a service no HOME, so the agents do not read root's option file.
START_CLUSTER = "env -u HOME PCMK_logfacility=none PCMK_logpriority=info systemctl start corosync pacemaker"
FIREWALL = "/etc/nftables.conf"
SAVE_FIREWALL = f"cp -n {FIREWALL} {FIREWALL}.orig; {{ echo 'flush ruleset'; nft list ruleset; }} >{FIREWALL}"

_tables = itertools.count()


# Processes

def _signal(hands: Hands, step: Step, number: str, *names: str) -> None:
    hands.running(step.hosts)
    if not hands.scene.signal(step.host, number, *names):
        raise NotNow(f"{names[0]} does not run")


def _start_cluster(hands: Hands, step: Step) -> None:
    with hands.scene.around_fault(*hands.running(step.hosts), "continue"):
        hands.scene.shell(step.host, START_CLUSTER)


def _end_pacemaker(hands: Hands, step: Step, number: str, *names: str) -> Remedy:
    """The operator starts Pacemaker again once it has ended, as systemctl would."""
    def pacemakerd() -> tuple[int, str]:
        hands.running(step.hosts)
        return hands.scene.boot_of(step.host), hands.scene.shell(step.host, "pgrep -x pacemakerd || true")

    def start() -> None:
        if before[1] and pacemakerd() == before:
            raise NotNow(f"Pacemaker has not ended on {step.host}")
        _start_cluster(hands, step)
    before = pacemakerd()
    _signal(hands, step, number, *names)
    return Remedy(start)


def kill_server(hands: Hands, step: Step) -> Remedy:
    _signal(hands, step, "KILL", *SERVERS)
    return Remedy()


def stop_server(hands: Hands, step: Step) -> Remedy:
    _signal(hands, step, "TERM", *SERVERS)
    return Remedy()


def freeze_server(hands: Hands, step: Step) -> Remedy:
    _signal(hands, step, "STOP", *SERVERS)
    return Remedy(lambda: hands.scene.signal(*hands.running(step.hosts), "CONT", *SERVERS))


def kill_daemon(hands: Hands, step: Step) -> Remedy:
    """Pacemaker or the agent starts it again."""
    _signal(hands, step, "KILL", step.variant)
    return Remedy()


def kill_pacemakerd(hands: Hands, step: Step) -> Remedy:
    """With or without its children. The unit has Restart=on-failure and RestartSec=1s."""
    _signal(hands, step, "KILL", *(PACEMAKER if step.variant == "with its children" else PACEMAKER[:1]))
    hands.scene.shell(step.host, f"sleep 1; {START_CLUSTER}")
    return Remedy()


def kill_pacemaker(hands: Hands, step: Step) -> Remedy:
    """It stays dead, as when systemd has reached the unit's start limit."""
    return _end_pacemaker(hands, step, "KILL", *PACEMAKER)


def stop_pacemaker(hands: Hands, step: Step) -> Remedy:
    return _end_pacemaker(hands, step, "TERM", "pacemakerd")


def kill_corosync(hands: Hands, step: Step) -> Remedy:
    """pacemakerd stays, and starts its children again when the operator has started Corosync."""
    _signal(hands, step, "KILL", "corosync")
    return Remedy(lambda: _start_cluster(hands, step))


def load_processors(hands: Hands, step: Step) -> Remedy:
    busy = "for i in 1 2 3; do timeout 5 sh -c 'while :; do :; done' >/dev/null 2>&1 & done"
    hands.scene.shell(*hands.running(step.hosts), busy)
    return Remedy()


# Power

def _switch_on(hands: Hands, step: Step) -> None:
    others = [each for each in hands.situation.in_place if each is not step and each.has(Trait.CRASHES)]
    for host in sorted(step.hosts - hosts_of(others, Trait.HALTS), key=lambda host: (host != step.peer, host)):
        hands.scene.power(host, "on")
        if host in hands.saved_firewalls:
            _load_firewall(hands, host)


def power_off(hands: Hands, step: Step) -> Remedy:
    if len(step.hosts) == 1:
        hands.scene.power(step.host, "off")
    else:
        hands.scene.cut_power_at_once(*step.hosts)
    for other in list(hands.situation.in_place):
        if other.has(Trait.VOLATILE) and other.hosts <= step.hosts:
            hands.situation.end(other)
    return Remedy(lambda: _switch_on(hands, step))


def pause(hands: Hands, step: Step) -> Remedy:
    hands.scene.power(*hands.running(step.hosts), "pause")
    return Remedy(lambda: hands.scene.power(step.host, "resume"))


# The network. Each fault has its own table in the switch: `lab net heal` would end other faults too, and a saved
# firewall would bring back the rules in a host.

def _ports(*hosts: str) -> str:
    names = (f'"{port(host)}"' for host in hosts for port in (network.port, network.delayed_port))
    return f"{{ {', '.join(names)} }}"


def _drop(hands: Hands, host: str | None, words: tuple[str, str], *matches: str) -> Remedy:
    """words: those of the fault and of its repair, for the judge."""
    table = f"bridge mix{next(_tables)}"
    rules = "".join(f"{match} drop\n" for match in matches)

    def change(word: str, script: str) -> None:
        with hands.scene.around_fault(host, word):
            hands.scene.on_switch(script)
    change(words[0], f"table {table} {{\nchain faults {{\ntype filter hook forward priority -5\n{rules}}}\n}}\n")
    return Remedy(lambda: change(words[1], f"delete table {table}"))


def _between(host: str, *others: str) -> tuple[str, str]:
    """Returns the matches of the frames from the host, and of those to it."""
    return f"iifname {_ports(host)} oifname {_ports(*others)}", f"iifname {_ports(*others)} oifname {_ports(host)}"


def _others(hands: Hands, step: Step) -> list[str]:
    return [host for host in hands.scene.nodes if host != step.host]


def cut_host(hands: Hands, step: Step) -> Remedy:
    sent, received = _between(step.host, *_others(hands, step))
    matches = {"from everybody": (f"iifname {_ports(step.host)}", f"oifname {_ports(step.host)}"),
               "from the hosts": (sent, received), "mute": (sent,), "deaf": (received,)}
    return _drop(hands, step.host, ("cut", "heal"), *matches[step.variant])


def cut_link(hands: Hands, step: Step) -> Remedy:
    matches = _between(step.host, step.peer)
    remedy = _drop(hands, step.host, ("cut-from", "heal"), *(matches if step.variant == "both ways" else matches[:1]))
    with hands.scene.around_fault(step.peer, "far-end"):
        return remedy


def cut_network(hands: Hands, step: Step) -> Remedy:
    return _drop(hands, None, ("cut", "heal"), f"iifname {_ports(*step.hosts)}", f"oifname {_ports(*step.hosts)}")


def cut_replication(hands: Hands, step: Step) -> Remedy:
    matches = (f"{match} tcp {port} 3306" for match in _between(step.host, *_others(hands, step))
               for port in ("sport", "dport"))
    return _drop(hands, step.host, ("replication", "heal-replication"), *matches)


def lose_frames(hands: Hands, step: Step) -> Remedy:
    share = f"numgen random mod 100 < {step.variant.removesuffix(' %')}"
    matches = (f"{side} {_ports(step.host)} {share}" for side in ("iifname", "oifname"))
    return _drop(hands, step.host, ("loss", "heal"), *matches)


def delay_frames(hands: Hands, step: Step) -> Remedy:
    def delay(milliseconds: str) -> None:
        if step.host in hosts_of(hands.situation.in_place, Trait.LEAVES):
            raise NotNow(f"the lab may be unable to ping {step.host}")
        hands.scene.net(step.host, "delay", milliseconds)
    delay(step.variant.removesuffix(" ms"))
    return Remedy(lambda: delay("0"))


# Firewalls

def _load_firewall(hands: Hands, host: str) -> None:
    if failure := hands.attempt(host, f"nft -f {FIREWALL}"):
        hands.scene.broken.append(f"I8 the saved firewall of {host} does not load: {failure}")


def flush_firewall(hands: Hands, step: Step) -> Remedy:
    for host in hands.running(step.hosts):
        with hands.scene.around_fault(host, "harmless"):
            hands.scene.shell(host, "nft flush ruleset")
    return Remedy()


def save_firewall(hands: Hands, step: Step) -> Remedy:
    """The file is loaded at each boot, and once more when the step's time is over."""
    hosts = frozenset(hands.running(step.hosts))
    for host in hosts:
        hands.scene.shell(host, SAVE_FIREWALL)
    hands.saved_firewalls |= hosts

    def reload() -> None:
        for host in hands.running(hosts):
            with hands.scene.around_fault(host, "harmless"):
                _load_firewall(hands, host)

    def remove_file() -> None:
        for host in hosts & hands.saved_firewalls:
            hands.scene.shell(host, f"mv {FIREWALL}.orig {FIREWALL}")
        hands.saved_firewalls -= hosts
    return Remedy(reload, remove_file)
