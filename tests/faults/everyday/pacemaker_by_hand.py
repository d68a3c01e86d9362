# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What administrators type who know Pacemaker, and not mmm_control."""
import pathlib

from faults.everyday.backups import held, hold
from faults.scenario import BOTH, scenario


def pcs(scene, *words):
    told = scene.run_on(scene.member(), "sh", "-c", f"pcs {' '.join(words)} 2>&1; true").strip()
    scene.run_on(scene.member(), "crm_resource", "--wait", "--timeout", "90")
    return told


@scenario(longest=2, servers=BOTH)
def cleanup_and_refresh(scene):
    """pcs resource cleanup and refresh, of one resource and of all: each host is asked anew, and nothing else happens."""
    for words in (("cleanup",), ("refresh",), ("refresh", "mysql-clone")):
        with scene.work(f"pcs resource {' '.join(words)}"):
            pcs(scene, "resource", *words)


@scenario(moves=3, longest=5, servers=BOTH)
def roles_moved_by_pcs(scene):
    """pcs resource move and ban of the promoted role and of the writer's address, in place of mmm_control move_role."""
    for words, then in (("move mysql-clone {other} --promoted", "clear mysql-clone"), ("ban mysql-clone {writer} --promoted", "clear mysql-clone"),
                        ("move writer {other}", "clear writer"), ("ban writer {writer}", "clear writer")):
        writer, other = scene.masters()
        with scene.work(f"pcs resource {words.format(writer='WRITER', other='OTHER')}"):
            told = pcs(scene, "resource", words.format(writer=writer, other=other))
            scene.writes_go_on()
            scene.note(f"{told.splitlines()[-1] if told else ''}; why: {scene.control('why').strip().splitlines()[0]}")
            pcs(scene, "resource", then)


@scenario(longest=27, restarts=1)
def resources_restarted_and_switched_off(scene):
    """The addresses restarted, switched off and on, and unmanaged, by pcs."""
    for words in ("restart reader-clone", "restart writer"):
        with scene.work(f"pcs resource {words}"):
            pcs(scene, "resource", words)
    with scene.work("pcs resource disable and enable writer"):
        pcs(scene, "resource", "disable", "writer")
        scene.note(scene.control("why").strip().splitlines()[0])
        pcs(scene, "resource", "enable", "writer")
    with scene.work("pcs resource unmanage, the slave's server restarted by hand, manage"):
        pcs(scene, "resource", "unmanage", "mysql-clone")
        scene.shell("slave1", "mysqladmin shutdown")
        scene.writes_for(5)
        pcs(scene, "resource", "manage", "mysql-clone")


def in_background(scene, node, command):
    scene.run_on(node, "sh", "-c", 'setsid --fork sh -c "$0" </dev/null >/dev/null 2>&1', command)


def stop_pacemaker_at(scene, node, sign):
    """As soon as that file is there, which all nodes see: on a busy machine commands to one node after the other are seconds apart."""
    in_background(scene, node, f"until [ -e {sign} ] || [ ! -d {scene.folder} ]; do sleep 0.02; done; exec pacemakerd --shutdown")


def start_when_stopped(scene):
    for node in scene.nodes:
        scene.wait(f"mysqld={node}:down")
        scene.wait_for(f"the end of Pacemaker on {node}", lambda node=node: not scene.shell(node, "pgrep -x pacemakerd || true").strip())
    for node in scene.nodes:
        in_background(scene, node, "PCMK_logfacility=none exec pacemakerd -f")


@scenario(longest=60)
def the_cluster_is_switched_off_for_the_night(scene):
    """pcs cluster stop --all, and start --all: a writer again, with everything."""
    sign = pathlib.Path(scene.folder, "stop")
    with scene.work("all of the cluster stopped and started"):
        for node in scene.nodes:
            stop_pacemaker_at(scene, node, sign)
        sign.touch()
        start_when_stopped(scene)


@scenario(longest=60)
def the_cluster_is_switched_off_during_a_demotion(scene):
    """pcs cluster stop --all reaches the writer's host first, and the others while a lock holds up its demotion: the writer's
    address is stopped although nobody is promoted any more, and Pacemaker ends everywhere."""
    sign = pathlib.Path(scene.folder, "stop")
    scene.sql(scene.writer_, "CREATE TABLE app.in_the_way (id INT PRIMARY KEY)")
    with scene.work("all of the cluster stopped during a demotion, and started"), \
            hold(scene, scene.writer_, "LOCK TABLES app.in_the_way WRITE"):
        held(scene, scene.writer_)
        for node in (scene.other, "slave1"):
            stop_pacemaker_at(scene, node, sign)
        scene.shell(scene.writer_, "setsid --fork pacemakerd --shutdown </dev/null >/dev/null 2>&1; "
                                   f"until mysql -e 'SHOW PROCESSLIST' | grep -q 'read_only=ON'; do sleep 0.02; done; touch {sign}")
        start_when_stopped(scene)
    scene.sql(scene.writer(), "DROP TABLE app.in_the_way")
