// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/monitoring/alert_event.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::int64_t recent_move_ms = 300000;

AlertSubject subject_of_attribute(const AlertCall& call)
{
    for (const auto& value : stored::table) {
        const auto prefix = whole_name(value, "");
        if (value.use == stored::alerts && call.attribute.starts_with(prefix) &&
            call.attribute != prefix) {
            return {AlertTopic::attribute, call.attribute.substr(prefix.size()), value.name};
        }
    }
    return {};
}

/// Below mmmObjects.mmmEvent.
Oid event_object(std::uint32_t object)
{
    constexpr std::uint32_t objects = 1;
    constexpr std::uint32_t event = 8;
    Oid oid = mib_root();
    oid.insert(oid.end(), {objects, event, object, 0});
    return oid;
}

constexpr std::uint32_t event_resource = 1;
constexpr std::uint32_t event_host = 2;
constexpr std::uint32_t event_state = 3;
constexpr std::uint32_t event_reason = 4;
constexpr std::uint32_t event_check = 5;
constexpr std::uint32_t event_from = 6;
constexpr std::uint32_t event_move_kind = 7;
constexpr std::uint32_t event_interruption = 8;
constexpr std::uint32_t event_code = 9;
constexpr std::uint32_t event_level = 10;

bool is_news(const std::optional<Checks>& told, const std::string& name, const Check& check)
{
    if (!told) {
        return !check.ok;
    }
    const auto before = told->find(name);
    // A check that is published for the first time has not recovered from anything.
    return before == told->end() ? !check.ok : before->second.ok != check.ok;
}

} // namespace

AlertSubject subject_of(const AlertCall& call)
{
    if (call.kind == "attribute") {
        return subject_of_attribute(call);
    }
    if (call.kind == "node" && call.description == "lost") {
        return {AlertTopic::lost, {}};
    }
    if (call.kind == "resource" && call.task == "promote" && call.rc) {
        return {
            *call.rc == 0 ? AlertTopic::opened : AlertTopic::refused,
            call.resource.substr(0, call.resource.find(':'))};
    }
    return {};
}

Oid notification_oid(Notification::Kind kind)
{
    constexpr std::uint32_t notifications = 0;
    Oid oid = mib_root();
    oid.insert(oid.end(), {notifications, static_cast<std::uint32_t>(kind)});
    return oid;
}

std::vector<std::pair<Oid, MibValue>> variables_of(const Notification& told)
{
    using Kind = Notification::Kind;
    constexpr std::size_t longest_word = 255;
    std::vector<std::pair<Oid, MibValue>> variables{
        {event_object(event_resource), mib_text(told.resource, longest_word)},
        {event_object(event_host), mib_text(told.host, longest_word)}};
    const auto add = [&](std::uint32_t object, MibValue value) {
        variables.emplace_back(event_object(object), std::move(value));
    };
    if (told.kind == Kind::writer_moved) {
        add(event_from, mib_text(told.from, longest_word));
        add(event_move_kind, mib_number(told.move));
        if (told.interruption_ms) {
            const auto shown = std::max<std::int64_t>(*told.interruption_ms, 0);
            add(event_interruption, Gauge{static_cast<std::uint64_t>(shown)});
        }
        return variables;
    }
    if (told.kind == Kind::state_changed) {
        add(event_state, mib_number(told.state));
    } else if (told.kind == Kind::check_failed || told.kind == Kind::check_recovered) {
        add(event_check, mib_number_of_check(told.check));
    } else if (!told.code.empty()) {
        add(event_code, told.code);
        add(event_level, static_cast<std::int32_t>(told.level) + 1);
    }
    add(event_reason, mib_text(told.reason));
    return variables;
}

std::vector<Notification> check_notifications(
    const AlertSubject& subject,
    const std::string& host,
    const std::optional<Checks>& told,
    const Checks& published,
    std::int64_t now)
{
    std::vector<Notification> news;
    for (const auto& [name, check] : published) {
        if (!is_news(told, name, check) || (!told && now - check.since > news_seconds)) {
            continue;
        }
        Notification one;
        one.kind =
            check.ok ? Notification::Kind::check_recovered : Notification::Kind::check_failed;
        one.resource = subject.resource;
        one.host = host;
        one.check = name;
        one.reason = check.message;
        news.push_back(std::move(one));
    }
    return news;
}

std::vector<Notification> risk_notifications(
    const AlertSubject& subject,
    const std::string& host,
    const std::vector<Doubt>& told,
    const std::vector<Doubt>& published)
{
    std::vector<Notification> news;
    for (const auto& doubt : published) {
        if ((doubt.trouble == Trouble::expiry || doubt.trouble == Trouble::login) &&
            !std::ranges::contains(told, doubt)) {
            auto& one = news.emplace_back();
            one.kind = Notification::Kind::failover_at_risk;
            one.resource = subject.resource;
            one.host = host;
            one.reason = doubt.text();
        }
    }
    return news;
}

std::optional<MoveEntry>
recent_move_to(const std::vector<HistoryEntry>& history, const std::string& host, std::int64_t now)
{
    constexpr std::int64_t thousand = 1000;
    std::optional<MoveEntry> last;
    for (const auto& entry : history) {
        if (const auto* move = std::get_if<MoveEntry>(&entry)) {
            last = *move;
        }
    }
    const bool fits = last && last->to == host && now * thousand - last->time_ms < recent_move_ms;
    return fits ? last : std::nullopt;
}

std::optional<bool>
tells_of_loss(const ClusterStatus& status, const std::string& self, const std::string& lost)
{
    if (status.dc.empty() || status.dc == lost) {
        return std::nullopt;
    }
    return status.dc == self;
}

std::vector<Notification>
finding_notifications(const ClusterSnapshot& seen, FindingCounts& last_look, FindingCounts& told)
{
    const auto& resource = seen.roles.database;
    auto groups = seen.assessment.grouped();
    for (const auto& [key, count] : told) {
        // Nothing has ended just because the cluster cannot be read.
        if (auto parts = split(key, "/"); seen.reachable && key.starts_with(resource + "/")) {
            parts.resize(3);
            groups.try_emplace({parts[1], parts[2]});
        }
    }
    std::vector<Notification> news;
    auto before = std::exchange(last_look, {});
    for (const auto& [id, findings] : groups) {
        const auto key = cat(resource, "/", id.first, "/", id.second);
        const auto count = last_look[key] = findings.size();
        const bool has_lasted = before.contains(key) && before[key] == count;
        if ((!has_lasted && id.first != automatic_rebuild) ||
            (std::exchange(told[key], count) >= count && count > 0)) {
            continue;
        }
        auto& one = news.emplace_back();
        one.kind =
            count > 0 ? Notification::Kind::finding_began : Notification::Kind::finding_ended;
        one.resource = resource;
        std::tie(one.code, one.host) = id;
        for (const auto& finding : findings) {
            one.level = finding.level();
            one.reason += cat(to_text(finding), ". ");
        }
        one.reason += seen.assessment.verdict;
    }
    std::erase_if(told, [](const auto& entry) { return entry.second == 0; });
    return news;
}

} // namespace mmm::model
