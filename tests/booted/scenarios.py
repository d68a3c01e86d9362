# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What is done to the machines, each under writes."""
import concurrent.futures
import os
import re
import tempfile
import typing
import urllib.error
import urllib.request

import packages
from mmmlab.base import LabError, wait_until

from booted import clients, image, network, readme
from booted.sites import on_each

APPARMOR_PROFILE = os.path.join(os.path.dirname(os.path.realpath(__file__)), "usr.sbin.mariadbd")
SERVER_LOG = "/var/log/mmm-ha/mysql-mysql.log"
SCENARIOS = []


class Scenario(typing.NamedTuple):
    name: str
    act: typing.Callable  # (site, writes, the writer's machine)
    events: tuple         # what makes lines of the logs true: see logs.py
    three: bool
    may_lose: bool
    may_show_two: bool    # a fenced server says for a moment that it is writable


def scenario(*events, three=True, may_lose=False, may_show_two=False):
    def add(act):
        SCENARIOS.append(Scenario(act.__name__.replace("_", "-"), act, events, three, may_lose, may_show_two))
        return act
    return add


def expect(holds, otherwise):
    if not holds:
        raise LabError(otherwise)


def expect_move(site, writes, former, kind):
    """The other master takes over, and its history calls the move so."""
    other = site.other_master(former)
    site.wait_for_writer(other)
    writes.wait_for_more()

    def probe():
        moves = [line for line in other.type("mmm_control history").splitlines() if re.match(r"\s*\d+ +\d+/", line)]
        return None if moves and re.search(rf"{former.name} -> {other.name} +{kind} ", moves[-1]) else "\n".join(moves[-2:])
    wait_until(probe, 60, f"a move from {former.name} that is {kind}", 3)
    return other


def move_writer(site, writes, former):
    """An emulated cluster stays busy for longer than the command waits."""
    other = site.other_master(former)
    command = f"mmm_control move_role writer {other.name}"
    wait_until(lambda: said if "Try again" in (said := site.type(other, command)) else None, 240, "an idle cluster", 5)
    expect_move(site, writes, former, "planned")


def status_of(url):
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=20) as answer:
            return answer.status
    except urllib.error.HTTPError as error:
        return error.code
    except OSError:
        return None


def pid_of_server(machine):
    return int(machine.type("cat /run/mysqld/mysqld.pid"))


def kill_server(machine):
    machine.type(f"kill -9 {pid_of_server(machine)}")


def expect_server_of_systemd(machine):
    group = machine.type(f"cat /proc/{pid_of_server(machine)}/cgroup").strip()
    expect(group.endswith("/mariadb.service"), f"the server of {machine.name} is in {group}: only a site that was just taken over has systemd's")


@scenario("taken over")
def a_running_primary_is_taken_over(site, _writes, _writer):
    """This makes the site of three, so it always comes first. The clients write to the primary's own address."""
    in_use = site.hosts[:2]
    servers = on_each(in_use, pid_of_server)
    site.make_cluster()
    expect(site.writer() is in_use[0], "the primary is not the writer")
    expect(on_each(in_use, pid_of_server) == servers, "the take-over has restarted a server")
    expect("failover" not in site.type(in_use[0], "mmm_control history"), "the history tells of a failover")


TAKE_OVER = SCENARIOS[-1]


@scenario()
def a_writer_that_systemd_started_reboots(site, writes, writer):
    """systemd must leave the server's stop to the cluster."""
    expect_server_of_systemd(writer)
    the_writer_reboots(site, writes, writer)


@scenario("killed")
def a_writer_that_systemd_started_is_killed(site, writes, writer):
    """systemd must leave the server's start to the cluster."""
    expect_server_of_systemd(writer)
    kill_server(writer)
    expect_move(site, writes, writer, "failover")
    site.wait_for_servers([writer])
    expect("mariadb.service" not in writer.type(f"cat /proc/{pid_of_server(writer)}/cgroup"), "systemd has started the server again")
    site.type(writer, "systemctl reset-failed mariadb")  # see lib/tools/setup/host_hand_over.cpp


@scenario()
def a_switchover(site, writes, writer):
    move_writer(site, writes, writer)


@scenario()
def the_host_as_debian_leaves_it(site, _writes, writer):
    expect("masked" in writer.attempt("systemctl restart mariadb").stdout, "systemctl restarts the cluster's server")
    expect(writer.attempt("test -e /usr/sbin/snmpd").returncode != 0, "our packages have brought snmpd along")


