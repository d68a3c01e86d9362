// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/connection_ages.h"

#include "lib/base/cat.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <filesystem>

namespace mmm::net {

namespace {

std::uint64_t cookie_of(const TcpConnection& connection)
{
    return std::uint64_t{connection.cookie[1]} << 32U | connection.cookie[0];
}

} // namespace

ConnectionAges ConnectionAges::read()
{
    ConnectionAges ages;
    std::error_code ignored; // without the directory no age is known
    for (const auto& file :
         std::filesystem::directory_iterator(model::runtime_directory, ignored)) {
        if (!file.path().string().starts_with(model::stored_path("connections-R", ""))) {
            continue;
        }
        for (const auto& [time, cookies] : read_state_file(file.path())) {
            const auto seen_ms = parse_number<std::int64_t>(time);
            for (const auto& word : split(cookies)) {
                if (const auto cookie = parse_number<std::uint64_t>(word); cookie && seen_ms) {
                    ages.first_seen_ms_[*cookie] = *seen_ms;
                }
            }
        }
    }
    return ages;
}

bool ConnectionAges::update(const std::vector<TcpConnection>& present, std::int64_t now_ms)
{
    bool has_news = false;
    decltype(first_seen_ms_) seen_ms;
    for (const auto& connection : present) {
        const auto known = first_seen_ms_.find(cookie_of(connection));
        const bool is_new = known == first_seen_ms_.end();
        seen_ms[cookie_of(connection)] = is_new ? now_ms : known->second;
        has_news = has_news || is_new;
    }
    first_seen_ms_ = std::move(seen_ms);
    return has_news;
}

Result<> ConnectionAges::store(const std::string& resource) const
{
    StateValues cookies_by_time;
    for (const auto& [cookie, seen_ms] : first_seen_ms_) {
        cookies_by_time[cat(seen_ms)] += cat(cookie, " ");
    }
    return write_state_file(model::stored_path("connections-R", resource), cookies_by_time);
}

std::chrono::milliseconds
ConnectionAges::age_of(const TcpConnection& connection, std::int64_t now_ms) const
{
    const auto known = first_seen_ms_.find(cookie_of(connection));
    return std::chrono::milliseconds(known == first_seen_ms_.end() ? 0 : now_ms - known->second);
}

} // namespace mmm::net
