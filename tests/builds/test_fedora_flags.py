# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""All programs, compiled with Fedora's hardening flags, against Oracle's libmysqlclient."""
import os
import pathlib
import shutil

import pytest

from mmmlab import fetch
from mmmlab.dialect import servers_directory
from mmmlab.fetch_conda import CondaServer
from other_build import fail_over, run
from support.stage import REPOSITORY

CLIENT = "8.0.33"
# Those of redhat-rpm-config, with what its spec files for GCC stand for. Without link-time optimisation and -g.
FEDORA_CXXFLAGS = ("-O2 -fexceptions -pipe -Wall -Werror=format-security -Wp,-U_FORTIFY_SOURCE,-D_FORTIFY_SOURCE=3 "
                   "-Wp,-D_GLIBCXX_ASSERTIONS -fPIE -fstack-protector-strong -fasynchronous-unwind-tables "
                   "-fstack-clash-protection -fcf-protection -fno-omit-frame-pointer")
FEDORA_LDFLAGS = "-pie -Wl,-z,relro -Wl,--as-needed -Wl,-z,now"
BUILD = pathlib.Path(REPOSITORY, "build", "fedora-flags")
STAGE = pathlib.Path(REPOSITORY, "build", "stage-fedora-flags")

pytestmark = pytest.mark.skipif(not shutil.which("micromamba"),
                                reason="libmysqlclient comes from conda-forge, and micromamba is not installed")


def from_conda_forge(package, version):
    name, origin = f"{package}-{version}", CondaServer(version, (f"{package}={version}",))
    prefix = os.path.join(servers_directory(), name)
    return pathlib.Path(fetch.obtain(name, origin.needed, lambda work: origin.build(work, prefix)), "usr")


def client_library():
    """Returns a folder with the library, and a file for pkg-config that does not bring in conda-forge's OpenSSL."""
    client, folder = from_conda_forge("mysql-devel", CLIENT), BUILD / "client"
    folder.mkdir(parents=True, exist_ok=True)
    shutil.copy(client / "lib/libmysqlclient.so.21", folder)
    run("patchelf", "--set-rpath", client / "lib", folder / "libmysqlclient.so.21")
    (folder / "mysqlclient.pc").write_text(f"Name: mysqlclient\nDescription: client\nVersion: {CLIENT}\n"
                                           f"Cflags: -I{client}/include/mysql\nLibs: -L{client}/lib -lmysqlclient\n")
    return folder


def test_compiles_the_programs_and_they_fail_over(monkeypatch):
    client = client_library()
    run("cmake", "-S", REPOSITORY, "-B", BUILD, "-G", "Ninja", "-DBUILD_TESTING=OFF", "-DMMM_MYSQL_CLIENT=mysqlclient",
        f"-DCMAKE_CXX_FLAGS={FEDORA_CXXFLAGS}", f"-DCMAKE_EXE_LINKER_FLAGS={FEDORA_LDFLAGS}", PKG_CONFIG_PATH=client)
    run("cmake", "--build", BUILD, "--parallel", str(os.cpu_count()), "--", "-k0")
    shutil.rmtree(STAGE, ignore_errors=True)
    run("cmake", "--install", BUILD, DESTDIR=STAGE)
    shutil.copy(client / "libmysqlclient.so.21", STAGE / "usr/lib")
    hidden = STAGE / "usr/lib/x86_64-linux-gnu/libmariadb.so.3"  # the programs would prefer the machine's
    hidden.parent.mkdir(exist_ok=True)
    hidden.write_bytes(b"")
    monkeypatch.setenv("MMM_STAGE", str(STAGE))
    fail_over("mysql-8.0")
