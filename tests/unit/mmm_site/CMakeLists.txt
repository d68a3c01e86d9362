# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(mmm_site_test
    SOURCES fill_statements_test.cpp
    LIBRARIES mmm_site_dump)
