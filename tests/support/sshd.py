# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs Debian's sshd in the lab's nodes. Each node has its own network namespace, so the machine gets no open port."""
from mmmlab.lab import Lab
from support.cluster import ClusterTest
from support.lab_queries import LabQueries

# A node starts with a copy of the machine's /etc. The machine's keys and sshd settings are replaced there.
# ssh and sshd take root's home from /etc/passwd, which names the machine's /root. The node's own home is $HOME.
CONFIGURE = """
if [ ! -e "$HOME/.ssh/id_ed25519" ]; then
    rm -f /etc/ssh/ssh_host_* /etc/ssh/ssh_config.d/* /etc/ssh/sshd_config.d/*
    cp /usr/share/openssh/sshd_config /etc/ssh/sshd_config
    sed -Ei "s|^(root(:[^:]*){4}):[^:]*|\\1:$HOME|" /etc/passwd
    mkdir -p -m 700 "$HOME/.ssh"
    ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key
    ssh-keygen -q -t ed25519 -N '' -f "$HOME/.ssh/id_ed25519"
fi
cat /etc/ssh/ssh_host_ed25519_key.pub "$HOME/.ssh/id_ed25519.pub"
"""
# sshd writes its pid file once it listens.
START = """
printf %s "$1" >"$HOME/.ssh/known_hosts"
printf %s "$2" >"$HOME/.ssh/authorized_keys"
if [ ! -e /run/sshd.pid ]; then
    mkdir -p /run/sshd
    /usr/sbin/sshd -E /var/log/sshd.log
    timeout 30 sh -c 'until [ -s /run/sshd.pid ]; do sleep 0.05; done' || { cat /var/log/sshd.log >&2; exit 1; }
fi
"""
# A site that forbids root's login. Its administrator has a key, but has not yet seen the other hosts' keys.
ADD_ADMINISTRATOR = """
useradd --create-home --home-dir /run/dba --shell /bin/sh --password '*' dba
echo 'dba ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/dba
echo 'PermitRootLogin no' >/etc/ssh/sshd_config.d/site.conf
runuser -u dba -- sh -ec 'mkdir -m 700 ~/.ssh; cd ~/.ssh; ssh-keygen -q -t ed25519 -N "" -f id_ed25519; cat *.pub'
"""
STOP = """
if [ -e /run/sshd.pid ]; then kill "$(cat /run/sshd.pid)"; fi
while [ -e /run/sshd.pid ]; do sleep 0.05; done
"""


def _running_nodes() -> dict[str, str]:
    """Returns the address of each node that has power."""
    queries = LabQueries(None)
    return {host.name: host.ip for host in Lab.from_environment().topology.machines if queries.init_pid(host.name)}


def _stop_sshd(test: ClusterTest) -> None:
    for node in _running_nodes():
        test.run_on(node, "sh", "-ec", STOP)


def give_ssh(test: ClusterTest, *clients: str) -> None:
    """Until the test ends, root on `clients` can log in to all nodes that have power now.

    A node does not start sshd when it boots. Call this again after a reboot; the keys stay the same."""
    addresses = _running_nodes()
    known_hosts, authorized_keys = "", ""
    for node, address in addresses.items():
        host_key, root_key = test.run_on(node, "sh", "-ec", CONFIGURE).splitlines()
        known_hosts += f"{node},{address} {host_key}\n"
        if node in clients:
            authorized_keys += f"{root_key}\n"
    test.addCleanup(_stop_sshd, test)
    for node in addresses:
        test.run_on(node, "sh", "-ec", START, "sh", known_hosts, authorized_keys)


def give_ssh_with_sudo(test: ClusterTest) -> None:
    """Until the test ends, the user dba can log in between all nodes, once it has accepted their host keys."""
    keys = ""
    for node in _running_nodes():
        test.run_on(node, "sh", "-ec", CONFIGURE)
        keys += test.run_on(node, "sh", "-ec", ADD_ADMINISTRATOR)
    test.addCleanup(_stop_sshd, test)
    for node in _running_nodes():
        test.run_on(node, "runuser", "-u", "dba", "--", "sh", "-ec", 'echo "$1" >~/.ssh/authorized_keys', "sh", keys)
        test.run_on(node, "sh", "-ec", START, "sh", "", "")
