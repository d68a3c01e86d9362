# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
# docs/ansible.md explains each variable.
mmm_ha_masters: "{{ groups['mmm_masters'] }}"
mmm_ha_slaves: "{{ groups['mmm_slaves'] | default([]) }}"
mmm_ha_packages: [pacemaker, corosync, pcs, fence-agents, mariadb-server, mariadb-backup, mmm-ha]
mmm_ha_writer: ""
mmm_ha_readers: []
# For a third vote, add its machine to the play but to neither group, give it its own mmm_ha_packages, and name it here.
mmm_ha_options: []
mmm_ha_cluster_conf: ""
# Another tool that manages the cluster must leave these alone: mysql-clone, writer, reader-clone and their constraints;
# attributes, properties, resources, constraints and tickets named mmm-* or cli-*; admin_epoch; standby; the alert mmm;
# the server's unit, zz-mmm.cnf, read_only, replication, /etc/mmm-ha and /var/lib/mmm-ha.
mmm_ha_make_cluster: true
# The role never removes a device or a parameter. Give a new slave its device in the same run.
mmm_ha_fencing: {}
mmm_ha_alerts: ""
mmm_ha_timeout: 300
