# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Read the fencing devices
  ansible.builtin.command: pcs stonith config --output-format=json
  check_mode: false
  changed_when: false
  register: mmm_ha_stonith
  no_log: true

# pcs would take a device's password on its command line, where each user can see it. In check mode nothing gets the XML but cat.
- name: Create or update the fencing devices
  vars:
    mmm_ha_device: "{{ (mmm_ha_stonith.stdout | from_json).primitives | selectattr('id', 'eq', item) | first | default({}) }}"
    mmm_ha_pairs: "{{ mmm_ha_device.instance_attributes[0].nvpairs | default([]) }}"
    mmm_ha_changes: "{{ lookup('ansible.builtin.template', 'device.xml.j2') }}"
  ansible.builtin.command:
    cmd: "{{ 'cat' if ansible_check_mode else 'cibadmin --modify --xml-pipe' }}"
    stdin: "{{ mmm_ha_changes }}"
  loop: "{{ mmm_ha_fencing | list }}"
  when: "'<nvpair' in mmm_ha_changes or mmm_ha_device.agent_name.type | default('') != mmm_ha_fencing[item].agent"
  check_mode: false
  changed_when: true
  register: mmm_ha_devices
  no_log: true
