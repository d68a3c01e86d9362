# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_broker says what Pacemaker's tools say, and nobody needs it."""
import re

import pytest

from support.cluster import NODES
from support.durability import MovesOnAServer

# One message with a NUL behind each field: the kind, the attribute's name, the node, "private", dampening, the value.
ASK = r"""
import socket, sys
with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as broker:
    broker.connect("/run/mmm-ha/broker.socket")
    broker.send("".join(word + "\0" for word in sys.argv[1:]).encode())
    print(broker.recv(65536).decode().replace("\0", "\n"), end="")
"""
AWKWARD = "a \"quoted\" & <größer>; 'x'=\\y"


@pytest.mark.lab("commands")
class Broker(MovesOnAServer):
    def ask(self, node, *fields):
        """What the broker answers: values by node, or None."""
        verdict, *pairs = self.run_on(node, "/usr/bin/python3", "-c", ASK, *fields).splitlines()
        return dict(zip(pairs[::2], pairs[1::2])) if verdict == "answer" else None

    def attribute(self, node, name):
        """As Pacemaker's own tool has it; its last words are value="..."."""
        said = self.run_on(node, "sh", "-c", f"attrd_updater --name={name} --query || true")
        return said.strip().partition(' value="')[2].removesuffix('"')

    def test_attributes_are_those_of_the_tools(self):
        self.assertEqual(self.ask("M1", "read", "mmm-state-mysql", "", "", ""), {node: "ONLINE" for node in NODES})
        self.assertEqual(self.ask("M1", "read", "nobody-has-it", "", "", ""), {})
        self.assertEqual(self.ask("M1", "update", "test", "M2", "private", "", AWKWARD), {})
        self.wait_for("the other host's value", lambda: self.ask("slave1", "read", "test", "", "", "") == {"M2": AWKWARD})
        self.assertEqual(self.attribute("M2", "test").replace('\\"', '"'), AWKWARD)
        self.assertNotIn('name="test"', self.run_on("M1", "cibadmin", "--query"))
        self.ask("M1", "update", "test", "M2", "private", "")
        self.wait_for("its end", lambda: self.attribute("M2", "test") == "")

    def test_the_configuration_and_the_coordinator(self):
        writer, _ = self.masters()
        record = self.run_on("M1", "crm_attribute", f"--node={writer}", "--name=mmm-writer-mysql", "--query", "--quiet")
        self.assertEqual(self.ask("slave1", "configuration", "mmm-writer-mysql", "", "", "")[writer], record.strip())
        [(coordinator, state)] = self.ask("slave1", "controller", "", "", "", "").items()
        self.assertIn(f": {coordinator}", self.run_on("M1", "crmadmin", "--dc_lookup"))
        self.assertRegex(state, "^S_[A-Z_]+$")
        self.assertEqual(list(self.ask("M1", "controller", "", "slave1", "", "")), ["slave1"])

    def test_the_configuration_can_be_changed_and_scores_read(self):
        for value in ("first", AWKWARD):
            self.assertEqual(self.ask("M1", "configure", "test", "slave1", "", "", value), {})
            told = self.run_on("M2", "crm_attribute", "--node=slave1", "--name=test", "--query", "--quiet")
            self.assertEqual(told.removesuffix("\n"), value)
        # The tool finds what the broker has written, and the other way round.
        self.run_on("M1", "crm_attribute", "--node=slave1", "--name=test", "--update=second")
        self.assertEqual(self.ask("M2", "configure", "test", "slave1", "", "", "third"), {})
        self.assertEqual(self.run_on("M1", "cibadmin", "--query").count('name="test"'), 1)
        self.run_on("M1", "crm_attribute", "--node=slave1", "--name=test", "--delete")
        self.assertEqual(self.ask("M1", "configuration", "test", "", "", ""), {})
        self.assertIsNone(self.ask("M1", "configure", "test", "nobody", "", "", "x"))
        writer, other = self.masters()
        scores = self.ask("M1", "status", "master-mysql", "", "", "")
        self.assertGreater(int(scores[writer]), int(scores[other]))

    def test_a_term_and_its_epoch_are_one_change(self):
        writer, other = self.masters()
        self.run_on(writer, "mmm_control", "move_role", "writer", other)
        self.wait_until_whole()
        changes = self.run_on(other, "grep", "cib_perform_op", "/var/log/pacemaker/pacemaker.log").split("Diff: ---")
        self.assertTrue(any(f"writer={other};" in change and "@admin_epoch=" in change for change in changes))

    def test_a_role_is_preferred_on_a_host_as_the_tool_does_it(self):
        writer, _ = self.masters()
        clone = "mysql-clone"

        def constraints():
            text = self.run_on("M1", "cibadmin", "--query", "--scope=constraints")
            return re.sub(r'end="[^"]*"', "", text)
        before = constraints()
        self.run_on("M1", "crm_resource", "--move", f"--resource={clone}", "--promoted", f"--node={writer}", "--lifetime=PT60S", "--force")
        by_tool = constraints()
        self.assertIsNone(self.ask("M1", "prefer", clone, writer, "", "", "60"), "beside a constraint of the tool")
        self.run_on("M1", "crm_resource", "--clear", f"--resource={clone}")
        self.assertEqual(constraints(), before)
        self.assertEqual(self.ask("M1", "prefer", clone, writer, "", "", "60"), {})
        self.assertEqual(constraints(), by_tool)
        self.assertIsNone(self.ask("M1", "forget", clone, "nobody", "", ""))
        self.assertEqual(self.ask("M1", "forget", clone, writer, "", ""), {})
        self.assertEqual(constraints(), before)

    def test_a_killed_broker_comes_back_and_the_cluster_works_meanwhile(self):
        writer, other = self.masters()
        for node in NODES:
            self.run_on(node, "pkill", "-9", "-x", "mmm_broker")
        self.run_on(writer, "mmm_control", "move_role", "writer", other)
        self.wait_until_whole()
        self.assertEqual(self.masters()[0], other)
        for node in NODES:
            self.wait_for(f"another one on {node}", lambda: self.run_on(node, "sh", "-c", "pgrep -x mmm_broker || true"))
            self.assertIsNotNone(self.ask(node, "read", "mmm-state-mysql", "", "", ""))


if __name__ == "__main__":
    import unittest
    unittest.main()
