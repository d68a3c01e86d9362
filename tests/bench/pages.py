# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The figures between the markers of docs/performance.md and README.md, which repeats the main ones."""
import pathlib

from faults import server_table
from support.lab_cluster import REPOSITORY

PERFORMANCE = pathlib.Path(REPOSITORY, "docs", "performance.md")
README = pathlib.Path(REPOSITORY, "README.md")
SYSTEMS = ("mmm-ha", "Galera, tuned", "Group Replication, tuned")
COLUMNS = ("switchover", "server killed", "server frozen", "host lost", "replica lost",
           "failed requests in a switchover")


def table(head, rows):
    return "\n".join(["| " + " | ".join(head) + " |", "|" + "---|" * len(head),
                      *("| " + " | ".join(row) + " |" for row in rows)]) + "\n"


def cut(path, part):
    """The page up to the part's figures, the figures, and the rest of the page."""
    before, begin, rest = path.read_text(encoding="utf-8").partition(f"<!-- {part}: begin -->\n")
    figures, end, after = rest.partition(f"<!-- {part}: end -->")
    if not end:
        raise SystemExit(f"{path} has no place for the figures of {part}")
    return before + begin, figures, end + after


def put(path, part, text):
    before, _, after = cut(path, part)
    path.write_text(before + text + after, encoding="utf-8")


def measured(part):
    """The part's tables in performance.md, as {first heading: {row: {column: figure without its range}}}."""
    tables = {}
    for paragraph in cut(PERFORMANCE, part)[1].split("\n\n"):
        if paragraph.startswith("|"):
            head, _, *rows = ([cell.split(" (")[0].strip() for cell in line.split("|")[1:-1]]
                              for line in paragraph.splitlines())
            tables[head[0]] = {row[0]: dict(zip(head, row)) for row in rows}
    return tables


def rounded(figure):
    return f"{float(figure):.1f}" if "." in figure and float(figure) >= 0.1 else figure


def rivals_in_short():
    """The medians of mmm-ha and of its quickest rivals."""
    (title, rivals), = measured("rivals").items()
    return table([title, *COLUMNS],
                 [[name, *(rounded(rivals[name][column]) for column in COLUMNS)] for name in SYSTEMS])


def cost_in_short():
    """A server has two tables: the first is without network delay."""
    shares = {title: rows["lossless"]["ratio"] for title, rows in measured("cost").items()}
    if not all(share.endswith("%") for share in shares.values()):
        raise SystemExit("the cost of lossless is too uncertain for README: measure it with more --turns")
    near = " and ".join(f"{share} on {server_table.title(server)}" for server, share in list(shares.items())[::2])
    far = " and ".join(list(shares.values())[1::2])
    return (f"Of plain replication's throughput, `lossless` keeps about {near}, or {far} with a round trip of 1 ms "
            "to each replica ([method and confidence intervals](docs/performance.md#the-cost-of-a-commit)).\n")


def write_readme():
    put(README, "rivals", rivals_in_short())
    put(README, "cost", cost_in_short())
