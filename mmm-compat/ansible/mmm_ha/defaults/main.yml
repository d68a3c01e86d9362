# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
# docs/ansible.md explains each variable.
mmm_ha_masters: "{{ groups['mmm_masters'] }}"
mmm_ha_slaves: "{{ groups['mmm_slaves'] | default([]) }}"
mmm_ha_packages: [pacemaker, corosync, pcs, fence-agents, mariadb-server, mariadb-backup, mmm-ha]
mmm_ha_writer: ""
mmm_ha_readers: []
mmm_ha_options: []
mmm_ha_cluster_conf: ""
mmm_ha_make_cluster: true
mmm_ha_fencing: {}
mmm_ha_alerts: ""
mmm_ha_timeout: 300
