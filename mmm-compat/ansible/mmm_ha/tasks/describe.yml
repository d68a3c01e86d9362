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
    mmm_ha_whole_text: "{{ mmm_ha_cluster_conf or hostvars[mmm_ha_first].mmm_ha_drafted.content | b64decode }}"
    mmm_ha_text: >-
      {{ mmm_ha_whole_text if inventory_hostname in mmm_ha_hosts
         else mmm_ha_whole_text | regex_replace(mmm_ha_database_secrets, '') | regex_replace(mmm_ha_trailing_comments, mmm_ha_first_group) }}
  block:
    - name: Write cluster.conf
      ansible.builtin.copy:
        content: "{{ mmm_ha_text }}"
        dest: /etc/mmm-ha/cluster.conf
        owner: root
        mode: "0600"
      when: inventory_hostname in mmm_ha_hosts
      diff: false
      no_log: true

    # The third vote needs the file only during this run.
    - name: Give the draft to the third vote, and in check mode to each host
      ansible.builtin.command:
        cmd: install -D -m 600 /dev/stdin {{ mmm_ha_draft }}/cluster.conf
        stdin: "{{ mmm_ha_text }}"
      when: ansible_check_mode or inventory_hostname not in mmm_ha_hosts
      check_mode: false
      changed_when: false
      no_log: true
