# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""One machine under QEMU: its power, its management controller, and commands typed on it."""
import contextlib
import os
import signal
import socket
import subprocess
import sys

from mmmlab.base import LabError, run, wait_until, write_file

from booted.network import ADDRESSES, FOLDER, KEY, OWN_ADDRESS, mac_address, number_of

RUN = os.path.join(FOLDER, "run")
# Without these an emulated processor spends much of its time on defences, accounting and reading the clock.
# The chipset's watchdog would come before ours.
KERNEL_OPTIONS = ("root=/dev/vda ro console=ttyS0 quiet mitigations=off nokaslr norandmaps init_on_alloc=0 hardened_usercopy=off "
                  "tsc=reliable nowatchdog cgroup_disable=memory,pressure transparent_hugepage=never modprobe.blacklist=iTCO_wdt")
SSH = ("ssh", "-F", "none", "-i", KEY, "-o", "IdentitiesOnly=yes", "-o", "LogLevel=ERROR", "-o", "ConnectTimeout=30",
       "-o", "ServerAliveInterval=30", "-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null",
       "-o", "KexAlgorithms=curve25519-sha256", "-o", "HostKeyAlgorithms=ssh-ed25519")
CONTROLLER = """name "{name}"
set_working_mc 0x20
startlan 1
  addr {address} {port}
  priv_limit admin
  allowed_auths_admin md5
  guid a123456789abcdefa123456789abcdef
endlan
chassis_control "{power}"
user 2 true "admin" "secret" admin 10 md5
"""
CONTROLLER_START = "mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n"


def has_kvm():
    """Without the processor's help there may be a /dev/kvm all the same (PVM), which only boots kernels that were built for it."""
    with open("/proc/cpuinfo", encoding="utf-8") as file:
        return os.access("/dev/kvm", os.R_OK | os.W_OK) and not {"vmx", "svm"}.isdisjoint(file.read().split())


