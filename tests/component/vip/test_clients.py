# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Clients of a host when another one takes over its address: those that wait for an answer, and those that connect."""
import os
import socket
import subprocess
import threading
import unittest

from support.netns import LIMIT, connect
from support.vip_net import AGENT, QUIET, V4, V6, VipTest, inside
from support.waiting import patient, wait_until

KEPT = f"/run/mmm-ha/clients-test-{os.getpid()}"
TCP_REPAIR = 19
PORT = 4000
ESTABLISHED, TOTAL_REPETITIONS = 1, 100  # a state, and where the kernel's tcp_info has tcpi_total_retrans


class AClientOfALostHost(VipTest):
    def setUp(self):
        super().setUp()
        os.makedirs(os.path.dirname(KEPT), exist_ok=True)
        self.addCleanup(lambda: os.path.exists(KEPT) and os.unlink(KEPT))

    def serve(self, family):
        with inside(self.host):
            listener = socket.create_server(("", PORT), family=family)
        self.addCleanup(listener.close)
        return listener

    def connect(self, family, address, port=0):
        with inside(self.peer):
            client = socket.socket(family)
        self.addCleanup(client.close)
        client.settimeout(patient(LIMIT))
        client.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        client.bind(("", port))
        client.connect((address, PORT))
        return client

    def lose_host_of(self, address, prefix, family):
        """A client whose server's host went without a word, and the port of it."""
        self.host.ip("addr", "add", f"{address}/{prefix}", "dev", "eth0", *(["nodad"] if prefix == 64 else []))
        listener = self.serve(family)
        client = self.connect(family, address)
        served, _ = listener.accept()
        served.setsockopt(socket.IPPROTO_TCP, TCP_REPAIR, 1)  # closed like this it says nothing
        served.close()
        self.host.ip("addr", "del", f"{address}/{prefix}", "dev", "eth0")
        return client, listener

    def keep(self, address, client, *ports):
        with open(KEPT, "w", encoding="utf-8") as file:
            file.write(f"clients={address} {PORT} {client} {' '.join(map(str, ports))}\n")

    def test_is_told_at_once(self):
        for address, client_address, prefix, family in ((V4, "192.0.2.1", 24, socket.AF_INET),
                                                        (V6, "2001:db8::1", 64, socket.AF_INET6)):
            with self.subTest(address=address):
                client, _ = self.lose_host_of(address, prefix, family)
                self.keep(address, client_address, client.getsockname()[1])
                self.assertIn("1 client", self.do("start", ip=address, **QUIET).log)
                with self.assertRaises(ConnectionResetError):
                    client.recv(1)

    def test_is_told_among_ten_thousand(self):
        ports = range(1024, 11024)
        self.keep(V4, "192.0.2.1", *ports)
        capture = self.listen()
        self.do("start", ip=V4, **QUIET)
        told = set()

        def all_are_told():
            for frame in capture.read(0.05):
                if frame.ethertype == 0x0800 and socket.inet_ntoa(frame.octets[26:30]) == V4 and frame.octets[23] == 6:
                    told.add(int.from_bytes(frame.octets[36:38], "big"))
            capture.frames.clear()
            return told == set(ports)
        wait_until(all_are_told, lambda: f"all are told, not {len(told)}")

    def test_that_is_back_already_is_left_alone(self):
        client, listener = self.lose_host_of(V4, 24, socket.AF_INET)
        port = client.getsockname()[1]
        self.keep(V4, "192.0.2.1", port, port + 1)
        self.do("start", ip=V4, **QUIET)
        again = self.connect(socket.AF_INET, V4, port + 1)
        served, _ = listener.accept()
        self.addCleanup(served.close)
        while self.host.processes():
            served.sendall(b"x")
            self.assertEqual(again.recv(1), b"x")
        served.sendall(b"y")
        self.assertEqual(again.recv(1), b"y")


