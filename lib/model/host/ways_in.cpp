// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/ways_in.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"

#include <algorithm>
#include <set>
#include <utility>

namespace mmm::model {

namespace {

/// A host's local accounts are its own affair.
bool is_of_application(const OpenAccount& account, const LoginsToKeep& seen)
{
    return !contains({"localhost", "127.0.0.1", "::1"}, account.host) &&
           !contains(seen.own_users, account.user);
}

/// One that has a session on the writer, and no account for the network on the candidate.
const OpenAccount* find_missing_account(const LoginsToKeep& seen)
{
    std::set<std::string> lacking(seen.writer.connected.begin(), seen.writer.connected.end());
    for (const auto& account : seen.candidate.accounts) {
        if (is_of_application(account, seen)) {
            lacking.erase(account.user);
        }
    }
    const auto found = std::ranges::find_if(seen.writer.accounts, [&](const OpenAccount& each) {
        return lacking.contains(each.user) && is_of_application(each, seen);
    });
    return found == seen.writer.accounts.end() ? nullptr : &*found;
}

/// The server ends its file with a zero byte, and a copy may have other line ends.
bool is_same_key(const std::string& one, const std::string& other)
{
    return split(printable(one)) == split(printable(other));
}

} // namespace

std::vector<Doubt> doubts_of_ways_in(const LoginsToKeep& seen)
{
    std::vector<Doubt> doubts;
    if (const auto* missing = find_missing_account(seen)) {
        doubts.emplace_back(
            Trouble::unfit,
            cat("the account ",
                printable(cat(missing->user, "@", missing->host)),
                " is in use on the writer, but is missing or locked here"),
            cat("create or unlock it on ", seen.candidate_name, ", after SET sql_log_bin=0"));
    }
    const auto& key = seen.writer.public_key;
    const auto user = std::ranges::find_if(seen.writer.accounts, [&](const OpenAccount& each) {
        return each.may_use_key && is_of_application(each, seen);
    });
    if (key.empty() || is_same_key(key, seen.candidate.public_key) ||
        user == seen.writer.accounts.end()) {
        return doubts;
    }
    const bool is_needed = is_same_key(key, seen.applications_key);
    doubts.emplace_back(
        is_needed ? Trouble::unfit : Trouble::remark,
        cat("its server has another RSA key than the writer's, so after a failover ",
            is_needed ? "the application, which has the writer's public key, would be denied"
                      : "clients would be denied that use no TLS and may not ask for the "
                        "public key (JDBC with useSSL=false)"),
        cat("use TLS, or copy private_key.pem and public_key.pem from the data directory of ",
            seen.writer_name,
            ", then mmm_control restart ",
            seen.candidate_name));
    return doubts;
}

} // namespace mmm::model