class Machine:
    """All that is known of it is in files, so that the management controller and a later run find it."""

    def __init__(self, name):
        self.name = name
        self.address = ADDRESSES[name]
        self.disk = self.path("disk")
        self.controller_port = 9000 + number_of(name)

    def path(self, what):
        return os.path.join(RUN, f"{self.name}.{what}")

    def _read(self, what):
        with contextlib.suppress(FileNotFoundError), open(self.path(what), encoding="utf-8") as file:
            return file.read().strip()
        return ""

    def _pid(self):
        with contextlib.suppress(OSError), open(f"/proc/{self._read('pid') or 0}/cmdline", encoding="utf-8") as file:
            if self.disk in file.read():
                return int(self._read("pid"))
        return None

    def is_on(self):
        return self._pid() is not None

    def add_kernel_options(self, options):
        """From the next power_on()."""
        write_file(self.path("options"), options)

    def set_broken(self, is_broken):
        """A broken machine stays off, also when its controller switches it on."""
        write_file(self.path("broken"), "yes" if is_broken else "")

    def power_on(self):
        if self.is_on() or self._read("broken"):
            return
        processor = ["-accel", "kvm", "-cpu", "host"] if has_kvm() else ["-accel", "tcg"]
        # cache=unsafe: a machine that is killed loses its own page cache, and this computer keeps the rest anyway.
        run(["qemu-system-x86_64", "-name", self.name, "-machine", "q35", *processor, "-m", "2048", "-nodefaults", "-display", "none",
             "-smp", "2",  # Corosync has the highest priority, and can take a processor for seconds
             "-kernel", os.path.join(RUN, "kernel"), "-initrd", os.path.join(RUN, "initrd"),
             "-append", f"{KERNEL_OPTIONS} systemd.hostname={self.name} {self._read('options')}",
             "-drive", f"file={self.disk},format=raw,if=virtio,cache=unsafe", "-device", "virtio-rng-pci",
             "-netdev", f"tap,id=net,ifname=tap-{self.name},script=no,downscript=no",
             "-device", f"virtio-net-pci,netdev=net,romfile=,mac={mac_address(self.name)}",
             "-device", "i6300esb", "-action", "watchdog=reset",
             "-chardev", f"file,id=console,path={self.path('console')},append=on", "-serial", "chardev:console",
             "-monitor", f"unix:{self.path('monitor')},server=on,wait=off",
             "-pidfile", self.path("pid"), "-daemonize"])

    def _signal(self, number):
        with contextlib.suppress(ProcessLookupError):
            if pid := self._pid():
                os.kill(pid, number)

    def pull_power(self):
        self._signal(signal.SIGKILL)
        self.wait_until_off()

    def wait_until_off(self, within=30):
        wait_until(lambda: "it runs" if self.is_on() else None, within, f"the end of {self.name}")

    def freeze(self):
        self._signal(signal.SIGSTOP)

    @contextlib.contextmanager
    def paused(self):
        """As for a snapshot. Unlike after freeze(), the machine's clocks and its watchdog do not count that time."""
        with socket.socket(socket.AF_UNIX) as monitor, monitor.makefile("rw") as dialogue:
            def order(command, state):
                print(command, "info status", sep="\n", file=dialogue, flush=True)
                if state not in next(line for line in dialogue if "VM status" in line):
                    raise LabError(f"{self.name} is not {state}")
            monitor.connect(self.path("monitor"))
            order("stop", "paused")
            try:
                yield
            finally:
                order("cont", "running")

    def start_controller(self):
        """OpenIPMI's simulator, which runs this file for the power."""
        folder = self.path("controller")
        power = os.path.join(folder, "power")
        write_file(power, f"#!/bin/sh\nPYTHONPATH='{':'.join(sys.path)}' exec {sys.executable} -B -m booted.machine {self.name} \"$@\"\n", 0o755)
        write_file(f"{folder}/lan.conf", CONTROLLER.format(name=self.name, address=OWN_ADDRESS, port=self.controller_port, power=power))
        write_file(f"{folder}/commands", CONTROLLER_START)
        subprocess.Popen(["ipmi_sim", "-n", "-c", f"{folder}/lan.conf", "-f", f"{folder}/commands", "-s", folder],
                         stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)

    def attempt(self, command, within=300, answer=None):
        """Types a line into root's shell, and gives the ended process. With an answer the command has a terminal."""
        argv = [*SSH, *(["-tt"] if answer else []), f"root@{self.address}", f"exec 2>&1; {command}"]
        return run(argv, timeout=within, check=False, shown=[f"{self.name}#", command], input=answer or "")

    def type(self, command, within=300, answer=None):
        """What the command prints. It has to succeed."""
        done = self.attempt(command, within, answer)
        if done.returncode != 0:
            raise LabError(f"{self.name}# {command}: exit {done.returncode}: {(done.stdout + done.stderr).strip()[-1500:]}")
        return done.stdout

    def put(self, folder, there):
        run(["sh", "-c", 'folder=$1; shift; tar -C "$folder" -cf - . | "$@"', "sh", folder, *SSH, f"root@{self.address}",
             f"rm -rf {there}; mkdir -p {there}; tar -C {there} -xf -"], timeout=300, shown=["copying to", self.name])

    def wait_until_booted(self):
        def probe():
            said = self.attempt("systemctl is-system-running --wait", 600).stdout.strip()
            return None if said in ("running", "degraded") else said or "ssh does not answer"
        wait_until(probe, 600, f"the boot of {self.name}", 3)

    def boot_id(self):
        return self.type("cat /proc/sys/kernel/random/boot_id").strip()


def obey_controller(name, *words):
    machine = Machine(name)
    actions = {("get", "power"): lambda: print(f"power:{int(machine.is_on())}"),
               ("set", "power", "0"): machine.pull_power, ("set", "power", "1"): machine.power_on}
    if words not in actions:
        sys.exit(1)
    actions[words]()


if __name__ == "__main__":
    obey_controller(*sys.argv[1:])
