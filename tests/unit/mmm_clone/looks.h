// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the hosts of the example cluster say before a transfer.
#pragma once

#include "lib/tools/model/copies/clone_plan.h"

namespace mmm::clone {

inline model::TransferLook a_look(const std::string& transfer = "1")
{
    return {
        .transfer = transfer,
        .series = "mariadb-10.11",
        .way = "mariadb-backup",
        .way_reason = "the server goes on",
        .data = 10ULL << 30U,
        .present = 11ULL << 30U,
        .free = 100ULL << 30U};
}

inline Looks looks_of_all()
{
    return {{"M1", a_look()}, {"M2", a_look()}, {"slave1", a_look()}};
}

} // namespace mmm::clone
