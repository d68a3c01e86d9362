# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Look at each host
  ansible.builtin.command: mmm_config plan --this-host {{ mmm_ha_files }}
  check_mode: false
  changed_when: false
  register: mmm_ha_report
  when: inventory_hostname in mmm_ha_hosts

- name: Plan for all hosts together
  when: inventory_hostname == mmm_ha_first
  block:
    - name: Judge the hosts' reports
      ansible.builtin.command:
        cmd: mmm_config plan --json {{ mmm_ha_files }} /dev/stdin
        stdin: "{{ mmm_ha_hosts | map('extract', hostvars, ['mmm_ha_report', 'stdout']) | join(mmm_ha_line_break) }}"
      check_mode: false
      changed_when: false
      register: mmm_ha_planned
      failed_when: "'obstacles' not in mmm_ha_planned.stdout | default('{}', true) | from_json"

    - name: Show how the running database is taken over
      ansible.builtin.debug:
        msg: "{{ mmm_ha_plan.text.splitlines() + mmm_ha_plan.warnings }}"
      when: mmm_ha_plan.take_over

    - name: Check that nothing is in the way
      vars:
        mmm_ha_obstacles: "{{ mmm_ha_plan.obstacles + (mmm_ha_plan.before_apply if mmm_ha_plan.take_over else []) }}"
      ansible.builtin.assert:
        that: mmm_ha_obstacles | length == 0
        fail_msg: "No server was changed. {{ mmm_ha_obstacles | join('. ') }}"
        quiet: true
