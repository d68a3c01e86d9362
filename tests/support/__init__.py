# SPDX-License-Identifier: GPL-2.0-or-later
"""What Python tests share. Importing it also makes the lab's package importable."""
import os
import sys

sys.path.append(os.path.join(os.path.dirname(os.path.dirname(os.path.realpath(__file__))), "lab"))
