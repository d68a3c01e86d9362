# SPDX-License-Identifier: GPL-2.0-or-later
mmm_tool_code()

mmm_agent(transfer
    SOURCES
        actions.cpp facts.cpp frames.cpp host_data.cpp joining.cpp metadata.cpp order.cpp progress.cpp
        pump.cpp receiver.cpp replacement.cpp restoring.cpp sender.cpp transfer_cluster.cpp worker.cpp leaving.cpp
        writers_settings.cpp
    LIBRARIES mmm_account_renewal mmm_copies mmm_setup mmm_tls mmm_cluster_view Threads::Threads)
