# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The machines of one cluster: booted, set up by the documents' commands, and asked how they are."""
import concurrent.futures
import contextlib
import os
import re
import shutil
import signal

from mmmlab.base import LabError, run, wait_until

from booted import clients, image, network, readme
from booted.machine import RUN, Machine

QUORUM_PACKAGES = {"M1": "corosync-qdevice", "M2": "corosync-qdevice", "arbiter": "corosync-qnetd"}
TIMING = "--max-silence 7 --watchdog-timeout 23"  # emulated hosts stall
# A master that is lost four times within an hour would rightly wait for an operator. And while an emulated machine boots, the servers
# of the others stand still for longer than the default time-outs.
PARAMETERS = {"flap_duration": 300, "check_timeout": 15, "disk_timeout": 60}
# An emulated scheduler may need more than the default 5 s to look at a failure, which has expired by then.
FAILURE_TIMEOUT = "20s"
# On an emulated host that installs packages, an agent may need more than the 2 s that it keeps for its end.
LONGER_MONITORS = ("""cibadmin --query --scope resources | sed '/name="monitor"/s/timeout="20s"/timeout="60s"/' | """
                   "cibadmin --replace --scope resources --xml-pipe")
# What a DBA has set up before he hears of mmm-ha.
OWN_SETTINGS = r"[mysqld]\nserver_id={}\nlog_bin\nlog_slave_updates\nbind_address=0.0.0.0\nread_only={}\n"
OWN_REPLICATION = "CREATE USER pair IDENTIFIED BY 'pair'; GRANT REPLICATION SLAVE ON *.* TO pair"
# Only the set-up needs pcsd, whose start is half of an emulated boot.
WITHOUT_PCSD = 'systemctl disable --no-reload pcsd pcsd-ruby; systemctl stop pcsd pcsd-ruby; systemctl reset-failed "pcsd*"; sync'


def on_each(machines, task):
    with concurrent.futures.ThreadPoolExecutor() as pool:
        return list(pool.map(task, machines))


def remove():
    """Ends all that runs in the machines' network, except this program, and removes the disks."""
    if network.exists():
        for pid in map(int, run(["ip", "netns", "pids", network.NAMESPACE]).stdout.split()):
            if pid != os.getpid():
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
        run(["ip", "netns", "delete", network.NAMESPACE])
    shutil.rmtree(RUN, ignore_errors=True)


