# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Watches a lab while something breaks: watcher.py FILE, until SIGTERM.

Asks every server whether it accepts writes, every node for its addresses, and every address, by ARP
from the client's host, who answers to it: each every 10 ms. Writes JSON lines, one a span of time in
which a thing was seen unchanged:
  {"kind": "server", "node", "writable": bool, "process": pid, "since", "until", "samples", "longest"}
  {"kind": "holder", "node", "address", ...}
  {"kind": "answers", "address", "macs": [..], "since", "until", "samples", "longest"}
Times are seconds of the monotonic clock: since is when the first sample was complete, until when the last
one began, so that the thing was so all that time but for what began and ended between two samples.
longest is the longest time between two samples. What could not be asked ends a span.
process is the host pid of the server, so it differs for each start.
A host that is fenced by its lease goes on running. In such a lab the servers are asked by TCP from their own
hosts, which no cut of the network hinders: one that answers no client accepts no writes.
One thread takes all samples and never blocks: a thread for each thing costs several times the processor time.
"""
import concurrent.futures
import contextlib
import ctypes
import functools
import ipaddress
import json
import select
import signal
import socket
import struct
import sys
import threading
import time
from collections.abc import Callable

import lab_modules  # noqa: F401  pylint: disable=unused-import
import pymysql
from mmmlab.base import LabError
from mmmlab import mysqld, passwords, procs
from mmmlab.dialect import SOCKET
from mmmlab.lab import Lab
from mmmlab.node import Node
from mmmlab.topology import CLIENT

INTERVAL = 0.010
FORGET = 0.1  # a longer time without a sample ends a span: nobody knows what was meanwhile
LONGEST_SPAN = 1.0  # so that little is lost if the watcher is killed
ANSWER_SECONDS = 0.3
CLONE_NEWNET = 0x40000000
RTM_NEWADDR, RTM_GETADDR, NLMSG_DONE = 20, 22, 3
NLM_F_REQUEST_DUMP = 0x301
RTMGRP_IPV4_IFADDR = 0x10
IFA_LOCAL = 2
ETH_P_ARP = 0x0806
COM_QUERY = b"\x03SELECT @@global.read_only"
QUERY_PACKET = struct.pack("<I", len(COM_QUERY)) + COM_QUERY
ERROR_MARK = b"\xff"


class Spans:
    """Joins samples that say the same."""

    def __init__(self, path):
        self._file = open(path, "w", encoding="utf-8", buffering=1)

    def write(self, span):
        self._file.write(json.dumps(span) + "\n")


class Span:
    """The samples of one thing while they say the same."""

    def __init__(self, spans, **what):
        self._spans = spans
        self._what = what
        self._value = None
        self._since = self._until = self._longest = 0.0
        self._samples = 0

    def see(self, value, began, ended):
        """A sample; value None when nothing is to be told."""
        whole = self._samples and value == self._value and began - self._until < FORGET
        if not whole or ended - self._since > LONGEST_SPAN:
            last = self._until if whole else None
            self.end()
            self._value, self._since = value, ended if last is None else last
        else:
            self._longest = max(self._longest, began - self._until)
        self._samples += 1
        self._until = began if whole else ended

    def end(self):
        if self._samples and self._value is not None and self._until >= self._since:
            self._spans.write({**self._what, **self._value, "since": round(self._since, 6),
                               "until": round(self._until, 6), "samples": self._samples,
                               "longest": round(self._longest, 6)})
        self._samples, self._longest, self._value = 0, 0.0, None


def enter_network(file):
    """This thread, and it alone, moves into a network namespace."""
    libc = ctypes.CDLL(None, use_errno=True)
    with open(file, encoding="ascii") as netns:
        if libc.setns(netns.fileno(), CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), "setns")


def socket_in(file: str, *kind: int) -> socket.socket:
    """A socket of a network namespace. The main thread stays outside, or a power cut would take it for a process of the node."""
    def make() -> socket.socket:
        enter_network(file)
        return socket.socket(*kind)
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        return pool.submit(make).result()


@functools.lru_cache(maxsize=64)
def is_writable(answer: bytes) -> bool | None:
    """What a server has answered to QUERY_PACKET; None while the answer is incomplete."""
    packets, at = [], 0
    while at + 4 <= len(answer) and (end := at + 4 + int.from_bytes(answer[at:at + 3], "little")) <= len(answer):
        packets.append(answer[at + 4:end])
        at = end
    if any(packet.startswith(ERROR_MARK) for packet in packets):
        raise ConnectionError("the server has answered with an error")
    if len(packets) < 5:
        return None
    _column_count, _column, _end_of_columns, row, _end_of_rows = packets[:5]
    return row[1:] not in (b"1", b"ON")


def server_pid(node: Node) -> int | None:
    """The server's program also runs to print its options, and then has fewer threads."""
    return max(mysqld.pids(node, mysqld.kind_of(node)), key=lambda pid: int(procs.status(pid).get("Threads", 0)), default=None)


