# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(mmm_site_test
    SOURCES dump_filter_test.cpp
    LIBRARIES mmm_site_dump)
