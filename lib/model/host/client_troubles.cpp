// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/client_troubles.h"

#include "lib/base/cat.h"

#include <utility>

namespace mmm::model {

namespace {

constexpr std::chrono::seconds long_lock_wait{6};
/// A single INSERT that fails now and then is the application's own affair.
constexpr std::uint64_t least_inserts = 3;
/// So many need no second look.
constexpr std::uint64_t many_inserts = 50;

constexpr const char* end_lock_holder = "let that work finish, or end it (SHOW PROCESSLIST, KILL)";
constexpr const char* end_prepared =
    "finish that XA transaction on the writer. If it is already finished there, the replica is "
    "deadlocked: see \"XA\" in applications.md";
constexpr unsigned too_many_connections = 1040;
constexpr unsigned no_answer_in_time = 2013;

Doubt doubt_of_connections(Trouble trouble, const ClientLook& look)
{
    const bool is_full = trouble == Trouble::no_connections;
    return {
        trouble,
        cat(is_full ? "new clients get \"Too many connections\""
                    : "nine tenths of its connections are in use",
            look.limit == 0 ? "" : cat(" (max_connections is ", look.limit, ")"),
            look.most_connected.empty() ? ""
                                        : cat(", and ", look.most_connected, " holds the most")),
        cat("make the application's pool smaller, or on that server: SET GLOBAL max_connections=",
            look.limit == 0 ? "2*@@max_connections" : cat(2 * look.limit)),
        {},
        is_full ? too_many_connections : 0};
}

std::string holder_or(const std::string& holder, std::string_view otherwise)
{
    return holder.empty() ? cat(", as behind ", otherwise)
                          : cat(", and the oldest transaction that may hold it is in ", holder);
}

/// An INSERT that succeeds may change no row, as with IGNORE. Only one that fails is rolled back.
bool have_inserts_failed(const ClientLook& before, const ClientLook& look)
{
    if (look.inserts < before.inserts + least_inserts ||
        look.wanted_rollbacks < before.wanted_rollbacks) {
        return false;
    }
    // A ROLLBACK counts once for InnoDB, and once for the binary log.
    const auto wanted = 2 * (look.wanted_rollbacks - before.wanted_rollbacks);
    return look.rollbacks > before.rollbacks + wanted + (look.inserts - before.inserts) / 2;
}

} // namespace

std::vector<Doubt> ClientTroubles::judge(const ClientLook& look)
{
    const auto before = std::exchange(last_, look).value_or(look);
    std::vector<Doubt> doubts;
    if (look.connected >= look.limit || look.refused > before.refused) {
        doubts.push_back(of_full_server());
    } else if (look.is_nearly_full()) {
        doubts.push_back(doubt_of_connections(Trouble::few_connections, look));
    }
    const bool is_fruitless = look.is_writer && before.is_writer && look.logged == before.logged &&
                              have_inserts_failed(before, look) && !look.has_uncommitted_changes;
    fruitless_looks_ = is_fruitless ? fruitless_looks_ + 1 : 0;
    if (look.applier_waits_for && before.applier_waits_for) {
        doubts.emplace_back(
            Trouble::applier_blocked,
            cat("its replication waits for a client's lock",
                holder_or(*look.applier_waits_for, "a backup")),
            *look.applier_waits_for == holder_without_session ? end_prepared : end_lock_holder);
    }
    if (look.wait.time >= long_lock_wait) {
        doubts.emplace_back(
            Trouble::blocked,
            cat("statements wait for a ",
                look.wait.is_for_row ? "row lock" : "table lock",
                holder_or(look.wait.holder, "LOCK TABLES or a long statement")),
            end_lock_holder);
    } else if (
        fruitless_looks_ > 1 || (is_fruitless && look.inserts >= before.inserts + many_inserts)) {
        doubts.emplace_back(
            Trouble::failing,
            "clients' INSERTs keep being rolled back, and nothing is committed",
            "read the application's errors: a table may be full, or a key or trigger may refuse "
            "them");
    }
    return doubts;
}

Doubt ClientTroubles::of_full_server() const
{
    return doubt_of_connections(Trouble::no_connections, last_.value_or(ClientLook{}));
}

Doubt doubt_of_slow_login()
{
    return {
        Trouble::slow_login,
        "the server is too busy to answer a new client in time",
        "reduce the load, or end the heaviest statements (SHOW PROCESSLIST, KILL QUERY)",
        {},
        no_answer_in_time};
}

Doubt doubt_of_damage(const LoggedDamage& damage, const std::string& log, const std::string& host)
{
    return {
        Trouble::damage,
        cat("InnoDB reports damaged data",
            damage.file.empty() ? "" : cat(" in ", damage.file),
            " (see ",
            log,
            ", and confirm it with CHECK TABLE)"),
        advise("check the disk, then {}", to_run("mmm_clone {}", host))};
}

Doubt doubt_of_hold(bool serves_reads)
{
    return {
        Trouble::held,
        cat("the writer holds back ",
            serves_reads ? "the answers to waiting commits" : "all its clients, readers too",
            ", because no replica receives its binary log"),
        "restore the network between the writer and its replicas, or fence the lost node"};
}

} // namespace mmm::model
