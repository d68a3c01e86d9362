# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What `mmm_control plan lose` must predict before a scenario takes hosts away."""
import json


def forecasts(scene, outcome, *lost, says="", **fields):
    """Waits until the loss of these hosts is predicted with this outcome and these values of the JSON.
    An objection has no code, so `says` is a part of its text."""
    found = {}

    def is_expected():
        printed = scene.shell(scene.writer_, f"mmm_control plan lose --json {' '.join(lost)} || true")
        found.update(json.loads(printed)["forecasts"][0])
        return {"outcome": outcome, **fields}.items() <= found.items() and says in json.dumps(found)

    scene.wait_for(lambda: f"the forecast {outcome} with {fields} {says!r}, but it is {found}", is_expected, 60)
