# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Counts the processes that end within a span of time.

The kernel writes a record of each one (acct(5)), on the whole machine.
"""
import ctypes
import os
import struct
import tempfile

# acct_v3 of <linux/acct.h>
RECORD = struct.Struct("<2BH6If8H16s")
NAME = -1
_libc = ctypes.CDLL(None, use_errno=True)


class Accounting:
    """`processes` has the count after the span. `without` names the programs that only the measurement starts."""

    def __init__(self, without=()):
        self._without = without
        self.processes = 0

    def __enter__(self):
        descriptor, self._path = tempfile.mkstemp(prefix="accounting-")
        os.close(descriptor)
        if _libc.acct(self._path.encode()) != 0:
            raise OSError(ctypes.get_errno(), "acct")
        return self

    def __exit__(self, *_):
        _libc.acct(None)
        with open(self._path, "rb") as file:
            records = file.read()
        os.unlink(self._path)
        for record in RECORD.iter_unpack(records):
            if record[NAME].split(b"\0")[0].decode(errors="replace") not in self._without:
                self.processes += 1
