// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/client_tries.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"

#include <algorithm>

namespace mmm::model {

namespace {

using TryKind = JudgedTry::Kind;

constexpr std::int64_t failure_lasts_after_ms = 8000;
/// Two machines with one address take turns in their neighbours' caches.
constexpr std::int64_t other_server_stays_ms = 20000;
/// Servers also count the logins that time out.
constexpr int quick_tries = 20;
constexpr std::int64_t pause_after_quick_tries_ms = 10000;
constexpr std::int64_t pause_while_never_served_ms = 60000;

JudgedTry with_error(TryKind kind, const ClientTry& tried)
{
    constexpr std::size_t longest_error = 300;
    return {
        kind,
        tried.error->number,
        printable(whole_characters(tried.error->message, longest_error))};
}

} // namespace

JudgedTry judge_try_at_writer(const ClientTry& tried)
{
    if (!tried.error || tried.is_own_fault) {
        return {TryKind::served};
    }
    // These have checks of their own: unreached_server.h and failed_logins.h.
    const auto code = tried.error->code;
    return code == Errc::unreachable || code == Errc::access_denied || code == Errc::refused
               ? JudgedTry{TryKind::undecided}
               : with_error(TryKind::refused, tried);
}

JudgedTry judge_try(const ClientTry& tried, const std::string& server_id)
{
    if (!server_id.empty() && !tried.server_id.empty() && tried.server_id != server_id) {
        return {
            TryKind::other_server,
            0,
            cat(printable(tried.server_name), " (server_id ", printable(tried.server_id), ")")};
    }
    return tried.error ? with_error(TryKind::failed, tried) : JudgedTry{TryKind::served};
}

void TryHistory::add(const JudgedTry& tried, std::int64_t now_ms, bool has_worked)
{
    if (tried.kind == TryKind::served && failure_ && failure_->kind == TryKind::other_server &&
        now_ms - last_failure_ms_ < other_server_stays_ms) {
        return;
    }
    if (tried.kind == TryKind::served || tried.kind == TryKind::undecided) {
        *this = {};
        return;
    }
    if (!failure_) {
        first_failure_ms_ = now_ms;
    }
    if (!failure_ || failure_->kind != tried.kind || failure_->error_number != tried.error_number) {
        failure_ = tried;
    }
    last_failure_ms_ = now_ms;
    next_ms_ = now_ms + (++failures_ > quick_tries ? pause_after_quick_tries_ms : 0);
    if (!has_worked && tried.kind == TryKind::failed && lasting_failure()) {
        next_ms_ = std::max(next_ms_, now_ms + pause_while_never_served_ms);
    }
}

std::optional<JudgedTry> TryHistory::lasting_failure() const
{
    return last_failure_ms_ - first_failure_ms_ >= failure_lasts_after_ms ? failure_ : std::nullopt;
}

Doubt doubt_of_try(
    TryTarget target, const JudgedTry& failure, const std::string& about, bool has_worked)
{
    const auto doubt = [&](Trouble trouble, std::string cause) {
        return Doubt{trouble, std::move(cause), {}, about, failure.error_number};
    };
    if (failure.kind == TryKind::other_server) {
        return doubt(
            Trouble::other_server, cat("the writer's address leads to the server ", failure.words));
    }
    if (target == TryTarget::candidate) {
        return {
            Trouble::unfit,
            cat("the account of /etc/mmm-ha/client.cnf works on the writer, but not here (",
                failure.words,
                ")"),
            "give this server the writer's accounts and settings",
            {},
            failure.error_number};
    }
    if (failure.kind == TryKind::refused || (target == TryTarget::application && has_worked)) {
        return doubt(Trouble::refused, failure.words);
    }
    if (target == TryTarget::application) {
        return unchecked(
            "whether the application can write, since the try with /etc/mmm-ha/client.cnf has "
            "never worked",
            {Errc::query_failed, failure.words},
            "correct that file, or its account");
    }
    if (!has_worked) {
        return doubt(
            Trouble::remark,
            cat("cannot try an address that clients use, and never could (", failure.words, ")"));
    }
    return doubt(Trouble::unserved, failure.words);
}

} // namespace mmm::model
