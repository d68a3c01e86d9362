# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A server that conda-forge has built, with the libraries it needs, unpacked by micromamba."""
import dataclasses
import os

from .base import run
from .dialect import servers_directory

DOWNLOAD_SECONDS = 600


@dataclasses.dataclass(frozen=True)
class CondaServer:
    """Packages as micromamba names them. Their tree becomes the `usr` of the prefix."""
    series: str
    packages: tuple
    needed = ("micromamba",)

    def build(self, work, prefix):
        """Make in work/prefix what will be renamed to `prefix`."""
        shared = os.path.join(servers_directory(), ".micromamba")  # the channel's index, and libraries
        run(["micromamba", "create", "--yes", "--quiet", "--root-prefix", shared,
             "--prefix", os.path.join(work, "prefix", "usr"), "--relocate-prefix", f"{prefix}/usr",
             "--override-channels", "--channel", "conda-forge", *self.packages],
            timeout=DOWNLOAD_SECONDS, env=dict(os.environ), shown=["micromamba", "create", *self.packages])