class AClientOfAnAddressThatLeaves(VipTest):
    def session(self, address, family, **parameters):
        """Both ends of a connection to an address that the agent has started. The server listens to both families."""
        self.do("start", ip=address, **QUIET, **parameters)
        with inside(self.host), socket.create_server(("", PORT), family=socket.AF_INET6, dualstack_ipv6=True) as listener:
            with inside(self.peer):
                client = socket.socket(family)
            client.settimeout(patient(LIMIT))
            client.connect((address, PORT))
            served, _ = listener.accept()
        served.settimeout(patient(LIMIT))
        self.addCleanup(client.close)
        self.addCleanup(served.close)
        return client, served

    def test_loses_its_connection_and_so_does_the_server(self):
        for address, family in ((V4, socket.AF_INET), (V6, socket.AF_INET6)):
            with self.subTest(address=address):
                client, served = self.session(address, family)
                self.do("stop", ip=address)
                self.assertRaises(ConnectionResetError, client.recv, 1)
                self.assertRaises(ConnectionAbortedError, served.recv, 1)

    def test_gets_the_answer_that_it_waits_for(self):
        client, served = self.session(V4, socket.AF_INET)
        client.sendall(b"?")
        answer = threading.Timer(0.3, lambda: served.sendall(served.recv(1)))  # the time that the query takes
        answer.start()
        self.do("stop", ip=V4, drain_timeout="3000")
        answer.join()
        self.assertEqual(client.recv(1), b"?")
        self.assertRaises(ConnectionResetError, client.recv, 1)

    def test_is_let_in_again_when_the_agent_is_killed_in_its_drain(self):
        def is_drained():
            return "mmm_drain" in self.host.run("nft", "list", "tables").stdout
        client, _ = self.session(V4, socket.AF_INET)
        client.sendall(b"?")
        environment = {"OCF_RESKEY_ip": V4, "OCF_RESKEY_drain_timeout": "600000", "OCF_RESKEY_CRM_meta_timeout": "600000"}
        with inside(self.host), subprocess.Popen([AGENT, "stop"], env=environment) as agent:
            try:
                wait_until(is_drained, "the drain has begun")
            finally:
                agent.kill()
        wait_until(lambda: not is_drained(), "the drain has ended")

    def test_of_the_writer_leaves_no_session_behind(self):
        _, served = self.session(V4, socket.AF_INET, writer_of="another")
        self.do("stop", ip=V4, writer_of="another")
        self.assertRaises(ConnectionAbortedError, served.recv, 1)

    def test_keeps_its_connection_to_an_address_that_stays_on_loopback(self):
        client, served = self.session(V4, socket.AF_INET)
        self.host.ip("addr", "add", f"{V4}/32", "dev", "lo")
        self.do("stop", ip=V4)
        served.sendall(b"x")
        self.assertEqual(client.recv(1), b"x")


class AClientThatConnects(VipTest):
    """While the address is on its way to the next host."""

    def setUp(self):
        super().setUp()
        self.next = self.new_namespace("next")
        connect(self.next, self.peer, "eth0", "eth1")
        self.next.ip("addr", "add", "192.0.2.66/24", "dev", "eth0")
        self.next.ip("addr", "add", "2001:db8::66/64", "dev", "eth0", "nodad")
        self.peer.ip("link", "add", "br0", "type", "bridge")  # the client is at the switch between the hosts
        for port in ("eth0", "eth1"):
            self.peer.ip("link", "set", port, "master", "br0")
        for address in ("192.0.2.1/24", "2001:db8::1/64"):
            self.peer.ip("addr", "del", address, "dev", "eth0")
            self.peer.ip("addr", "add", address, "dev", "br0", *(["nodad"] if ":" in address else []))
        self.peer.ip("link", "set", "br0", "up")
        wait_until(lambda: self.next.run("ping", "-c1", "-W1", "2001:db8::1").returncode == 0, "it answers")

    def begin_to_connect(self, family, address):
        with inside(self.peer):
            client = socket.socket(family)
        self.addCleanup(client.close)
        client.setblocking(False)
        self.assertNotEqual(client.connect_ex((address, PORT)), 0)
        return client

    def test_need_not_repeat_it(self):
        former = self.host
        for address, family in ((V4, socket.AF_INET), (V6, socket.AF_INET6)):
            with self.subTest(address=address):
                with inside(self.next):
                    listener = socket.create_server(("", PORT), family=family)
                self.addCleanup(listener.close)
                self.host = former
                self.do("start", ip=address, **QUIET)
                with self.assertRaises(ConnectionRefusedError), inside(self.peer):
                    socket.create_connection((address, PORT), patient(LIMIT))  # it knows the MAC now
                self.do("stop", ip=address)
                client = self.begin_to_connect(family, address)
                repetitions = tcp_info(client)[TOTAL_REPETITIONS]
                self.host = self.next
                self.do("start", ip=address, **QUIET)
                wait_until(lambda c=client: tcp_info(c)[0] == ESTABLISHED, "connected")
                self.assertEqual(tcp_info(client)[TOTAL_REPETITIONS], repetitions)
                self.do("stop", ip=address)

    def test_is_not_sent_on_when_the_address_is_back(self):
        self.do("start", ip=V4, **QUIET)
        self.do("stop", ip=V4)
        self.assertIn("vip-parting", self.programs())
        self.do("start", ip=V4, **QUIET)
        wait_until(lambda: "vip-parting" not in self.programs(), "nobody passes anything on", 5)

    def programs(self):
        return self.host.run("sh", "-c", f"cat {' '.join(f'/proc/{pid}/comm' for pid in self.host.processes())} || true").stdout


def tcp_info(connection):
    """The first bytes of struct tcp_info."""
    return connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, TOTAL_REPETITIONS + 1)


if __name__ == "__main__":
    unittest.main()
