# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Gives pytest the project's plugins."""
pytest_plugins = ("runner.selection", "runner.report", "runner.lanes")
