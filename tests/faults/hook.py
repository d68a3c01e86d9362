# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A hook on each node, set up as the manual says, that notes what it is told."""
import os

SET_UP = r"""set -e
printf '#!/bin/sh\necho $MMM_EVENT $MMM_CODE >>/var/log/told\n' >/usr/bin/note-event; chmod 755 /usr/bin/note-event
install -m 666 /dev/null /var/log/told
install -m 640 -g haclient /dev/null /etc/mmm-ha/alert.cnf
printf '[note]\nprogram=/usr/bin/note-event\n' >/etc/mmm-ha/alert.cnf
mmm_config alerts --yes
"""
BAD_NEWS = ("finding_began", "commits_waiting", "check_failed", "move_refused")


class Hook:
    def __init__(self, scene):
        self._files = [scene.lab_path("nodes", node, "own/var/log/told") for node in scene.nodes]
        for node, path in zip(scene.nodes, self._files):
            if not os.path.exists(path):
                scene.shell(node, SET_UP)
            os.truncate(path, 0)

    def has_bad_news(self, usual_codes):
        """Since this object was made."""
        events = []
        for path in self._files:
            with open(path, encoding="utf-8") as file:
                events += [line.split() for line in file]
        return any(words[0] in BAD_NEWS and words[-1] not in usual_codes for words in events)
