# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(transfer_test
    SOURCES facts_test.cpp pump_test.cpp
    LIBRARIES ocf_transfer_actions)
