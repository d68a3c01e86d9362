// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/failed_logins.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

namespace mmm::model {

namespace {

std::string step_after(const FailedLogin& login, std::string_view credentials)
{
    switch (login.failure) {
    case LoginFailure::unanswered_once:
    case LoginFailure::unanswered:
        return cat("check firewalls, and max_connections and init_connect on ", login.host);
    case LoginFailure::no_source:
        return cat(
            "let this host catch up; if a file is missing or damaged, on ",
            login.host,
            ": FLUSH LOCAL BINARY LOGS");
    case LoginFailure::refused:
        break;
    case LoginFailure::counted:
        return cat(
            "compare the account and the certificates of ",
            login.host,
            " with ",
            credentials,
            " and this host's TLS files; the login is tried again when one of these files changes, "
            "or after: touch ",
            credentials);
    }
    return cat("repair the account on ", login.host);
}

} // namespace

LoginFailure failure_of_login(unsigned error_number, const FailedLogin* before)
{
    switch (error_number) {
    case 1045: // access denied
    case 1698: // access denied, without a password
    case 2026: // TLS
        return LoginFailure::counted;
    case 1040: // too many connections
    case 1053: // the server shuts down
    case 1927: // the connection was killed
    case 2002: // no connection
    case 2003:
    case 2006: // the connection was lost
    case 2013:
        return before == nullptr ? LoginFailure::unanswered_once : LoginFailure::unanswered;
    default:
        return LoginFailure::refused;
    }
}

bool may_try_again(const FailedLogin& before, std::string_view changes)
{
    return before.failure != LoginFailure::counted || before.changes != changes;
}

std::vector<Doubt>
doubts_of_logins(const std::vector<FailedLogin>& failed, std::string_view credentials)
{
    std::vector<Doubt> doubts;
    for (const auto& login : failed) {
        if (login.failure == LoginFailure::no_source) {
            doubts.push_back(
                {.text =
                     cat("after a failover this host could not replicate from ",
                         login.host,
                         " (",
                         login.error,
                         "); ",
                         step_after(login, credentials)),
                 .failed_login_to = login.host});
        } else if (login.failure != LoginFailure::unanswered_once) {
            doubts.push_back(
                {.text =
                     cat("a failover needs a new login to ",
                         login.host,
                         " as ",
                         login.user,
                         ", and that login fails (",
                         login.error,
                         "); ",
                         step_after(login, credentials)),
                 .failed_login_to = login.host});
        }
    }
    return doubts;
}

std::string encode_logins(const std::vector<FailedLogin>& failed)
{
    std::vector<std::string> parts;
    parts.reserve(failed.size());
    for (const auto& login : failed) {
        parts.push_back(
            cat("login=",
                encode_field(
                    cat("host=",
                        encode_field(login.host),
                        ";user=",
                        encode_field(login.user),
                        ";failure=",
                        static_cast<int>(login.failure),
                        ";error=",
                        encode_field(login.error),
                        ";changes=",
                        encode_field(login.changes)))));
    }
    return join(parts, ";");
}

std::vector<FailedLogin> parse_logins(std::string_view text)
{
    std::vector<FailedLogin> failed;
    for (const auto& entry : fields_in(text)) {
        const auto line = decode_field(entry.value);
        const auto fields = fields_in(line);
        const auto failure = parse_number<std::uint8_t>(field(fields, "failure"));
        if (failure && *failure <= static_cast<std::uint8_t>(LoginFailure::no_source)) {
            failed.push_back(
                {decode_field(field(fields, "host")),
                 decode_field(field(fields, "user")),
                 static_cast<LoginFailure>(*failure),
                 decode_field(field(fields, "error")),
                 decode_field(field(fields, "changes"))});
        }
    }
    return failed;
}

} // namespace mmm::model
