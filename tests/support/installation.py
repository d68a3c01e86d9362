# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What docs/manual-setup.md tells to do, for tests that do it, and what a configuration means."""
import os
import re

from mmmlab import configure
from support.cluster import NODES, REPOSITORY

# Fencing belongs to a site: the document's devices are not here, the lab's stands in for them.
DEVICE = ("power", "stonith", "fence_lab", f"socket={configure.POWER_SOCKET}", f"pcmk_host_list={' '.join(NODES)}",
          "meta", "failure-timeout=60s", "resource-stickiness=1")


def document(page="manual-setup.md"):
    with open(os.path.join(REPOSITORY, "docs", page), encoding="utf-8") as file:
        return file.read()


def block(start):
    """The text of the code block that begins with this."""
    return re.search(rf"^{re.escape(start)}\n(.*?)^```", document(), re.MULTILINE | re.DOTALL)[1]


def blocks(kind):
    """The texts of all code blocks of a kind."""
    return re.findall(rf"^```{kind}\n(.*?)^```", document(), re.MULTILINE | re.DOTALL)


def option_file(number, node):
    """The settings as the document has them for a host."""
    text = block("```ini")
    for name in ("server_id", "auto_increment_offset"):
        text = re.sub(rf"(?m)^{name} = 1\b", f"{name} = {number}", text)
    lines = text.splitlines(keepends=True)
    return "".join(line for line in lines if node != "slave1" or not line.startswith("auto_increment"))


def pcs_lines():
    return block("<!-- tested: pcs -->\n```sh").splitlines()


def pairs(element, path):
    return {pair.get("name"): pair.get("value") for pair in element.findall(path)}


def meaning(cib):
    """What a configuration says, without what tools are free to choose: ids, order, defaults. crmsh 5 gives each clone
    interleave=true, which counts only between two clones that a constraint joins."""
    said = {}
    for resource in cib.iter("primitive"):
        operations = sorted([op.get(name) or "" for name in ("name", "interval", "timeout", "role")]
                            for op in resource.findall("operations/op"))
        said[resource.get("id")] = (resource.get("class"), resource.get("provider"), resource.get("type"), operations,
                                    pairs(resource, "instance_attributes/nvpair"),
                                    pairs(resource, "meta_attributes/nvpair"))
    for clone in cib.iter("clone"):
        meta = pairs(clone, "meta_attributes/nvpair")
        meta.pop("interleave", None)
        said[clone.get("id")] = (clone.find("primitive").get("id"), meta)
    said["fencing"] = pairs(cib, ".//cluster_property_set/nvpair").get("stonith-enabled")
    said["constraints"] = sorted(
        sorted(({"kind": "Mandatory", "rsc-role": "Started"} if c.tag != "rsc_location" else {} | c.attrib).items())
        + [sorted(part.attrib.items()) for part in c.iter()] for c in without_ids(cib.find(".//constraints")))
    return said


def without_ids(constraints):
    for element in constraints.iter():
        element.attrib.pop("id", None)
        for name, default in (("kind", "Mandatory"), ("rsc-role", "Started"), ("boolean-op", "and")):
            if element.get(name) == default:
                del element.attrib[name]
    return constraints
