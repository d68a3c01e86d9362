# SPDX-License-Identifier: GPL-2.0-or-later
mmm_unit_test(net_test
    SOURCES address_removal_test.cpp announcer_test.cpp arp_packet_test.cpp icmp_test.cpp interface_test.cpp
        socket_address_test.cpp tcp_connection_test.cpp tcp_connections_test.cpp tcp_counters_test.cpp gate_rules_test.cpp hold_rules_test.cpp
    ALONE known_clients_test.cpp late_segment_test.cpp ndisc_packet_test.cpp netlink_message_test.cpp
    LIBRARIES mmm_net PkgConfig::NL)
