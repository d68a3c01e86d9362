# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What can be seen of the child of mmm_metrics or mmm_agentx that parses the requests."""
import contextlib
import pathlib
import re

PASSWORD = "S3cret-of-the-monitoring-account"
ACCOUNT = f"[mmm_monitor]\npassword={PASSWORD}\n"
LARGEST_MAPPING = 1 << 26  # a sanitizer's shadow memory is larger


def _read(pid, name):
    return pathlib.Path(f"/proc/{pid}/{name}").read_text(encoding="utf-8")


def _filters(pid):
    return int(re.search(r"Seccomp_filters:\s*(\d+)", _read(pid, "status"))[1])


def _has_in_memory(pid, text):
    with open(f"/proc/{pid}/mem", "rb", buffering=0) as memory:
        for limits in re.findall(r"^(\w+)-(\w+) rw", _read(pid, "maps"), re.MULTILINE):
            begin, end = (int(limit, 16) for limit in limits)
            with contextlib.suppress(OSError):
                memory.seek(begin)
                if end - begin <= LARGEST_MAPPING and text.encode() in memory.read(end - begin):
                    return True
    return False


def assert_sealed(test, reader):
    """`reader` is the program's main process, which has read ACCOUNT."""
    children = _read(reader, f"task/{reader}/children").split()
    test.assertEqual([_filters(child) for child in children], [_filters(reader) + 1])
    test.assertTrue(_has_in_memory(children[0], "--max-age"), "the search finds what is there")
    test.assertFalse(_has_in_memory(children[0], PASSWORD[-16:]))  # free() overwrites the beginning
