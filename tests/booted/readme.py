# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands of README and of the manual, as a reader types them."""
import os
import re
import typing

from support.stage import REPOSITORY


class Step(typing.NamedTuple):
    host: str  # empty: the reader's own machine
    command: str
    comment: str


def block_behind(words, page="README.md"):
    """The steps of the first block behind these words."""
    with open(os.path.join(REPOSITORY, page), encoding="utf-8") as file:
        block = re.search(rf"{re.escape(words)}.*?```console\n(.*?)```", file.read(), re.DOTALL)[1]
    lines = (re.fullmatch(r"(\w*)# (.*?)(?:\s+# (.*))?", line) for line in re.sub(r"\\\n\s*", "", block).splitlines())
    return [Step(line[1], line[2], line[3] or "") for line in lines if line]
