# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What tests/run adds to ctest and pytest: the lists, and one count of all results."""
