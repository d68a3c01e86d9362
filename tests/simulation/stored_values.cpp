// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/stored_values.h"

#include "lib/node/agent_state_file.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace simulation {

namespace {

namespace stored = mmm::model::stored;

/// The only field of a value that is a plain text.
constexpr const char* text_field = "text";

std::string without_directory(std::string_view path)
{
    return std::string(path.substr(path.rfind('/') + 1));
}

std::string name_of_row(const StoredRow& row)
{
    return without_directory(mmm::model::whole_name(row, world().rules.resource));
}

std::string text_in(const mmm::StateValues& values)
{
    return values.contains(text_field) ? values.at(text_field) : std::string();
}

void put_file(Host& host, const std::string& path, const mmm::StateValues& values)
{
    auto& now = world();
    if (path == mmm::model::stored_path("mysql-R.state", now.rules.resource)) {
        // The state is completed from other files of its host.
        auto& where = now.scheduler.current()->host;
        auto* before = std::exchange(where, &host);
        host.agent_state = mmm::mysql::parse_agent_state(now.rules.resource, values);
        where = before;
    } else if (path == mmm::model::stored_path("mysql-R.history", now.rules.resource)) {
        host.history_texts[path] = text_in(values);
        host.histories[path] = mmm::model::parse_history(text_in(values));
    } else if (values.empty()) {
        host.files.erase(path);
        std::erase_if(
            host.copied_logs, [&](const auto& copy) { return copy.first.starts_with(path + "/"); });
    } else {
        host.files[path] = {values, values};
    }
}

/// A file of that name in any directory, or else a property of the cluster.
void put_elsewhere(Host& host, const std::string& name, const mmm::StateValues& values)
{
    const auto file = std::ranges::find_if(
        host.files, [&](const auto& one) { return without_directory(one.first) == name; });
    if (file != host.files.end()) {
        put_file(host, std::string(file->first), values);
    } else {
        world().attributes.set_property(name, text_in(values));
    }
}

} // namespace

const StoredRow* find_row(std::string_view name)
{
    const auto found = std::ranges::find(stored::table, name, &StoredRow::name);
    return found == stored::table.end() ? nullptr : &*found;
}

void put_stored(const StoredRow& row, Host& host, const mmm::StateValues& values)
{
    auto& attributes = world().attributes;
    const auto name = name_of_row(row);
    switch (row.kind) {
    case stored::transient:
    case stored::unlisted:
        if (world().pacemaker.is_member(host)) {
            attributes.update(host.name, name, text_in(values), row.kind == stored::unlisted, -1);
        }
        break;
    case stored::permanent:
        attributes.set_permanent(host.name, name, text_in(values));
        break;
    case stored::lasting:
        put_file(host, mmm::cat(mmm::model::lasting_directory, "/", name), values);
        break;
    case stored::runtime:
        if (host.powered) {
            put_file(host, mmm::cat(mmm::model::runtime_directory, "/", name), values);
        }
        break;
    case stored::elsewhere:
        put_elsewhere(host, name, values);
    }
}

void EarlierValues::note(
    const std::string& node, std::string_view name, const mmm::StateValues& values)
{
    if (world().rules.keeps_earlier_values) {
        const auto moment = (world().scheduler.now() / millisecond + 1) * millisecond;
        changes_[{node, without_directory(name)}][moment] = values;
    }
}

void EarlierValues::note_text(
    const std::string& node, std::string_view name, const std::string& text)
{
    if (world().rules.keeps_earlier_values) {
        note(node, name, text.empty() ? mmm::StateValues() : mmm::StateValues{{text_field, text}});
    }
}

bool EarlierValues::is_property(const StoredRow& row) const
{
    return changes_.contains({"", name_of_row(row)});
}

const EarlierValues::Changes&
EarlierValues::changes_of(const StoredRow& row, const Host& host) const
{
    static const Changes none;
    const auto found = changes_.find({is_property(row) ? "" : host.name, name_of_row(row)});
    return found == changes_.end() ? none : found->second;
}

std::vector<Time> EarlierValues::moments(const StoredRow& row, const Host& host) const
{
    std::vector<Time> moments;
    std::set<mmm::StateValues> seen;
    for (const auto& [moment, values] : changes_of(row, host)) {
        if (!values.empty() && seen.insert(values).second) {
            moments.push_back(moment);
        }
    }
    return moments;
}

mmm::StateValues EarlierValues::at(Time moment, const StoredRow& row, const Host& host) const
{
    const auto& changes = changes_of(row, host);
    const auto later = changes.upper_bound(moment);
    return later == changes.begin() ? mmm::StateValues() : std::prev(later)->second;
}

} // namespace simulation
