# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The kinds of faults in a mix, with how often each is drawn."""
from faults import mix_faults as faults, mix_orders as orders
from faults.lasting_faults import PARTITION_SECONDS
from faults.mix_step import Kind, Reach, Trait

LEASE_SECONDS = 12  # a writer that has lost its Pacemaker serves until its lease of 10 s has run out

CRASH = Trait.DISTURBS | Trait.CRASHES
UNWELL = Trait.DISTURBS | Trait.OCCUPIES
OUT_OF_SERVICE = UNWELL | Trait.SIDELINES
GONE = OUT_OF_SERVICE | Trait.LEAVES
WITHOUT_POWER = GONE | Trait.HALTS | Trait.CRASHES

POWER_CUT = Kind("power cut", 6, faults.power_off, WITHOUT_POWER)
CUT_OFF = Kind("cut off", 5, faults.cut_host, GONE, variants=("from everybody", "from the hosts", "mute", "deaf"),
               effect_seconds=PARTITION_SECONDS)

KINDS = (
    Kind("server killed", 5, faults.kill_server, CRASH, is_held=False),
    Kind("server stopped", 2, faults.stop_server, CRASH | Trait.STRANDS, is_held=False),
    Kind("server frozen", 2, faults.freeze_server, UNWELL | CRASH | Trait.VOLATILE),
    Kind("mmm_mond killed", 2, faults.kill_daemon, Trait.DISTURBS, variants=("mmm_mond",), is_held=False),
    Kind("child of Pacemaker killed", 2, faults.kill_daemon, CRASH, is_held=False, effect_seconds=LEASE_SECONDS,
         variants=("pacemaker-contr", "pacemaker-execd", "pacemaker-attrd", "pacemaker-fence")),
    Kind("Pacemaker killed and restarted", 2, faults.kill_pacemakerd, CRASH, is_held=False,
         variants=("pacemakerd alone", "with its children"), effect_seconds=LEASE_SECONDS),
    Kind("Pacemaker dead", 2, faults.kill_pacemaker, GONE | CRASH | Trait.VOLATILE, effect_seconds=LEASE_SECONDS),
    Kind("Pacemaker stopped", 2, faults.stop_pacemaker, GONE | Trait.VOLATILE),
    Kind("Corosync dead", 2, faults.kill_corosync, GONE | Trait.VOLATILE),
    Kind("processors busy", 1, faults.load_processors, Trait.NONE, is_held=False),

    POWER_CUT,
    Kind("power cut of all", 4, faults.power_off, WITHOUT_POWER, Reach.ALL, remnant=POWER_CUT, is_external=True),
    Kind("paused", 2, faults.pause, GONE | Trait.HALTS | Trait.VOLATILE),

    CUT_OFF,
    Kind("link cut", 5, faults.cut_link, UNWELL | Trait.LEAVES, Reach.PAIR, ("both ways", "one way"),
         effect_seconds=PARTITION_SECONDS),
    Kind("network outage", 4, faults.cut_network, GONE, Reach.ALL, remnant=CUT_OFF, is_external=True, restarts=3),
    Kind("replication cut", 2, faults.cut_replication, UNWELL | Trait.STARVES),
    Kind("some frames lost", 1, faults.lose_frames, UNWELL, variants=("1 %", "5 %")),
    Kind("many frames lost", 1, faults.lose_frames, UNWELL | Trait.LEAVES | Trait.ERRATIC, variants=("20 %", "40 %"),
         can_last=False, restarts=3),
    Kind("frames delayed", 1, faults.delay_frames, UNWELL, variants=("5 ms", "20 ms", "100 ms")),

    Kind("firewall flushed", 2, faults.flush_firewall, Trait.NONE, Reach.ALL, is_held=False),
    Kind("firewall saved and reloaded", 2, faults.save_firewall, Trait.NONE),
    Kind("firewalls saved and reloaded", 3, faults.save_firewall, Trait.NONE, Reach.ALL),

    Kind("standby", 2, orders.standby, OUT_OF_SERVICE, restarts=1),
    Kind("node in maintenance", 4, orders.maintain_node, OUT_OF_SERVICE | Trait.UNMANAGES),
    Kind("cluster in maintenance", 3, orders.maintain_cluster, Trait.UNMANAGES, Reach.ALL),
    Kind("set_offline", 2, orders.set_offline, OUT_OF_SERVICE),
    Kind("SQL thread stopped", 2, orders.stop_applier, Trait.VOLATILE, Reach.REPLICA),

    Kind("move_role", 4, orders.move_writer, UNWELL, Reach.ALL, is_held=False),
    Kind("mmm_control restart", 3, orders.restart, UNWELL, is_held=False, restarts=1),
    Kind("mmm_clone", 2, orders.clone, UNWELL | CRASH, Reach.REPLICA, is_held=False, restarts=2),
    Kind("mmm_backup", 2, orders.back_up, Trait.NONE, is_held=False),
    Kind("mmm_config apply", 3, orders.apply, Trait.NONE, Reach.ALL, tuple(orders.EDITS), is_held=False),
)
