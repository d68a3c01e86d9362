# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The order of the runs that share a kind of lab. Pure."""
# With longer batches the lanes would end far apart. With shorter ones they would mostly start labs.
IN_ONE_LAB = 12


def spoilers_last(jobs):
    """A job that spoils its lab ends a batch, after which the lab is removed anyway."""
    ordered = [job for job in jobs if not job[0].spoils]
    for number, job in enumerate((job for job in jobs if job[0].spoils), 1):
        ordered.insert(number * IN_ONE_LAB - 1, job)
    return ordered
