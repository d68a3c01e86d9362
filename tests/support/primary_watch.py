# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Asks every host for /primary all the time, from within the host: one that is cut off is asked, too."""
import contextlib
import dataclasses
import itertools
import socket
import threading
import time

from mmmlab.lab import Lab
from support import netns

INTERVAL = 0.02
OWN_NETWORK = "/proc/self/ns/net"  # that of the first thread


@dataclasses.dataclass
class Span:
    """Answers of 200 in a row: from when the first one had come to when the last one was asked for."""
    host: str
    since: float
    until: float


def overlaps(spans):
    """Pairs of spans of two hosts that have a moment in common. Pure."""
    return [(one, other) for one, other in itertools.combinations(spans, 2)
            if one.host != other.host and max(one.since, other.since) <= min(one.until, other.until)]


def _says_primary(network):
    """A host that is off says nothing."""
    with contextlib.suppress(OSError):
        netns.enter(network)
        try:
            connection = socket.socket()
        finally:
            netns.enter(OWN_NETWORK)
        with connection:
            connection.settimeout(1)
            connection.connect(("127.0.0.1", 8008))
            connection.sendall(b"HEAD /primary HTTP/1.0\r\n\r\n")
            return connection.recv(64).split()[1:2] == [b"200"]
    return False


class PrimaryWatch:
    def __init__(self, hosts):
        self.spans = []
        self.samples = dict.fromkeys(hosts, 0)
        self._stop = threading.Event()
        lab = Lab.from_environment()
        self._crew = [threading.Thread(target=self._watch, args=(host, lab.netns_file(host))) for host in hosts]
        for thread in self._crew:
            thread.start()

    def _watch(self, host, network):
        span = None
        while not self._stop.wait(INTERVAL):
            asked = time.monotonic()
            is_primary = _says_primary(network)
            self.samples[host] += 1
            if not is_primary:
                span = None
            elif span:
                span.until = asked
            else:
                span = Span(host, time.monotonic(), time.monotonic())
                self.spans.append(span)

    def stop(self):
        self._stop.set()
        for thread in self._crew:
            thread.join()

    def writers(self):
        """In the order of their first 200, each once for a term."""
        return [host for host, _ in itertools.groupby(span.host for span in self.spans)]
