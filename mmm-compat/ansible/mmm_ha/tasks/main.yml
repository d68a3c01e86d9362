# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Set up mmm-ha
  any_errors_fatal: true
  block:
    - name: Check that all hosts take part
      ansible.builtin.assert:
        that: mmm_ha_hosts is subset(ansible_play_batch)
        fail_msg: All hosts need the same cluster.conf. Run this role on all of them, without --limit or serial.
        quiet: true

    - name: Install the packages
      ansible.builtin.package:
        name: "{{ mmm_ha_packages }}"
      register: mmm_ha_installed

    # In check mode, a step that was not taken hides the steps that build on it.
    - name: Configure the hosts and the cluster
      ansible.builtin.import_tasks: configure.yml
      when: not (ansible_check_mode and ansible_play_batch | map('extract', hostvars, 'mmm_ha_installed') | select('changed') | list)
