# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The disk of a machine: Debian with a kernel, on which README's commands have installed mmm-ha."""
import hashlib
import os
import shutil

import root
from mmmlab import debian_tree
from mmmlab.base import write_file
from root import run

from booted import readme
from booted.network import ADDRESSES, FOLDER, KEY, mac_address

SIZE = "6G"
# Everything that is not ours is installed once, and kept: README's apt-get then finds it there.
PACKAGES = """apparmor, ca-certificates, corosync, curl, dbus, e2fsprogs, fence-agents, ipmitool, iproute2, kmod, libmicrohttpd12,
    libsnmp40, linux-image-amd64, logrotate, mariadb-backup, mariadb-server, openssh-server, pacemaker, pacemaker-cli-utils, pcs,
    policycoreutils, procps, sbd, selinux-policy-default, selinux-utils, systemd-sysv, udev, zstd"""
SERVER_PACKAGES = ("mariadb-server", "mariadb-server-core")
FILE_CONTEXTS = "/etc/selinux/default/contexts/files/file_contexts"

# What differs from a host in a data centre. Each line saves minutes of emulation, or is needed because hardware is missing.
CONCESSIONS = r"""
systemctl mask openipmi e2scrub_reap apt-daily.timer apt-daily-upgrade.timer logd   # no controller inside the machine, no mirror
for name in corosync corosync-qdevice pacemaker pcsd sbd; do rm -f /etc/init.d/$name /etc/rc?.d/???$name; done   # each costs reloads
find /lib/systemd/system-generators /etc/apparmor.d -maxdepth 1 -type f ! -name '*fstab*' -delete   # slow at each reload or boot
echo DefaultTimeoutStartSec=600s >>/etc/systemd/system.conf   # pcsd's first start may take longer than 90 s
printf 'PCSD_CHECK_INTERVAL_MS=5000\nPCSD_WORKER_COUNT=1\n' >>/etc/default/pcsd   # an idle pcsd would take a third of a processor
mkdir /etc/systemd/system/corosync.service.d   # with real-time priority Corosync starves its own network threads when a host joins
printf '[Service]\nRestrictRealtime=yes\n' >/etc/systemd/system/corosync.service.d/emulated.conf
sed -i /pam_systemd/d /etc/pam.d/common-session
sed -i 's/^default_request_timeout = .*/default_request_timeout = 300/' /usr/lib/python3/dist-packages/pcs/settings.py   # for "cluster setup"
cat >/usr/local/bin/systemctl-for-pcs <<'END'   # an emulated systemd takes half a minute for each of these questions
#!/bin/sh
case $1 in
list-unit-files) cd /lib/systemd/system && printf '%s static\n' *.service *.socket ;;
is-enabled) ls /etc/systemd/system/*.wants/"$2" /etc/systemd/system/*.requires/"$2" 2>/dev/null | grep -q . ;;
*) exec /bin/systemctl "$@" ;;
esac
END
chmod +x /usr/local/bin/systemctl-for-pcs
sed -i 's|^systemctl_binary = .*|systemctl_binary = "/usr/local/bin/systemctl-for-pcs"|' /usr/lib/python3/dist-packages/pcs/settings.py
"""
# One disk for all: the name comes from the kernel's command line, the address from the network card.
ANY_HOST = r"""
echo '/dev/vda / ext4 errors=remount-ro 0 1' >/etc/fstab
systemctl enable systemd-networkd
rm -f /etc/hostname /var/lib/dbus/machine-id /etc/dpkg/dpkg.cfg.d/quickly
: >/etc/machine-id
mkdir -p /var/log/journal ~/.ssh
install -m 600 /srv/key ~/.ssh/id_ed25519
install -m 600 /srv/key.pub ~/.ssh/authorized_keys
echo 'StrictHostKeyChecking accept-new' >~/.ssh/config
"""
# Red Hat's policy leaves the cluster unconfined and confines the server. Without these two modules Debian's does the same.
LIKE_RED_HAT = "semodule --noreload --disable pacemaker --disable corosync"


def _in_tree(tree, script):
    return run(debian_tree.entering(tree, ["sh", "-ec", script]), env=debian_tree.environment())