class Login(threading.Thread):
    """Tries to log in to a node's server until that succeeds. It may block, so it has a thread."""

    def __init__(self, node: Node) -> None:
        super().__init__(daemon=True)
        self._node = node
        self.result: tuple[socket.socket, int | None] | None = None  # the connection and the server's pid
        self.start()

    def run(self) -> None:
        while self.result is None:
            try:
                self.result = self._connect()
            except (OSError, LabError, pymysql.err.Error):
                time.sleep(2 * INTERVAL)

    def _account(self) -> dict[str, str]:
        lab = self._node.lab
        if lab.topology.fencing == "power":
            return {"unix_socket": self._node.root(SOCKET), "user": "root", "password": passwords.of(lab)["root"]}
        enter_network(lab.netns_file(self._node.name))
        return {"host": lab.topology.find(self._node.name).ip, "user": "app", "password": passwords.of(lab)["app"]}

    def _connect(self) -> tuple[socket.socket, int | None]:
        connection = pymysql.connect(**self._account(), connect_timeout=1, read_timeout=ANSWER_SECONDS,
                                     write_timeout=ANSWER_SECONDS, autocommit=True)
        try:
            pid = server_pid(self._node)
            plain = connection._sock.dup()
        finally:
            connection._force_close()
        plain.setblocking(False)
        return plain, pid


class Inbox:
    """Waits for the sockets of several receivers at once."""

    def __init__(self) -> None:
        self._poll = select.poll()
        self._receivers: dict[int, Callable[[], None]] = {}

    def add(self, source: socket.socket, receive: Callable[[], None]) -> None:
        self._receivers[source.fileno()] = receive
        self._poll.register(source, select.POLLIN)

    def remove(self, source: socket.socket) -> None:
        del self._receivers[source.fileno()]
        self._poll.unregister(source)

    def receive_until(self, deadline: float) -> None:
        """Looks at least once, also when the deadline has passed."""
        while True:
            events = self._poll.poll(max(0, round(1000 * (deadline - time.monotonic()))))
            for fd, _ in events:
                self._receivers[fd]()
            if not events or time.monotonic() >= deadline:
                return


class ServerWatch:
    """Whether a node's server accepts writes. It reads with a connection of its own that it keeps."""

    def __init__(self, lab, name, spans, inbox):
        self._node = Node(lab, name)
        self._span = Span(spans, kind="server", node=name)
        self._inbox = inbox
        self._login = Login(self._node)
        self._socket = self._process = self._asked_at = None
        self._answer = b""

    def sample(self):
        if self._socket is None:
            self._login = self._login or Login(self._node)
            if self._login.result is None:
                return
            (self._socket, self._process), self._login = self._login.result, None
            self._inbox.add(self._socket, self._receive)
        if self._asked_at is None:
            self._asked_at = time.monotonic()
            self._socket.sendall(QUERY_PACKET)
        elif time.monotonic() - self._asked_at > ANSWER_SECONDS:
            raise TimeoutError("the server does not answer")

    def _receive(self):
        try:
            data = self._socket.recv(4096)
            if not data or self._asked_at is None:
                raise ConnectionError("the server ends the connection")
            self._answer += data
            writable = is_writable(self._answer)
        except OSError:
            self.reset()
            return
        if writable is not None:
            self._span.see({"writable": writable, "process": self._process}, self._asked_at, time.monotonic())
            self._asked_at, self._answer = None, b""

    def reset(self):
        self._span.end()
        if self._socket is not None:
            self._inbox.remove(self._socket)
            self._socket.close()
        self._socket, self._asked_at, self._answer = None, None, b""


