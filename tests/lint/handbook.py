# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/troubleshooting.md quotes only lines that the programs print, as they print them."""
import re

HANDBOOK = "docs/troubleshooting.md"
HEAD = "line"
LITERAL = r'"((?:[^"\\\n]|\\.)*)"'


def check(tree):
    if HANDBOOK not in tree.paths:
        return []
    sources = {path: tree.text(path) for path in tree.cpp() if not path.startswith("tests/")}
    return unknown_lines(tree.text(HANDBOOK), sources)


def explained(handbook):
    """(line number, text) of each line that a table of the handbook explains."""
    told, in_table = [], False
    for number, line in enumerate(handbook.split("\n"), 1):
        cells = [cell.strip() for cell in line.strip().split("|")]
        if len(cells) < 3:
            in_table = False
        elif cells[1] == HEAD:
            in_table = True
        elif in_table:
            told += [(number, text) for text in re.findall(r"`([^`]+)`", cells[1])]
    return told


def literals(text):
    """String literals, those that stand behind each other joined, as the compiler does."""
    joined = re.sub(rf'(?<=[^\\])"\s*\n\s*"', "", text)
    return [re.sub(r"\\(.)", r"\1", literal) for literal in re.findall(LITERAL, joined)]


def unknown_lines(handbook, sources):
    all_text = "\n".join("\n".join(literals(text)) for text in sources.values())
    return [f"{HANDBOOK}:{number}: no program says \"{piece.strip()}\""
            for number, line in explained(handbook) for piece in line.split("…")
            if piece.strip() and piece.strip() not in all_text]
