# SPDX-License-Identifier: GPL-2.0-or-later
mmm_agent(vip
    SOURCES
        address_list.cpp host_network.cpp judge.cpp leaving_clients.cpp metadata.cpp monitor.cpp network_view.cpp
        placement.cpp plan_start.cpp readiness.cpp start.cpp stop.cpp validate_all.cpp vip_settings.cpp
        waiting.cpp
    LIBRARIES mmm_net)
