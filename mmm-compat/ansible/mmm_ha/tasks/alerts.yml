# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Write alert.cnf
  ansible.builtin.copy:
    content: "{{ mmm_ha_alerts }}"
    dest: /etc/mmm-ha/alert.cnf
    owner: root
    group: haclient
    mode: "0640"
  register: mmm_ha_recipients
  diff: false
  no_log: true

- name: Register the recipients
  ansible.builtin.command: mmm_config alerts {{ mmm_ha_mode }}
  check_mode: false
  register: mmm_ha_alert
  changed_when: (mmm_ha_alert.stdout | default('{}', true) | from_json).changed | default(false)
  throttle: 1
  when: not (ansible_check_mode and (mmm_ha_recipients is changed or mmm_ha_host is changed))
