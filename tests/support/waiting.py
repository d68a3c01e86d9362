# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""How tests wait. Their limits are those of a quick machine; on a slower one all of them grow alike, by
MMM_PATIENCE, which tests/run measures (tests/support/machine.py)."""
import os
import time

PATIENCE = float(os.environ.get("MMM_PATIENCE") or 1)
LONGEST_PAUSE = 0.5


def patient(seconds):
    """What a quick machine does in so many seconds may take so many here."""
    return seconds * PATIENCE


def pause_after(look: float, waited: float, interval: float) -> float:
    """A condition that runs a program takes processor time from what it waits for. So it gets a tenth of the time,
    as far as that delays the wait by no more than a tenth. All in seconds."""
    return max(interval, min(9 * look, waited / 10, LONGEST_PAUSE))


def wait_until(condition, what, within=30, interval=0.01, error=AssertionError):
    """Gives the first true value of the condition; fails when there is none in time. What is waited for may
    be a function that tells it, to show how things stand at the end."""
    began = time.monotonic()
    end = began + patient(within)
    while True:
        asked = time.monotonic()
        value = condition()
        if value:
            return value
        now = time.monotonic()
        if now > end:
            raise error(f"not within {patient(within):g} s: {what() if callable(what) else what}")
        time.sleep(min(pause_after(now - asked, now - began, interval), max(interval, end - now)))