class AddressWatch:
    """Which of the cluster's addresses a node has, by the kernel's own list. That is read again when the kernel has announced a change."""

    def __init__(self, lab, name, spans):
        self._file = lab.netns_file(name)
        self._socket = self._changes = self._poll = self._network = None
        self._spans = {ip: Span(spans, kind="holder", node=name, address=ip)
                       for ip in (lab.topology.writer_ip, *lab.topology.reader_ips)}
        self._held = []

    def _open(self, network):
        self.reset()
        self._socket = socket_in(self._file, socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
        self._socket.settimeout(1)
        self._changes = socket_in(self._file, socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
        self._changes.bind((0, RTMGRP_IPV4_IFADDR))
        self._poll = select.poll()
        self._poll.register(self._changes, select.POLLIN)
        self._network = network

    def sample(self):
        network = procs.netns_id(self._file)
        if network is None:
            raise OSError("the node is off")
        is_new = network != self._network
        if is_new:
            self._open(network)
        began = time.monotonic()
        if is_new or self._poll.poll(0):
            self._read_list()
        ended = time.monotonic()
        for span in self._held:
            span.see({}, began, ended)

    def _read_list(self):
        while self._poll.poll(0):
            self._changes.recv(65536)
        found = self._ask()
        self._held = [span for address, span in self._spans.items() if address in found]
        for span in self._spans.values():
            if span not in self._held:
                span.end()

    def _ask(self):
        self._socket.send(struct.pack("=IHHII", 17, RTM_GETADDR, NLM_F_REQUEST_DUMP, 1, 0)
                          + bytes([socket.AF_INET]))
        found = set()
        while True:
            data = self._socket.recv(65536)
            at = 0
            while at + 16 <= len(data):
                size, kind = struct.unpack_from("=IH", data, at)
                if kind == NLMSG_DONE:
                    return found
                if kind == RTM_NEWADDR:
                    found |= local_addresses(data[at + 24:at + size])
                at += (size + 3) & ~3

    def reset(self):
        for span in self._spans.values():
            span.end()
        for each in filter(None, (self._socket, self._changes)):
            each.close()
        self._socket = self._changes = self._poll = self._network = None


def local_addresses(attributes):
    """The IFA_LOCAL in the attributes of an RTM_NEWADDR message."""
    at, found = 0, set()
    while at + 4 <= len(attributes):
        size, kind = struct.unpack_from("=HH", attributes, at)
        if kind == IFA_LOCAL and size == 8:
            found.add(str(ipaddress.IPv4Address(attributes[at + 4:at + 8])))
        at += max(4, (size + 3) & ~3)
    return found


class ArpWatch:
    """Who answers to an address, as a client sees it: whoever answers before the next question."""

    def __init__(self, lab, spans):
        self._file = lab.netns_file(CLIENT.name)
        self._addresses = [lab.topology.writer_ip, *lab.topology.reader_ips]
        self._spans = {ip: Span(spans, kind="answers", address=ip) for ip in self._addresses}
        self._socket = self._mac = self._asked_at = None
        self._questions = []

    def _open(self):
        self._socket = socket_in(self._file, socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ETH_P_ARP))
        self._socket.bind(("eth0", ETH_P_ARP))
        self._socket.setblocking(False)
        self._mac = self._socket.getsockname()[4]
        self._questions = [arp_question(self._mac, CLIENT.ip, address) for address in self._addresses]

    def sample(self):
        if self._socket is None:
            self._open()
        else:
            self._collect()
        self._asked_at = time.monotonic()
        for question in self._questions:
            self._socket.send(question)

    def _collect(self):
        answers = {}
        with contextlib.suppress(BlockingIOError):
            while True:
                if told := arp_answer(self._socket.recv(2048), self._mac):
                    answers.setdefault(told[0], set()).add(told[1])
        ended = time.monotonic()
        for address, span in self._spans.items():
            span.see({"macs": sorted(answers[address])} if address in answers else None, self._asked_at, ended)

    def reset(self):
        for span in self._spans.values():
            span.end()
        if self._socket is not None:
            self._socket.close()
        self._socket = None


def arp_question(mac, own, address):
    """An Ethernet frame that asks everybody who has the address (RFC 826)."""
    return (b"\xff" * 6 + mac + struct.pack("!HHHBBH", ETH_P_ARP, 1, 0x0800, 6, 4, 1)
            + mac + ipaddress.IPv4Address(own).packed + bytes(6) + ipaddress.IPv4Address(address).packed)


@functools.lru_cache(maxsize=256)
def arp_answer(frame, mac):
    """(address, MAC) of a frame that answers a question of ours."""
    if len(frame) < 42 or frame[20:22] != b"\x00\x02" or frame[32:38] != mac:
        return None
    return str(ipaddress.IPv4Address(frame[28:32])), frame[22:28].hex(":")


def main(path):
    lab = Lab.from_environment()
    stop = threading.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: stop.set())
    spans, inbox = Spans(path), Inbox()
    # The servers are asked last, so that the time of an answer is taken as soon as it comes.
    crew = [ArpWatch(lab, spans), *(AddressWatch(lab, name, spans) for name in lab.topology.names),
            *(ServerWatch(lab, name, spans, inbox) for name in lab.topology.names)]
    print("watching", flush=True)
    while not stop.is_set():
        began = time.monotonic()
        for watch in crew:
            try:
                watch.sample()
            except OSError:
                watch.reset()
        inbox.receive_until(began + INTERVAL)
    for watch in crew:
        watch.reset()


if __name__ == "__main__":
    main(*sys.argv[1:])
