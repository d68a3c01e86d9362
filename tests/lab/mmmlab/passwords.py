# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The passwords of a lab's accounts, in passwords.json of its directory: root, app, mmm_agent and mmm_replication. The
last two keys are the same whatever MMM's files call those accounts."""
import json
import re
import secrets

from .base import write_file
from .lab import Lab

FILE = "passwords.json"


def _keep(lab, known):
    write_file(lab.path(FILE), json.dumps(known) + "\n", 0o600)


def create(lab):
    """Those that the lab chooses; the product chooses the others. An application has one password for both sites."""
    beside = of(Lab(lab.topology.beside, lab.base)) if lab.topology.beside else {}
    _keep(lab, {name: beside.get(name) or secrets.token_hex(8) for name in ("root", "app")})


def of(lab):
    with open(lab.path(FILE), encoding="utf-8") as file:
        return json.load(file)


def accounts_in(credentials):
    """[(account, password)] in a file that mmm_config has written, the agent's first."""
    return re.findall(r'\[(.*)\]\npassword = "(.*)"', credentials)


def learn(lab, credentials):
    (_, agent), (_, replication) = accounts_in(credentials)
    _keep(lab, {**of(lab), "mmm_agent": agent, "mmm_replication": replication})
