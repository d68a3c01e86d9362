# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The command that a finding prints is typed as it stands, and ends the finding. Nothing here has its usual name."""
import json

from mmmlab import passwords
from mmmlab.lab import Lab
from support.alarms import calm_down, lasting_verdict
from support.cluster import ClusterTest, LabError
from support.lab_cluster import accounts_of
from support.next_steps import COMMAND, NODES, NORTH, REPORTS, SOUTH, STEPS
from support.waiting import wait_until

# By an administrator who has not read the manual to its end.
BY_HAND = f"""
pcs stonith create pdu fence_lab socket=/run/lab-power/socket pcmk_host_list='{" ".join(NODES)}'
pcs resource create shop ocf:mmm:mysql masters='{NORTH} {SOUTH}' durability=lossless flap_count=1000 \
    promotable shop-servers
"""
ADDRESSES = """
pcs resource create orders ocf:mmm:vip ip=192.168.0.70
pcs constraint colocation add orders with promoted shop-servers INFINITY
pcs constraint order promote shop-servers then start orders symmetrical=false
pcs constraint order demote shop-servers then stop orders symmetrical=false
pcs resource create browsing ocf:mmm:vip ip='192.168.0.71 192.168.0.72 192.168.0.73' meta migration-threshold=1 \
    priority=0 clone globally-unique=true clone-max=3 clone-node-max=3 resource-stickiness=0 priority=10
pcs constraint location browsing-clone rule score=-INFINITY not_defined mmm-state-shop or mmm-state-shop ne ONLINE
"""


class NextSteps(ClusterTest):
    nodes = NODES
    lab_arguments = ("--nodes", ",".join(NODES), "--no-configure")

    def shell(self, node, text):
        return self.run_on(node, "sh", "-ec", text, within=180)

    def status(self):
        return json.loads(self.shell(REPORTS, "mmm_control status --json || true"))

    def until(self, what, check, within=40):
        return wait_until(check, lambda: f"{what}:\n{self.run_on(REPORTS, 'mmm_control', 'why')}", within, interval=1)

    def commands(self, code, beginning=""):
        return [command.strip() for each in self.status()["warnings"] if each["code"] == code
                for command in COMMAND.findall(each["next"]) if command.startswith(beginning)]

    def printed(self, code, beginning):
        command = self.until(f"{code} proposes {beginning}", lambda: self.commands(code, beginning))[0]
        if code != "setting_missing":  # the cluster is still being made
            self.say(f"{code}: {lasting_verdict(self, REPORTS, code)}")
        return command

    def gets_in_with(self, node, statement):
        """A full server has one connection for administrators, which the agents use too."""
        try:
            self.sql(node, statement)
        except LabError as error:
            if "ERROR 1040" not in str(error):
                raise
            return False
        return True

    def type(self, code, command, node=REPORTS):
        """On a terminal, where a question is answered with yes."""
        self.say(f"{code}: {command}")
        if command[0].isupper():
            self.wait_for("a free connection", lambda: self.gets_in_with(node, command))
        else:  # MMM's commands tell of a refusal only if they are strict
            self.run_on(node, "sh", "-c", 'echo y | MMM_STRICT=1 script -qec "$0" /dev/null', command, within=180)

    def ends(self, code):
        self.until(f"the end of {code}", lambda: code not in [each["code"] for each in self.status()["warnings"]], 90)

    def masters(self):
        """As soon as all is well."""
        self.shell(REPORTS, "crm_resource --wait")
        status = self.until("OK", lambda: (now := self.status())["level"] == "ok" and now["failover"]["to"] and now)
        return status["writer"], status["failover"]["to"]

    def make_cluster(self):
        calm_down(self, NODES)
        self.shell(NORTH, BY_HAND)
        self.until("a failed start", lambda: "start failed" in self.shell(REPORTS, "mmm_control why || true"))
        self.type("setting_missing", self.printed("setting_missing", "crm_resource --resource shop"))
        self.until("a writer", lambda: self.status()["writer"])
        self.shell(NORTH, ADDRESSES)
        for command in self.commands("setting_missing"):
            self.type("setting_missing", command)
        self.ends("setting_missing")
        self.type("risky_setting", self.printed("risky_setting", "pcs"))
        self.sql(self.masters()[0], "CREATE TABLE app.stock (id INT PRIMARY KEY); INSERT INTO app.stock VALUES (1)")

    def take(self, step):
        hosts = dict(zip(("writer", "other", "slave"), (*self.masters(), REPORTS)))
        node = hosts[step.on[1:]]
        password = passwords.of(Lab.from_environment())["app"]
        address = f"192.168.0.{65 + NODES.index(node)}"
        variables = "".join(f"{name}={host}; " for name, host in hosts.items())
        variables += f"as_app='env MYSQL_PWD={password} mysql --no-defaults -h {address} -u app'; "
        self.shell(node, f"{variables}server=$(pidof mariadbd mysqld); {step.provoke}")
        command = self.printed(step.code, step.typed)
        self.shell(node, variables + step.repair)
        self.type(step.code, command, node)
        self.ends(step.code)
        self.shell(node, variables + step.tidy)

    def stop_a_node(self):
        _, other = self.masters()
        self.shell(other, "echo hacluster:of-the-lab | chpasswd; systemctl start pcsd; "
                          f"pcs host auth {other} -u hacluster -p of-the-lab; pcs cluster stop --force")
        self.type("host_offline", self.printed("host_offline", "pcs"), other)
        self.ends("host_offline")

    def lose_the_writer(self):
        """Its fencing fails, and the slave does not tell what it has."""
        writer, other = self.masters()
        self.shell(other, "pcs stonith disable pdu --wait")
        self.sql(REPORTS, f"SET sql_log_bin = 0; ALTER USER {accounts_of('mmm_agent')} ACCOUNT LOCK")
        self.lab("power", writer, "off")
        command = self.printed("not_fenced", "pcs stonith confirm")
        self.assertIn(command, self.commands("writer_lost"))
        self.type("not_fenced", command)
        self.ends("not_fenced")
        self.ends("writer_lost")
        self.type("promotion_refused", self.printed("promotion_refused", "mmm_control"), other)
        self.ends("promotion_refused")
        self.ends("no_writer")

    def test_each_printed_command_ends_its_finding(self):
        self.make_cluster()
        for step in STEPS:
            self.take(step)
        self.stop_a_node()
        self.lose_the_writer()