def on_disk(disk, script, files=()):
    """Runs a script in the system of a disk that no machine uses. files: (path here, path there), copied beforehand."""
    mounted = f"{disk}.mounted"
    os.makedirs(mounted, exist_ok=True)
    prepare = 'mount -o loop "$1" "$2"; mounted=$2; shift 2; while [ "$1" != -- ]; do cp -aT "$1" "$mounted$2"; shift 2; done; shift; exec "$@"'
    # With process ids of its own, so that no script of a package finds a server of this machine.
    return run(["unshare", "--mount", "--pid", "--uts", "--fork", "--", "sh", "-ec", prepare, "sh", disk, mounted,
                *(path for pair in files for path in pair), "--", *debian_tree.entering(mounted, ["sh", "-ec", script])],
               env=debian_tree.environment())


def copy_disk(source, to):
    run(["cp", "--sparse=always", "--reflink=auto", source, to])


def base():
    """The folder with `disk`, `kernel` and `initrd` of Debian without mmm-ha. It is made once, in some minutes."""
    address, codename = root.mirror()
    folder = os.path.join(FOLDER, "base-" + hashlib.sha256(f"{codename} {PACKAGES}".encode()).hexdigest()[:12])
    if os.path.isdir(folder):
        return folder
    new = f"{folder}.new"
    tree = os.path.join(new, "tree")
    shutil.rmtree(new, ignore_errors=True)
    os.makedirs(new)
    debian_tree.bootstrap(tree, codename, address)
    os.makedirs(os.path.join(tree, "etc/initramfs-tools/conf.d"))
    write_file(os.path.join(tree, "etc/initramfs-tools/conf.d/small"), "MODULES=list\nCOMPRESS=zstd\nCOMPRESSLEVEL=1\n")
    write_file(os.path.join(tree, "etc/initramfs-tools/modules"), "virtio_pci\nvirtio_blk\next4\ncrc32c_generic\n")
    debian_tree.install(tree, " ".join(PACKAGES.split()))
    _in_tree(tree, f"mkdir /srv/server; cd /srv/server; apt-get download -qq {' '.join(SERVER_PACKAGES)}")
    for name, link in (("kernel", "vmlinuz"), ("initrd", "initrd.img")):
        shutil.copy(os.path.join(tree, link), os.path.join(new, name))
    run(["mke2fs", "-q", "-t", "ext4", "-E", "lazy_itable_init=0", "-d", tree, os.path.join(new, "disk"), SIZE])
    shutil.rmtree(tree)
    os.rename(new, folder)
    return folder


def _network_files():
    hosts = "".join(f"{address} {name}\\n" for name, address in ADDRESSES.items())
    return "\n".join([f"printf '127.0.0.1 localhost\\n{hosts}' >/srv/hosts",
                      *(f"printf '[Match]\\nMACAddress={mac_address(name)}\\n[Network]\\nAddress={address}/24\\nLinkLocalAddressing=no\\n'"
                        f" >/etc/systemd/network/{name}.network" for name, address in ADDRESSES.items())])


def install(disk, repository):
    """Makes a disk on which README's commands have installed the packages of this repository for apt."""
    if not os.path.exists(KEY):
        run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "machines", "-f", KEY])
    copy_disk(os.path.join(base(), "disk"), disk)
    _, *installing = readme.block_behind("**Make the packages**")
    script = ["echo 'APT::Get::Assume-Yes \"true\";' >/etc/apt/apt.conf.d/yes", *(step.command for step in installing),
              CONCESSIONS, ANY_HOST, _network_files()]
    on_disk(disk, "\n".join(script), [(repository, "/srv/mmm-ha"), (KEY, "/srv/key"), (f"{KEY}.pub", "/srv/key.pub")])


def make_host(installed, disk, packages):
    """The disk of one machine, with further packages. From here on the system has no mirror, and may start services."""
    copy_disk(installed, disk)
    more = f"apt-get install -qq --no-install-recommends {packages}" if packages else ""
    on_disk(disk, f"{more}\nrm /usr/sbin/policy-rc.d; : >/etc/resolv.conf; cp /srv/hosts /etc/hosts")


def label_for_selinux(disk):
    on_disk(disk, f"{LIKE_RED_HAT}; setfiles -F -m -e /proc -e /dev {FILE_CONTEXTS} /")
