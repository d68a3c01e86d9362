# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Where a node has its server's files: as the distribution puts them, or in the other places that sites use."""
import contextlib
import glob
import os
import pwd
import shutil

from .base import run
from .dialect import DATADIR
from .topology import CLIENT

LOG_DIR = "/var/log/mysql"
LINKED = "/var/lib/volume"  # with `link` the data directory lies in here
DISK_SIZE = 1 << 30
SETTINGS = {
    "logs": {"log_bin": f"{LOG_DIR}/mysql-bin.log", "relay_log": f"{LOG_DIR}/mysql-relay-bin.log"},
    "indexes": {"log_bin_index": f"{LOG_DIR}/mysql-bin.log.index", "relay_log_index": f"{LOG_DIR}/mysql-relay-bin.log.index"},
}


def _words(lab, name):
    return () if name == CLIENT.name else lab.topology.layout


def settings(words):
    """What a site with this layout has in its option file. Pure."""
    return {name: value for word in words for name, value in SETTINGS.get(word, {}).items()}


def data_mount(lab, name):
    """The node's own directory that is, or holds, the data directory."""
    return LINKED if "link" in _words(lab, name) else DATADIR


def data_image(lab, name):
    """The disk that the node's data are on, when there is such a file (see disk.py)."""
    return lab.node_path(name, "disk.img")


def disks(lab, name):
    """What the node mounts at a boot, if the file is there."""
    return [{"source": data_image(lab, name), "target": DATADIR}, {"source": lab.node_path(name, "logs.img"), "target": LOG_DIR}]


def make_file_system(image):
    """An empty one for the account mysql. No kernel thread goes on writing after the mount, and no room is kept for root."""
    owner = pwd.getpwnam("mysql")
    with open(image, "wb") as file:
        file.truncate(DISK_SIZE)
    run(["mkfs.ext4", "-q", "-F", "-m", "0", "-E",
         f"lazy_itable_init=0,lazy_journal_init=0,root_owner={owner.pw_uid}:{owner.pw_gid}", image])


def create(lab, name):
    """Directories, links and disks of a node that has never run."""
    words = _words(lab, name)
    real = f"{LINKED}/mysql" if "link" in words else DATADIR
    os.makedirs(lab.node_path(name, "own") + real, mode=0o700)
    shutil.chown(lab.node_path(name, "own") + real, "mysql", "mysql")
    if real != DATADIR:
        # Relative: the lab follows it from outside, where a full path would lead to the machine's own files.
        upper = lab.node_path(name, "overlay", "var-lib", "upper")
        os.makedirs(upper)
        os.symlink(os.path.relpath(real, "/var/lib"), os.path.join(upper, "mysql"))
    for word, disk in zip(("mount", "logs"), disks(lab, name)):
        if word in words:
            make_file_system(disk["source"])


def remove_logs(node):
    """Binary and relay logs that lie outside the data directory."""
    for path in glob.glob(node.root(f"{LOG_DIR}/mysql-*bin.*")):
        with contextlib.suppress(FileNotFoundError):
            os.unlink(path)
