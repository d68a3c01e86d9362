# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The nodes' copies of the cluster's configuration (CIB) differ."""
import os
import re

from faults.host import switch_on
from faults.scenario import BOTH, BY_SWITCH, FIRST_READY, ONLY_COPY, Either, scenario


def version(scene, node, name):
    return int(re.search(rf' {name}="(\d+)"', scene.run_on(node, "cibadmin", "--query", "--no-children"))[1])


def set_epoch_on_disk(scene, node, epoch):
    path = scene.lab_path("nodes", node, "own/var/lib/pacemaker/cib/cib.xml")
    with open(path, "r+", encoding="utf-8") as file:
        text = re.sub(r' epoch="\d+"', f' epoch="{epoch}"', file.read(), count=1)
        file.seek(0)
        file.write(text)
        file.truncate()
    os.unlink(f"{path}.sig")


def record_of(scene, node):
    return scene.run_on("slave1", "crm_attribute", "--node", node, "--name", "mmm-writer-mysql", "--query", "--quiet", "--default", "")


@scenario(moves=1, servers=BOTH, longest=13)
def a_former_writer_brings_an_old_configuration(scene):
    """The former writer boots with its own configuration under a higher epoch, as after changes in a partition. The cluster's copy wins."""
    former = scene.writer_
    scene.power(former, "off")
    scene.wait(f"writer={scene.other}")
    scene.wait("settled")
    higher = version(scene, "slave1", "epoch") + 500
    set_epoch_on_disk(scene, former, higher)
    scene.power(former, "on")
    scene.wait(f"replicates={former}:{scene.other}")
    scene.wait_back(former)
    assert all(version(scene, node, "epoch") < higher for node in scene.nodes)


@scenario(moves=Either(1, 2, FIRST_READY), servers=BOTH, longest=48, lab=BY_SWITCH, stops_writes=ONLY_COPY)
def an_old_configuration_is_pushed_as_the_writer_is_lost(scene):
    """A whole saved CIB is refused. Its section "configuration" is taken, when the writer can no longer correct it: nobody is promoted
    on the old records."""
    scene.shell("slave1", "pcs cluster cib /run/old.xml && sed -i 's/ epoch=\"/ epoch=\"99/' /run/old.xml")
    scene.move_to(scene.other)
    assert "older than existing" in scene.shell("slave1", "pcs cluster cib-push /run/old.xml 2>&1 || true")
    scene.lab("fencing", "8")
    with scene.around_fault("slave1", "push"):  # a double fault, for which status has promised nothing
        scene.power(scene.other, "off")
        scene.run_on("slave1", "pcs", "cluster", "cib-push", "/run/old.xml", "--config")
    scene.why_says("its promotion is refused", "pushed a saved configuration")
    scene.lab("fencing", "0")
    switch_on(scene, scene.other)
    scene.writes_go_on(120)


@scenario(moves=2, longest=13)
def administrators_edit_the_configuration_across_a_move(scene):
    """pcs and crmsh push their changes of a copy from before a move, and somebody raises admin_epoch: a failover works afterwards."""
    scene.shell("slave1", "pcs cluster cib /run/old.xml && cp /run/old.xml /run/new.xml && pcs -f /run/new.xml property set batch-limit=30")
    scene.move_to(scene.other)
    scene.run_on("slave1", "pcs", "cluster", "cib-push", "/run/new.xml", "diff-against=/run/old.xml")
    scene.run_on("slave1", "crm", "configure", "property", "batch-limit=31")
    scene.run_on("slave1", "crm", "configure", "filter", "sed s/batch-limit=31/batch-limit=32/")
    assert "batch-limit: 32" in scene.run_on("slave1", "pcs", "property", "config").replace("=", ": ")
    assert "mmm-epoch" not in scene.shell("slave1", "crm configure verify 2>&1 || true")
    scene.shell("slave1", "pcs cluster cib /run/new.xml && pcs -f /run/new.xml property unset batch-limit && pcs cluster cib-push /run/new.xml")
    renewals = scene.lab("logs", scene.other).count("renewing the cluster's records")
    scene.run_on("slave1", "cibadmin", "--modify", "--xml-text", f'<cib admin_epoch="{version(scene, "slave1", "admin_epoch") + 1}"/>')
    scene.logs(scene.other, "renewing the cluster's records", before=renewals)
    scene.writes_for(3)
    scene.wait_for("the term, with its promise", lambda: "durability=lossless" in record_of(scene, scene.other))
    scene.power(scene.other, "off")
    scene.wait(f"writer={scene.writer_}")
    switch_on(scene, scene.other)