@scenario()
def health_checks_and_metrics(site, _writes, writer):
    other = site.other_master(writer)
    on_each((writer, other), lambda host: host.type("systemctl enable --now mmm-health"))
    for host, status in ((writer, 200), (other, 503)):
        wait_until(lambda host=host, status=status: None if status_of(f"http://{host.address}:8008/primary") == status else "not yet",
                   60, f"{status} for /primary on {host.name}", 2)
    slave = site["slave1"]
    for words in ("### The textfile collector", "### The listener"):
        for step in readme.block_behind(words, "docs/monitoring.md"):
            if step.command.startswith("system"):
                site.type(slave, step.command)
    for source in ("cat /run/mmm-ha-metrics/mmm_ha.prom", "curl -sS http://127.0.0.1:9867/metrics"):
        wait_until(lambda source=source: None if f'host="{writer.name}"' in slave.attempt(source).stdout else "no host in it", 90, source, 3)
    slave.type("systemctl disable --now mmm-metrics.timer")  # it would take a third of an emulated processor


@scenario()
def a_backup_and_the_archive_by_its_timer(site, _writes, writer):
    """On the writer alone, since the machines share no directory."""
    writer.type("mkdir -p /mnt/backup")
    for step in readme.block_behind("## Setting it up", "docs/backup.md")[:2]:
        site.type(writer, step.command)
    site.type(writer, "systemd-run --on-active=1 --timer-property=AccuracySec=1 --unit=nightly --remain-after-exit mmm_backup --writer --compress")

    def probe():
        listed = writer.attempt("systemctl show --property=SubState --value nightly; mmm_backup --list").stdout
        expect(not listed.startswith("failed"), "the backup has failed: journalctl -u nightly")
        times = re.search(r"restorable from (.*) to (.*)", listed)
        return None if listed.startswith("exited") and times and times[2] > times[1] else listed
    wait_until(probe, 200, "a backup with archived logs behind it", 10)
    writer.type("systemctl disable --now mmm-archive-logs.timer; systemctl stop nightly")


@scenario()
def the_servers_packages_are_upgraded(site, writes, writer):
    """By the runbook, on the writer. Debian has no newer ones, so the same ones run the scripts of an upgrade."""
    expect("PAUSED" in site.type(writer, f"mmm_control restart --pause {writer.name} </dev/null"), "the server is not stopped")
    expect_move(site, writes, writer, "planned")
    writer.type("DEBIAN_FRONTEND=noninteractive dpkg --install /srv/server/*.deb", 900)
    expect(writer.attempt("pgrep -x 'mariadbd|mysqld'").returncode == 1, "the package has started a server")
    expect("OK: Restarted" in site.type(writer, f"mmm_control restart {writer.name}"), "the server is not started")


def serves_confined(site, writes, writer, domain):
    """A confined server recovers from a crash, keeps its output, gets new data, and is the writer."""
    writer.type(f": >{SERVER_LOG}")
    kill_server(writer)
    other = expect_move(site, writes, writer, "failover")
    site.wait_until_online()
    expect("ready for connections" in writer.type(f"cat {SERVER_LOG}"), "the output of the confined server is lost")
    site.type(other, f"mmm_clone {writer.name}")
    site.wait_until_online()
    seen = site.type(writer, "cat /proc/$(cat /run/mysqld/mysqld.pid)/attr/current; echo; ls -Zd /var/lib/mysql")
    expect(domain in seen, f"the server is not confined: {seen}")
    move_writer(site, writes, other)


@scenario("killed")
def apparmor_confines_the_server(site, writes, writer):
    with open(APPARMOR_PROFILE, encoding="utf-8") as file:
        writer.type(f"apparmor_parser --replace <<'END'\n{file.read()}END")
    serves_confined(site, writes, writer, "mariadbd (enforce)")


@scenario("blackout")
def the_power_of_all_is_pulled(site, _writes, writer):
    on_each(site.hosts, lambda host: host.pull_power())
    site.boot()
    site.wait_for_servers(site.hosts)
    expect(site.wait_until_online() == writer.name, "the last writer, which has everything, was not promoted")


@scenario("blackout", "lost", "accepted", may_lose=True)
def the_power_of_all_is_pulled_and_the_writer_stays_away(site, writes, writer):
    """The replicas may have lost what they had acknowledged, so nobody is promoted until an operator accepts that."""
    other = site.other_master(writer)
    on_each(site.hosts, lambda host: host.pull_power())
    writer.set_broken(True)
    site.boot([other, site["slave1"]])
    site.wait_for_servers([other, site["slave1"]])
    wait_until(lambda: None if "--accept-loss" in (why := other.attempt("mmm_control why").stdout) else why, 300, "a refusal", 5)
    expect(site.writer() is None, "a host was promoted without proof")
    site.type(other, f"mmm_control promote --accept-loss {other.name}")
    expect_move(site, writes, writer, "failover")
    writer.set_broken(False)
    writer.power_on()
    site.wait_for_servers([writer])
    online, told = rf"{writer.name}\(.*/ONLINE", ""

    def probe():
        nonlocal told
        told = other.attempt("mmm_control show; mmm_control why").stdout
        return None if re.search(f"{online}|mmm_clone {writer.name}", told) else told
    wait_until(probe, 300, f"a verdict on {writer.name}", 5)
    if not re.search(online, told):
        site.type(other, f"mmm_clone {writer.name}")


