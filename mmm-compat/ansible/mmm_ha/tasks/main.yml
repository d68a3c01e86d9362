# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
# On hosts without the packages, --check reports only the packages.
# New server settings take effect after `mmm_control restart --all`.
- name: Set up mmm-ha
  any_errors_fatal: true
  block:
    - name: Check that all hosts take part
      ansible.builtin.assert:
        that: mmm_ha_hosts is subset(ansible_play_batch)
        fail_msg: All hosts need the same cluster.conf. Run this role on all of them, without --limit or serial.
        quiet: true

    - name: Look for an installed database server
      ansible.builtin.find:
        paths: [/usr/sbin, /usr/libexec]
        patterns: [mysqld, mariadbd]
        file_type: any
      register: mmm_ha_programs

    # Another server would replace it, and any package of MariaDB can switch MySQL's option file.
    - name: Install the packages
      vars:
        mmm_ha_server: "{{ mmm_ha_programs.files | map(attribute='path') | map('basename') | list }}"
        mmm_ha_unwanted: "(?i)(default-mysql|mariadb|mysql|percona).*server{{ '' if 'mariadbd' in mmm_ha_server else '|mariadb' }}"
      ansible.builtin.package:
        name: "{{ [mmm_ha_packages] | flatten | reject('match', mmm_ha_unwanted) | list if mmm_ha_server else mmm_ha_packages }}"
      register: mmm_ha_installed

    # In check mode, a step that was not taken hides the steps that build on it.
    - name: Configure the hosts and the cluster
      ansible.builtin.import_tasks: configure.yml
      when: not (ansible_check_mode and ansible_play_batch | map('extract', hostvars, 'mmm_ha_installed') | select('changed') | list)
