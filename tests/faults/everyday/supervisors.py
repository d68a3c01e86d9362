# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Programs outside the cluster that start the server again when it ends."""
from support.lab_cluster import PROGRAM

from faults.scenario import BOTH, scenario

# As systemd does with Restart=: at once, and each time.
AGAIN = """
program=$(readlink /proc/$(pgrep -x 'mariadbd|mysqld')/exe)
echo watching >/run/supervisor
while :; do
    pgrep -x 'mariadbd|mysqld' >/dev/null || "$program" --defaults-file=/etc/mysql/my.cnf --user=mysql &
    sleep 0.05
done
"""


def supervised(scene, node):
    return scene.beside(PROGRAM, "exec", node, "--", "bash", "-c", AGAIN)


@scenario(moves=1, servers=BOTH, longest=5, restarts=2)
def a_supervisor_starts_the_killed_server_again(scene):
    """The writer's server is killed, and somebody outside the cluster starts it again at once, before the cluster has
    stopped it: the other master takes over as ever, and the cluster gets its server back."""
    with supervised(scene, scene.writer_):
        scene.wait_for("the supervisor", lambda: scene.shell(scene.writer_, "cat /run/supervisor 2>/dev/null || true"))
        scene.kill(scene.writer_)
        scene.writes_go_on()
    scene.shell(scene.writer_, "rm /run/supervisor")
    scene.wait_back(scene.writer_)
