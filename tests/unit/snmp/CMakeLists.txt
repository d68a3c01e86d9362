# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(snmp_test
    SOURCES agentx_command_line_test.cpp alert_settings_test.cpp metrics_command_line_test.cpp listener_test.cpp
    LIBRARIES mmm_agentx_parts mmm_alert_parts mmm_metrics_parts PkgConfig::SECCOMP)
