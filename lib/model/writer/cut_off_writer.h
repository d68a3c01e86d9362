// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a writer that may be cut off does with new connections, of which no other host knows. After
// its fencing nobody would reset them, and their clients would wait for ever. Pure.
#pragma once

#include <cstddef>

namespace mmm::model {

/// What Corosync says.
enum class Contact {
    present,  ///< the node has quorum, and its messages reach all members
    stalled,  ///< no messages pass; it is open who goes on, and the break may end by itself
    no_quorum ///< the node has lost quorum
};

enum class NewClients {
    serve,
    keep_waiting, ///< further ones wait, and those that are connected are left alone
    reset         ///< further ones wait, and those that are connected are reset
};

/// One of a pair cannot tell a cut from the other's death. If its commits go on, it serves on.
constexpr bool minds_a_cut(std::size_t other_hosts, bool commits_wait)
{
    return other_hosts >= (commits_wait ? 1U : 2U);
}

/// Corosync also stalls while any other host is lost, or overloaded. Only the loss of quorum says
/// that the role will move; before that, each waiting commit may still succeed.
constexpr NewClients judge_new_clients(Contact contact, bool another_host_answers)
{
    if (contact == Contact::present || another_host_answers) {
        return NewClients::serve;
    }
    return contact == Contact::no_quorum ? NewClients::reset : NewClients::keep_waiting;
}

} // namespace mmm::model
