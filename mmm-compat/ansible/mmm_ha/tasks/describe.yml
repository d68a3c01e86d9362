# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Look for cluster.conf
  ansible.builtin.stat:
    path: /etc/mmm-ha/cluster.conf
    get_checksum: false
  register: mmm_ha_present

- name: Draft cluster.conf from the inventory
  when: inventory_hostname == mmm_ha_first and not mmm_ha_cluster_conf
  check_mode: false
  block:
    - name: Begin with the present file, whose passwords stay
      ansible.builtin.command: install -D -m 600 /etc/mmm-ha/cluster.conf {{ mmm_ha_draft }}/cluster.conf
      when: mmm_ha_present.stat.exists
      changed_when: false

    - name: Write the draft
      ansible.builtin.command: "{{ lookup('ansible.builtin.template', 'new.j2').splitlines() | join(' ') }}"
      changed_when: false

    - name: Read the draft
      ansible.builtin.slurp:
        src: "{{ mmm_ha_draft }}/cluster.conf"
      register: mmm_ha_drafted
      no_log: true

- name: Give each host the file
  vars:
    mmm_ha_text: "{{ mmm_ha_cluster_conf or hostvars[mmm_ha_first].mmm_ha_drafted.content | b64decode }}"
  block:
    - name: Create /etc/mmm-ha on a machine without the agents
      ansible.builtin.file:
        path: /etc/mmm-ha
        state: directory
        mode: "0755"
      when: inventory_hostname not in mmm_ha_hosts

    - name: Write cluster.conf
      ansible.builtin.copy:
        content: "{{ mmm_ha_text }}"
        dest: /etc/mmm-ha/cluster.conf
        owner: root
        mode: "0600"
      diff: false
      no_log: true

    - name: Give each host the draft, for check mode
      ansible.builtin.command:
        cmd: install -D -m 600 /dev/stdin {{ mmm_ha_draft }}/cluster.conf
        stdin: "{{ mmm_ha_text }}"
      when: ansible_check_mode
      check_mode: false
      changed_when: false
      no_log: true
