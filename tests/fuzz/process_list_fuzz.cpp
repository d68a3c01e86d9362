// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The process list and InnoDB's transactions, with the names and statements of clients: reading
// ends, and the agent's own session is never a client.
#include "lib/db/hold_ups.h"
#include "lib/db/sessions.h"
#include "tests/fuzz/fuzz_input.h"
#include "tests/fuzz/fuzz_rows.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace mmm;
    constexpr std::uint64_t own = 7;
    const auto [first, second] = fuzz::halves(fuzz::text_of({data, size}), '\f');
    const auto sessions = fuzz::rows_of(first);
    const auto transactions = fuzz::rows_of(second);
    for (const auto& client : db::client_sessions_in(sessions, own)) {
        fuzz::require(client.id != own);
    }
    for (std::size_t row = 0; row < sessions.size(); ++row) {
        db::stops_replication(sessions, row);
        db::blocker_in(sessions, row);
    }
    db::hold_up_in(sessions, transactions, own);
    for (const auto& other : db::stalled_writes_in(sessions, own).others) {
        fuzz::require(other.session != own);
    }
    model::ClientLook look;
    db::add_sessions(look, sessions, transactions);
    return 0;
}
