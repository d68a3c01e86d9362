# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The sources that use OpenSSL compile with the headers of version 4, which Fedora has."""
import pathlib
import shutil
import subprocess

import pytest

from support.stage import REPOSITORY


@pytest.mark.skipif(not shutil.which("micromamba"), reason="the headers come from conda-forge, and need micromamba")
def test_the_sources_compile(tmp_path):
    subprocess.run(["micromamba", "create", "--yes", "--quiet", "--prefix", tmp_path / "4", "--override-channels",
                    "--channel", "conda-forge", "openssl=4"], check=True)
    (tmp_path / "include").mkdir()
    (tmp_path / "include/openssl").symlink_to(tmp_path / "4/include/openssl")
    sources = [path for path in pathlib.Path(REPOSITORY, "lib").rglob("*.cpp") if "<openssl/" in path.read_text()]
    assert sources
    done = subprocess.run(["g++", "-std=c++23", "-fsyntax-only", f"-I{REPOSITORY}", f"-I{tmp_path}/include", *sources],
                          capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
