# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The machines' switch: a bridge in a network namespace that has no way out. The test itself is at OWN_ADDRESS."""
import contextlib
import ctypes
import os

from mmmlab.base import LabError, run
from mmmlab.workload import CLONE_NEWNET

FOLDER = os.path.join(os.path.dirname(os.path.dirname(os.path.dirname(os.path.realpath(__file__)))), "build", "machines")
KEY = os.path.join(FOLDER, "key")  # with which root logs in to the machines, and they to each other
NAMESPACE = "mmm-machines"
OWN_ADDRESS = "192.168.0.1"
WRITER_ADDRESS = "192.168.0.70"
ADDRESSES = {"M1": "192.168.0.65", "M2": "192.168.0.66", "slave1": "192.168.0.67", "arbiter": "192.168.0.60"}


def number_of(name):
    return int(ADDRESSES[name].rpartition(".")[2])


def mac_address(name):
    return f"52:54:00:00:00:{number_of(name)}"


def exists():
    return os.path.exists(f"/run/netns/{NAMESPACE}")


def _ip(*words):
    run(["ip", "-n", NAMESPACE, *words])


def create():
    run(["ip", "netns", "add", NAMESPACE])
    _ip("link", "set", "lo", "up")
    _ip("link", "add", "br0", "address", "52:54:00:00:00:01", "type", "bridge")
    _ip("address", "add", f"{OWN_ADDRESS}/24", "dev", "br0")
    _ip("link", "set", "br0", "up")
    for name in ADDRESSES:
        _ip("tuntap", "add", f"tap-{name}", "mode", "tap")
        _ip("link", "set", f"tap-{name}", "master", "br0", "up")


def enter():
    """This thread, and all threads and programs that it starts from now on."""
    with open(f"/run/netns/{NAMESPACE}", encoding="ascii") as namespace:
        if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET) != 0:
            raise LabError(f"entering the network of the machines: {os.strerror(ctypes.get_errno())}")


def plug(name, is_plugged):
    _ip("link", "set", f"tap-{name}", "up" if is_plugged else "down")


@contextlib.contextmanager
def silenced(port):
    """Nothing answers at this UDP port of OWN_ADDRESS, not even with a refusal."""
    nft = ["ip", "netns", "exec", NAMESPACE, "nft"]
    run([*nft, f"table ip silence {{ chain in {{ type filter hook input priority 0; udp dport {port} drop; }}; }}"])
    try:
        yield
    finally:
        run([*nft, "delete table ip silence"])
