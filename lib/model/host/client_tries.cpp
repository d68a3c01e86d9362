// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/client_tries.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/model/host/failed_logins.h"

#include <algorithm>

namespace mmm::model {

namespace {

using TryKind = JudgedTry::Kind;

constexpr std::int64_t failure_lasts_after_ms = 8000;
/// Two machines with one address take turns in their neighbours' caches.
constexpr std::int64_t other_server_stays_ms = 20000;
constexpr std::int64_t pause_while_never_served_ms = 60000;

JudgedTry with_error(TryKind kind, const ClientTry& tried)
{
    constexpr std::size_t longest_error = 300;
    return {kind, tried.error_number, printable(whole_characters(tried.error, longest_error))};
}

std::int64_t pause_after(const JudgedTry& failure, int failures)
{
    constexpr std::int64_t first_pause_ms = 5000;
    constexpr int most_doublings = 7; // to about ten minutes
    constexpr int quick_tries = 20;
    if (failure_of_login(failure.error_number, nullptr) == LoginFailure::counted) {
        return first_pause_ms << std::min(failures - 1, most_doublings);
    }
    return failures > quick_tries ? 2 * first_pause_ms : 0;
}

} // namespace

JudgedTry judge_try_at_writer(const ClientTry& tried)
{
    switch (tried.end) {
    case ClientTry::End::served:
        return {TryKind::served};
    case ClientTry::End::no_connection: // unreached_server.h
    case ClientTry::End::denied:        // failed_logins.h
        return {TryKind::undecided};
    case ClientTry::End::failed:
        break;
    }
    return with_error(TryKind::refused, tried);
}

JudgedTry judge_try(const ClientTry& tried, const std::string& server_id)
{
    if (!server_id.empty() && !tried.server_id.empty() && tried.server_id != server_id) {
        return {
            TryKind::other_server,
            0,
            cat(printable(tried.server_name), " (server_id ", printable(tried.server_id), ")")};
    }
    return tried.end == ClientTry::End::served ? JudgedTry{TryKind::served}
                                               : with_error(TryKind::failed, tried);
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
    next_ms_ = now_ms + pause_after(tried, ++failures_);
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
    const auto doubt = [&](Trouble trouble, std::string text) {
        return Doubt{.text = std::move(text), .trouble = trouble, .about = about};
    };
    if (failure.kind == TryKind::other_server) {
        return doubt(
            Trouble::other_server, cat("the writer's address leads to the server ", failure.words));
    }
    if (target == TryTarget::candidate) {
        return {
            .text =
                cat("the account of /etc/mmm-ha/client.cnf works on the writer, but not here (",
                    failure.words,
                    "); give this server the writer's accounts and settings"),
            .trouble = Trouble::unfit};
    }
    if (failure.kind == TryKind::refused || (target == TryTarget::application && has_worked)) {
        return doubt(Trouble::refused, failure.words);
    }
    if (target == TryTarget::application) {
        return {
            cat("not checked: whether the application can write, since the try with "
                "/etc/mmm-ha/client.cnf "
                "has never worked (",
                failure.words,
                "); correct that file, or its account")};
    }
    if (!has_worked) {
        return doubt(
            Trouble::remark,
            cat("cannot try an address that clients use, and never could (", failure.words, ")"));
    }
    return doubt(Trouble::unserved, failure.words);
}

} // namespace mmm::model
