// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The other hosts try what a new client does, at the addresses that clients use. This file decides
// what the tries show. It has no list of faults: any failure counts, with the words of the server
// or the network, unless it concerns only the account that tries. Pure.
#pragma once

#include "lib/model/host/doubts.h"

#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

/// One new connection, and a statement on it.
struct ClientTry {
    std::optional<Error> error = std::nullopt; ///< nothing if the client was served
    /// The server has served, but the statement cannot work there, whoever sends it.
    bool is_own_fault = false;
    /// Who has answered; empty if the login has failed.
    std::string server_id = {};
    std::string server_name = {};
    bool is_encrypted = false;
};

struct JudgedTry {
    enum class Kind : std::uint8_t {
        served,
        undecided,    ///< it shows nothing, or something that another check reports
        refused,      ///< by the writer's server, for everybody
        failed,       ///< at this address or for this account, which may never have worked
        other_server, ///< than the writer's
    };

    Kind kind = Kind::undecided;
    unsigned error_number = 0;
    std::string words = {};
};

/// The agent's try of a write at the writer's own address.
JudgedTry judge_try_at_writer(const ClientTry& tried);

/// A try at another address or with another account. `server_id` is that of the server that must
/// answer; empty for any.
JudgedTry judge_try(const ClientTry& tried, const std::string& server_id);

/// The tries of one account at one address. Times are milliseconds of uptime.
class TryHistory {
public:
    /// What has never worked is tried rarely.
    void add(const JudgedTry& tried, std::int64_t now_ms, bool has_worked);

    /// Empty until the failures have lasted longer than a switchover or a short lock does.
    [[nodiscard]] std::optional<JudgedTry> lasting_failure() const;

    [[nodiscard]] bool is_failing() const { return failure_.has_value(); }

    [[nodiscard]] bool is_due(std::int64_t now_ms) const { return now_ms >= next_ms_; }

private:
    /// Keeps its first words, since some have a running number, and each new text is published.
    std::optional<JudgedTry> failure_;
    std::int64_t first_failure_ms_ = 0;
    std::int64_t last_failure_ms_ = 0;
    int failures_ = 0;
    std::int64_t next_ms_ = 0;
};

/// What is tried.
enum class TryTarget : std::uint8_t { writers_address, readers_address, application, candidate };

/// `about` is the writer, or a reader address. An address that has never worked from this host may
/// be on a network that only clients reach. An account that has never worked may be mistyped.
Doubt doubt_of_try(
    TryTarget target, const JudgedTry& failure, const std::string& about, bool has_worked);

} // namespace mmm::model
