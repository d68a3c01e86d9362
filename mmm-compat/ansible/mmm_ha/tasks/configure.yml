# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Describe the cluster
  ansible.builtin.import_tasks: describe.yml

- name: Look at all hosts before any is changed
  ansible.builtin.import_tasks: plan.yml

# A new host can ask the others only when they have accounts for its address.
- name: Prepare the hosts that have been prepared before, if others are new
  ansible.builtin.command: mmm_config host {{ mmm_ha_mode }} {{ mmm_ha_files }}
  check_mode: false
  register: mmm_ha_member
  changed_when: (mmm_ha_member.stdout | default('{}', true) | from_json).changed | default(false)
  when:
    - inventory_hostname in mmm_ha_hosts and mmm_ha_present.stat.exists and not mmm_ha_plan.take_over
    - mmm_ha_hosts | map('extract', hostvars) | rejectattr('mmm_ha_present.stat.exists') | list | length > 0

- name: Prepare each host
  ansible.builtin.command: mmm_config host {{ mmm_ha_mode }} {{ mmm_ha_files }}
  check_mode: false
  register: mmm_ha_host
  # A server in use may need a restart, and the others serve meanwhile.
  throttle: "{{ 1 if mmm_ha_plan.take_over else 0 }}"
  changed_when: (mmm_ha_host.stdout | default('{}', true) | from_json).changed | default(false)

- name: Make the Pacemaker cluster
  ansible.builtin.command: mmm_config cluster --keep-nodes {{ mmm_ha_mode }} {{ mmm_ha_files }}
  check_mode: false
  register: mmm_ha_cluster
  changed_when: (mmm_ha_cluster.stdout | default('{}', true) | from_json).changed | default(false)
  when: inventory_hostname == mmm_ha_first and mmm_ha_make_cluster | bool

- name: Configure the running cluster
  when: inventory_hostname == mmm_ha_first and not (ansible_check_mode and mmm_ha_cluster is changed)
  block:
    - name: Configure the fencing devices
      ansible.builtin.import_tasks: fencing.yml
      when: mmm_ha_fencing | length > 0

    - name: Apply cluster.conf, and wait until clients can write
      ansible.builtin.command: >-
        mmm_config apply --this-host --wait --timeout {{ mmm_ha_timeout }} {{ mmm_ha_mode }} {{ mmm_ha_files }}
        {{ '--fencing-later' if ansible_check_mode and mmm_ha_devices is changed else '' }}
      check_mode: false
      register: mmm_ha_apply
      changed_when: (mmm_ha_apply.stdout | default('{}', true) | from_json).changed | default(false)
      when: not (ansible_check_mode and mmm_ha_host is changed)

- name: Drop the accounts of a host that has left
  ansible.builtin.command: mmm_config host {{ mmm_ha_mode }} {{ mmm_ha_files }}
  register: mmm_ha_remaining
  changed_when: (mmm_ha_remaining.stdout | default('{}', true) | from_json).changed | default(false)
  when: inventory_hostname in mmm_ha_hosts and '- host ' in (hostvars[mmm_ha_first].mmm_ha_apply.stdout | default(''))

- name: Set up the alerts
  ansible.builtin.import_tasks: alerts.yml
  when: mmm_ha_alerts | length > 0 and mmm_ha_is_node | bool

# Not in an "always" section, with which the other hosts would go on after a failure.
- name: Remove the draft
  ansible.builtin.file:
    path: "{{ mmm_ha_draft }}"
    state: absent
  check_mode: false
  changed_when: false