class Site:
    """`three`: README's cluster, with IPMI and watchdogs. Otherwise two servers with watchdogs, and a quorum device."""

    def __init__(self, three):
        self.three = three
        self.hosts = [Machine(name) for name in ("M1", "M2", "slave1")[:3 if three else 2]]
        self.machines = self.hosts if three else [*self.hosts, Machine("arbiter")]

    def __getitem__(self, name):
        return next(machine for machine in self.machines if machine.name == name)

    def make_disks(self, installed):
        os.makedirs(RUN)
        for name in ("kernel", "initrd"):
            shutil.copy(os.path.join(image.base(), name), RUN)
        on_each(self.machines, lambda machine: image.make_host(installed, machine.disk, "" if self.three else QUORUM_PACKAGES[machine.name]))

    def boot(self, machines=None):
        for machine in machines or self.machines:
            machine.power_on()
        on_each(machines or self.machines, Machine.wait_until_booted)

    def recover(self):
        """For machines that an earlier run has left."""
        for machine in self.machines:
            machine.set_broken(False)
            machine.power_on()
        self.wait_for_servers(self.hosts)
        self.wait_until_online()

    def type(self, machine, command, within=1800):
        """As an operator who says yes to each question. The transcript is printed."""
        said = machine.type(command, within, answer="y\n").replace("\r", "").removeprefix("y\n")
        print(f"    {machine.name}# {command}", *(f"    {line}" for line in said.splitlines()), sep="\n", flush=True)
        return said

    def type_again_if_told(self, machine, command, tries=3):
        """On an emulated host pcsd may take a slow answer of systemd for a missing service."""
        try:
            return self.type(machine, command)
        except LabError as error:
            if tries == 1 or f'run "{command}" again' not in str(error):
                raise
            print(f"    {error}", flush=True)
            return self.type_again_if_told(machine, command, tries - 1)

    def add_fencing_devices(self):
        """Without cipher=3 each call waits 10 s for the simulator. For a machine that stays off, an emulated fence agent takes over a minute."""
        for host in self.hosts:
            host.start_controller()
        on_each(self.hosts, lambda host: self.type(
            host, f"pcs stonith create power-{host.name} fence_ipmilan ip={network.OWN_ADDRESS} ipport={host.controller_port} lanplus=1 "
                  f"cipher=3 username=admin password=secret disable_timeout=false pcmk_host_list={host.name} pcmk_reboot_timeout=300s "
                  "op start timeout=120s monitor interval=1h timeout=120s"))

    def fence_by_ipmi_first(self):
        """README's cluster has the lease as its first level, which switches no machine off or on."""
        self.hosts[0].type("! crm_resource --resource mmm-lease --query-xml || pcs stonith delete mmm-lease")

    def start_own_replication(self):
        """M1 is a primary and M2 its replica, both under Debian's unit. slave1 stays empty."""
        primary, replica = self.hosts[:2]
        on_each((primary, replica), lambda host: host.type(
            f"printf '{OWN_SETTINGS.format(network.number_of(host.name), int(host is replica))}' >/etc/mysql/mariadb.conf.d/60-own.cnf; "
            "systemctl restart mariadb"))
        primary.type(f'mariadb -e "{OWN_REPLICATION}; {clients.ACCOUNT}"')
        replica.type(f"mariadb -e \"CHANGE MASTER TO MASTER_HOST='{primary.address}', MASTER_USER='pair', MASTER_PASSWORD='pair', "
                     "MASTER_USE_GTID=slave_pos; START SLAVE\"")

    def start_empty_cluster(self):
        self.make_cluster()
        self[self.wait_until_online()].type(f'mariadb -e "{clients.ACCOUNT}"')

    def make_cluster(self):
        """By README. For two servers it says to name the quorum device in the place of the slaves."""
        for step in readme.block_behind("**Make a cluster**"):
            command = step.command.replace("mmm_config new", f"mmm_config new {TIMING}")
            pair = re.sub(r"--slaves \S+", f"--quorum-device arbiter={network.ADDRESSES['arbiter']}", command)
            self.type_again_if_told(self[step.host], command if self.three else pair)
        if self.three:
            self.add_fencing_devices()
            self.type(self.hosts[0], "mmm_config apply")  # gives them their levels
        self.wait_until_online()
        for name, value in PARAMETERS.items():
            self.hosts[0].type(f"crm_resource --resource mysql --set-parameter {name} --parameter-value {value}")
        self.hosts[0].type(f"crm_resource --resource mysql --meta --set-parameter failure-timeout --parameter-value {FAILURE_TIMEOUT}")
        self.hosts[0].type(LONGER_MONITORS)
        on_each(self.machines, lambda machine: machine.type(WITHOUT_PCSD))

    def writer(self):
        """The machine behind the writer's address, or None."""
        name = clients.ask(network.WRITER_ADDRESS, "IF(@@read_only, NULL, @@hostname)")
        return self[name] if name else None

    def other_master(self, master):
        return self["M2" if master.name == "M1" else "M1"]

    def wait_for_writer(self, wanted, within=240):
        wait_until(lambda: None if self.writer() is wanted else "another host or none", within, f"{wanted.name} as the writer", 1)

    def wait_for_servers(self, hosts):
        """Cheaper for the machines than a login by ssh."""
        for host in hosts:
            wait_until(lambda host=host: None if clients.ask(host.address, "1") else "no answer", 900, f"the server of {host.name}", 2)

    def wait_until_online(self):
        """Until `show` has every host ONLINE, a writer, and no warning. Gives the writer's name."""
        shown = ""

        def probe():
            nonlocal shown
            shown = self.hosts[0].attempt("mmm_control show").stdout
            is_well = shown.count("/ONLINE.") == len(self.hosts) and "writer(" in shown and "#" not in shown
            return None if is_well else f"\n{shown}"
        try:
            wait_until(probe, 240, "all hosts ONLINE", 3)
        except LabError as error:
            raise LabError(f"{error}{self.hosts[0].attempt('mmm_control why').stdout}") from None
        return re.search(r"(\w+)\(.*writer\(", shown)[1]
