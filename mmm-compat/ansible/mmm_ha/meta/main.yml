# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
---
galaxy_info:
  role_name: mmm_ha
  namespace: mmm
  author: mmm-ha contributors
  description: Sets up a MySQL or MariaDB cluster with mmm_config
  license: GPL-2.0-or-later
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
dependencies: []
