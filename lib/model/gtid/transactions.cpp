// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/gtid/transactions.h"

#include "lib/base/text.h"
#include "lib/model/gtid/closed_domain.h"
#include "lib/model/gtid/number_gap.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

namespace mmm::model {

namespace {

using Value = std::variant<std::monostate, MariadbHistory, MysqlGtidSet>;

/// Both as values of one family; nothing when they are of different ones. What is empty belongs to
/// any family.
template<typename Family>
std::optional<std::pair<const Family&, const Family&>> both_as(const Value& one, const Value& other)
{
    static const Family none;
    const auto as_family = [](const Value& value) {
        return std::holds_alternative<std::monostate>(value) ? &none : std::get_if<Family>(&value);
    };
    const auto* first = as_family(one);
    const auto* second = as_family(other);
    if (first == nullptr || second == nullptr) {
        return std::nullopt;
    }
    return std::pair<const Family&, const Family&>(*first, *second);
}

} // namespace

Transactions::Transactions(MariadbHistory history)
{
    if (!history.position.empty() || !history.state.to_text().empty()) {
        value_ = std::move(history);
    }
}

Transactions::Transactions(MysqlGtidSet set)
{
    if (!set.empty()) {
        value_ = std::move(set);
    }
}

Transactions Transactions::up_to(const MariadbPosition& position)
{
    return Transactions(MariadbHistory{position, MariadbState{}.with(position)});
}

Result<Transactions> Transactions::parse(std::string_view text)
{
    if (text.contains(':')) {
        auto set = MysqlGtidSet::parse(text);
        RETURN_IF_ERROR(set);
        return Transactions(std::move(*set));
    }
    auto position = MariadbPosition::parse(text);
    RETURN_IF_ERROR(position);
    return up_to(*position);
}

std::optional<Transactions> Transactions::begun_by(std::string_view info)
{
    const auto words = split(info, " '");
    for (std::size_t i = 0; i + 1 < words.size(); ++i) {
        if (words[i] == "GTID" || words[i] == "@@SESSION.GTID_NEXT=") {
            auto one = parse(words[i + 1]);
            return one && !one->empty() ? std::optional(std::move(*one)) : std::nullopt;
        }
    }
    return std::nullopt;
}

std::string Transactions::to_text() const
{
    if (const auto* mariadb = std::get_if<MariadbHistory>(&value_)) {
        return mariadb->position.to_text();
    }
    const auto* mysql = std::get_if<MysqlGtidSet>(&value_);
    return mysql != nullptr ? mysql->to_text() : "";
}

bool Transactions::empty() const
{
    return std::holds_alternative<std::monostate>(value_);
}

bool Transactions::covers(const Transactions& other) const
{
    if (const auto mariadb = both_as<MariadbHistory>(value_, other.value_)) {
        return mariadb->first.position.covers(mariadb->second.position);
    }
    const auto mysql = both_as<MysqlGtidSet>(value_, other.value_);
    return mysql && mysql->first.covers(mysql->second);
}

Transactions Transactions::merged_with(const Transactions& other) const
{
    if (const auto mariadb = both_as<MariadbHistory>(value_, other.value_)) {
        const auto& [mine, theirs] = *mariadb;
        return Transactions(
            MariadbHistory{
                mine.position.merged_with(theirs.position), mine.state.merged_with(theirs.state)});
    }
    const auto mysql = both_as<MysqlGtidSet>(value_, other.value_);
    return mysql ? Transactions(mysql->first.united_with(mysql->second)) : *this;
}

Transactions Transactions::ahead_of(const Transactions& other) const
{
    if (const auto mariadb = both_as<MariadbHistory>(value_, other.value_)) {
        return up_to(mariadb->first.position.ahead_of(mariadb->second.position));
    }
    const auto mysql = both_as<MysqlGtidSet>(value_, other.value_);
    return mysql ? Transactions(mysql->first.minus(mysql->second)) : *this;
}

Transactions Transactions::without(const Transactions& part) const
{
    if (part.empty()) {
        return *this;
    }
    const auto mariadb = both_as<MariadbHistory>(value_, part.value_);
    if (!mariadb) {
        return ahead_of(part);
    }
    const auto stays = [&](std::uint32_t domain, std::uint32_t /*writer*/) {
        return !mariadb->second.position.domains().contains(domain);
    };
    return Transactions(
        MariadbHistory{mariadb->first.position.only(stays), mariadb->first.state.only(stays)});
}

std::uint64_t Transactions::missing_up_to(const Transactions& other) const
{
    if (const auto mariadb = both_as<MariadbHistory>(value_, other.value_)) {
        return mariadb->first.position.missing_up_to(mariadb->second.position);
    }
    const auto mysql = both_as<MysqlGtidSet>(value_, other.value_);
    return mysql ? mysql->second.minus(mysql->first).count() : 0;
}

std::string Transactions::beyond(const Transactions& other) const
{
    if (const auto mariadb = both_as<MariadbHistory>(value_, other.value_)) {
        return mariadb->first.state.beyond(mariadb->second.state);
    }
    const auto mysql = both_as<MysqlGtidSet>(value_, other.value_);
    return mysql ? mysql->first.minus(mysql->second).to_text() : to_text();
}

std::string Transactions::passed_by(const Transactions& other) const
{
    const auto mariadb = both_as<MariadbHistory>(value_, other.value_);
    if (!mariadb) {
        return "";
    }
    const auto& reached = mariadb->first.position.domains();
    auto ranges = mariadb->second.state.ranges_beyond(mariadb->first.state);
    std::erase_if(ranges, [&](const GtidRange& range) {
        const auto last = reached.find(range.domain);
        return last == reached.end() || range.first > last->second.sequence;
    });
    return model::to_text(ranges);
}

std::uint64_t Transactions::count_beyond(const Transactions& other) const
{
    if (const auto mariadb = both_as<MariadbHistory>(value_, other.value_)) {
        std::uint64_t count = 0;
        for (const auto& range : mariadb->first.state.ranges_beyond(mariadb->second.state)) {
            count += range.last - range.first + 1;
        }
        return count;
    }
    const auto mysql = both_as<MysqlGtidSet>(value_, other.value_);
    return mysql ? mysql->first.minus(mysql->second).count() : 0;
}

bool Transactions::beyond_is_written_by(
    const ServerIdentity& server, const Transactions& other) const
{
    if (const auto mariadb = both_as<MariadbHistory>(value_, other.value_)) {
        const auto ranges = mariadb->first.state.ranges_beyond(mariadb->second.state);
        return !ranges.empty() && std::ranges::all_of(ranges, [&](const GtidRange& range) {
            return range.server == server.server_id;
        });
    }
    const auto mysql = both_as<MysqlGtidSet>(value_, other.value_);
    if (!mysql) {
        return false;
    }
    const auto extra = mysql->first.minus(mysql->second);
    return !extra.empty() && extra.only_from(server.uuid);
}

Transactions Transactions::written_by(const ServerIdentity& server) const
{
    if (const auto* mariadb = std::get_if<MariadbHistory>(&value_)) {
        const auto own = [&](std::uint32_t domain, std::uint32_t writer) {
            return writer == server.server_id && is_closed_domain(domain, writer);
        };
        return Transactions(MariadbHistory{mariadb->position.only(own), mariadb->state.only(own)});
    }
    const auto* mysql = std::get_if<MysqlGtidSet>(&value_);
    return mysql != nullptr ? Transactions(mysql->of_server(server.uuid)) : Transactions();
}

std::vector<ServerIdentity> Transactions::writers_beyond(const Transactions& other) const
{
    std::vector<ServerIdentity> writers;
    if (const auto mariadb = both_as<MariadbHistory>(value_, other.value_)) {
        for (const auto& range : mariadb->first.state.ranges_beyond(mariadb->second.state)) {
            const ServerIdentity writer{range.server, ""};
            if (is_closed_domain(range.domain, range.server) &&
                !std::ranges::contains(writers, writer)) {
                writers.push_back(writer);
            }
        }
    } else if (const auto mysql = both_as<MysqlGtidSet>(value_, other.value_)) {
        for (auto& uuid : mysql->first.minus(mysql->second).servers()) {
            writers.push_back({0, std::move(uuid)});
        }
    }
    return writers;
}

Transactions Transactions::of_writers() const
{
    const auto* mariadb = std::get_if<MariadbHistory>(&value_);
    if (mariadb == nullptr) {
        return *this;
    }
    const auto by_writers = [](std::uint32_t domain, std::uint32_t writer) {
        return !is_closed_domain(domain, writer);
    };
    return Transactions(
        MariadbHistory{mariadb->position.only(by_writers), mariadb->state.only(by_writers)});
}

std::uint64_t Transactions::highest_billion() const
{
    std::uint64_t highest = 0;
    if (const auto* mariadb = std::get_if<MariadbHistory>(&value_)) {
        for (const auto& [domain, last] : mariadb->position.domains()) {
            highest = std::max(highest, is_closed_domain(domain, last.server) ? 0 : last.sequence);
        }
    }
    return highest - highest % numbers_between_gaps;
}

Transactions Transactions::without_closed_beyond(const Transactions& other) const
{
    const auto mariadb = both_as<MariadbHistory>(value_, other.value_);
    if (!mariadb) {
        return *this;
    }
    const auto& position = mariadb->first.position;
    const auto& theirs = mariadb->second.position;
    const auto beyond = position.only(is_closed_domain).ahead_of(theirs).domains();
    const auto is_beyond = [&](std::uint32_t domain, std::uint32_t /*writer*/) {
        return beyond.contains(domain);
    };
    return beyond.empty()
               ? *this
               : up_to(position.only(std::not_fn(is_beyond)).merged_with(theirs.only(is_beyond)));
}

Transactions Transactions::with_gap_before(const Transactions& later) const
{
    const auto mariadb = both_as<MariadbHistory>(value_, later.value_);
    if (!mariadb) {
        return *this;
    }
    auto position = mariadb->first.position;
    for (const auto& [domain, last] : mariadb->second.position.domains()) {
        const auto mine = position.domains().find(domain);
        const auto end = end_of_gap(mine == position.domains().end() ? 0 : mine->second.sequence);
        if (last.sequence > end) {
            position = position.merged_with(to_position({domain, last.server, end, end}));
        }
    }
    return up_to(position);
}

bool Transactions::beyond_has_writes_of(
    const ServerIdentity& server, const Transactions& other) const
{
    if (const auto mariadb = both_as<MariadbHistory>(value_, other.value_)) {
        return std::ranges::any_of(
            mariadb->first.state.ranges_beyond(mariadb->second.state), [&](const GtidRange& range) {
                return range.server == server.server_id &&
                       !is_closed_domain(range.domain, range.server);
            });
    }
    const auto mysql = both_as<MysqlGtidSet>(value_, other.value_);
    return mysql && !mysql->first.minus(mysql->second).of_server(server.uuid).empty();
}

} // namespace mmm::model
