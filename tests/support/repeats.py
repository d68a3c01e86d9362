# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A subclass for another server repeats only the tests whose result can differ there."""


def repeats_only(*names):
    """A class decorator. It keeps the class's own tests, and of the inherited ones those that are named."""
    def drop_the_others(cls):
        inherited = {name for name in dir(cls) if name.startswith("test_") and name not in vars(cls)}
        assert inherited >= set(names), f"{cls.__name__} does not inherit {set(names) - inherited}"
        for name in inherited - set(names):
            setattr(cls, name, None)
        return cls
    return drop_the_others