@scenario()
def the_writer_reboots(site, writes, writer):
    writer.attempt("systemctl reboot")
    expect_move(site, writes, writer, "planned")


@scenario()
def the_writer_is_shut_down(site, writes, writer):
    writer.attempt("systemctl poweroff")
    expect_move(site, writes, writer, "planned")
    writer.wait_until_off(300)
    writer.power_on()


@scenario("lost", "cut", "fenced", may_show_two=True)
def the_writer_is_paused_and_resumed(site, writes, writer):
    """It is fenced by its lease, which goes on when the machine resumes. Only the replicas keep it from confirming."""
    with (clients.connect(writer.address, 60) as connection, connection.cursor() as cursor,
          concurrent.futures.ThreadPoolExecutor() as pool):
        cursor.execute("CREATE TABLE IF NOT EXISTS paused (id INT AUTO_INCREMENT PRIMARY KEY)")
        with writer.paused():
            other = expect_move(site, writes, writer, "failover")
            insert = pool.submit(cursor.execute, "INSERT INTO paused VALUES ()")
        expect(isinstance(insert.exception(), clients.SQL_ERRORS), "the fenced writer has confirmed a commit")
    site.wait_for_servers([writer])
    expect(site.wait_until_online() == other.name, "the fenced host has taken the writer's role back")
    site.type(other, "mmm_control history")
    site.type(writer, "systemctl reset-failed 'mariadb*'")  # see lib/tools/setup/host_hand_over.cpp


@scenario("lost")
def the_writers_power_is_pulled(site, writes, writer):
    """The cluster fences the machine by IPMI, which switches it on again."""
    site.fence_by_ipmi_first()
    writer.pull_power()
    expect_move(site, writes, writer, "failover")


@scenario("lost")
def the_writers_controller_is_lost_with_it(site, writes, writer):
    """IPMI does not answer, so the second fencing level, the watchdog, takes over."""
    site.fence_by_ipmi_first()
    with network.silenced(writer.controller_port):
        writer.pull_power()
        other = expect_move(site, writes, writer, "failover")
    expect(not writer.is_on(), "the controller has answered")
    site.type(other, "mmm_control history")
    writer.power_on()


@scenario("lost")
def the_writer_freezes_with_ipmi(site, writes, writer):
    site.fence_by_ipmi_first()
    boot = writer.boot_id()
    writer.freeze()
    other = expect_move(site, writes, writer, "failover")
    expect(re.search(rf"reboot of {writer.name} .*successful", site.type(other, "crm_mon -1 --fence-history=2 --include=none,fencing")),
           "Pacemaker tells of no fencing")
    site.wait_for_servers([writer])
    expect(writer.boot_id() != boot, "the controller has not reset the machine")


@scenario()
def our_packages_are_upgraded(site, _writes, writer):
    """Host by host, the writer last."""
    version = f"{packages.version()}+1"
    servers = on_each(site.hosts, pid_of_server)
    with tempfile.TemporaryDirectory() as work, tempfile.TemporaryDirectory() as newer:
        for deb in packages.debs().values():
            os.rename(made := packages.repack(deb, work, version), os.path.join(newer, os.path.basename(made)))
        for host in sorted(site.hosts, key=lambda host: host is writer):
            host.put(newer, "/srv/newer")
            host.type("dpkg --install /srv/newer/*.deb", 900)
    expect(site.writer() is writer, "the upgrade has moved the writer")
    expect(on_each(site.hosts, pid_of_server) == servers, "the upgrade has restarted a server")


@scenario("killed")
def selinux_confines_the_server(site, writes, _writer):
    on_each(site.hosts, lambda host: host.attempt("systemctl stop pacemaker; systemctl poweroff"))
    for host in site.hosts:
        host.wait_until_off(300)
        host.add_kernel_options("security=selinux enforcing=1")
    on_each(site.hosts, lambda host: image.label_for_selinux(host.disk))
    site.boot()
    site.wait_for_servers(site.hosts)
    writer = site[site.wait_until_online()]
    expect(writer.type("getenforce").strip() == "Enforcing", "SELinux does not enforce")
    writes.wait_for_more()
    serves_confined(site, writes, writer, "mysqld_t")


@scenario("lost", "alone", three=False)
def a_pair_loses_its_replica(site, writes, writer):
    other = site.other_master(writer)
    other.pull_power()
    wait_until(lambda: None if "only one copy" in (shown := writer.attempt("mmm_control show").stdout) else shown, 300, "the writer alone", 3)
    writes.wait_for_more()
    expect(site.writer() is writer, "the writer has moved")
    other.power_on()


@scenario("lost", "cut", "alone", three=False)
def the_writers_cable_is_pulled_with_sbd(site, writes, writer):
    boot = writer.boot_id()
    network.plug(writer.name, False)
    try:
        expect_move(site, writes, writer, "failover")
    finally:
        network.plug(writer.name, True)
    writer.wait_until_booted()
    expect(writer.boot_id() != boot, "the watchdog has not reset the machine")
