# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
mmm_ha_hosts: "{{ mmm_ha_masters + mmm_ha_slaves }}"
# The commands for the whole cluster run on a host that has the passwords already, if there is one.
mmm_ha_first: >-
  {{ mmm_ha_hosts | map('extract', hostvars) | selectattr('mmm_ha_present.stat.exists')
     | map(attribute='inventory_hostname') | first | default(mmm_ha_hosts[0]) }}
# The wanted cluster.conf is made here, so that check mode can plan with it.
# A failed play leaves this draft behind, readable by root only.
mmm_ha_draft: /run/mmm-ha-ansible
mmm_ha_mode: "--json {{ '--dry-run' if ansible_check_mode else '--yes' }}"
mmm_ha_files: "--config-dir {{ mmm_ha_draft if ansible_check_mode or inventory_hostname not in mmm_ha_hosts else '/etc/mmm-ha' }}"
mmm_ha_plan: "{{ hostvars[mmm_ha_first].mmm_ha_planned.stdout | default('{\"take_over\": false}') | from_json }}"
# What the third vote is not sent: <server> sections, all secrets but cluster_password, commands, and comments.
mmm_ha_server_sections: '^[ \t]*<[ \t]*server\b[^>/]*>(?s:.*?)(^[ \t]*</.*\n?|\Z)'
mmm_ha_secret_lines: '^[ \t]*(?!cluster_password\b)\w+_(password|secret|parameters|command|cmd|opts)\b.*\n?'
mmm_ha_database_secrets: '(?im){{ mmm_ha_server_sections }}|{{ mmm_ha_secret_lines }}|^[ \t]*#.*\n?'
mmm_ha_trailing_comments: '(?im)^(?![ \t]*cluster_password\b)(.*?)[ \t]#.*'
mmm_ha_first_group: '\1'
# A quorum device sends no alerts, and so gets no secrets of their recipients.
mmm_ha_is_node: >-
  {{ inventory_hostname in mmm_ha_hosts or 'the quorum device:' not in (mmm_ha_host.stdout | default('')) }}
mmm_ha_line_break: "\n"
