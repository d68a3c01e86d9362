# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
# Not by pcs, which has JSON only from 0.10.14 on. 105: there is no device yet.
- name: Read the fencing devices
  ansible.builtin.command: cibadmin --query --xpath "//primitive[@class='stonith']"
  check_mode: false
  changed_when: false
  failed_when: false
  register: mmm_ha_stonith
  no_log: true

- name: Check that the devices could be read
  ansible.builtin.assert:
    that: mmm_ha_stonith.rc in [0, 105]
    fail_msg: "cibadmin could not read the fencing devices: {{ mmm_ha_stonith.stderr | default(mmm_ha_stonith.msg) }}"
    quiet: true

# pcs would take a device's password on its command line, where each user can see it. In check mode nothing gets the XML but cat.
- name: Create or update the fencing devices
  vars:
    mmm_ha_device: >-
      {{ mmm_ha_stonith.stdout | regex_findall('(?s)<primitive [^>]*/>|<primitive .*?</primitive>')
         | select('match', '[^>]* id="' ~ (item | regex_escape) ~ '"') | first | default('') }}
    mmm_ha_same_agent: '[^>]* type="{{ mmm_ha_fencing[item].agent | regex_escape }}"'
    mmm_ha_changes: "{{ lookup('ansible.builtin.template', 'device.xml.j2') }}"
  ansible.builtin.command:
    cmd: "{{ 'cat' if ansible_check_mode else 'cibadmin --modify --xml-pipe' }}"
    stdin: "{{ mmm_ha_changes }}"
  loop: "{{ mmm_ha_fencing | list }}"
  when: "'<nvpair' in mmm_ha_changes or mmm_ha_device is not match(mmm_ha_same_agent)"
  check_mode: false
  changed_when: true
  register: mmm_ha_devices
  no_log: true
