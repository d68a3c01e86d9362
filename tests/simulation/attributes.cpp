// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/attributes.h"

#include "tests/simulation/world.h"

#include <iterator>
#include <utility>

namespace simulation {

namespace {

/// Empty when there is none.
std::string value_in(const auto& map, const std::string& first, const std::string& second)
{
    const auto values = map.find(first);
    if (values == map.end()) {
        return {};
    }
    const auto value = values->second.find(second);
    return value == values->second.end() ? std::string() : value->second;
}

/// True when that changes anything.
bool put(Attributes::ByName& values, const std::string& name, const std::string& value)
{
    const auto before = values.find(name);
    if (before == values.end()) {
        return !value.empty() && values.emplace(name, value).second;
    }
    if (before->second == value) {
        return false;
    }
    if (value.empty()) {
        values.erase(before);
    } else {
        before->second = value;
    }
    return true;
}

} // namespace

void Attributes::update(
    const std::string& node,
    const std::string& name,
    const std::string& value,
    bool is_private,
    Time dampening)
{
    world().earlier_values.note_text(node, name, value);
    auto& attribute = attributes_[name];
    attribute.is_private = is_private;
    // As daemons/attrd of Pacemaker: another dampening writes what is there at once, and each new
    // value begins the dampening anew.
    if (dampening >= 0 && std::exchange(attribute.dampening, dampening) != dampening &&
        !is_private) {
        write(name);
    }
    if (!put(attribute.values, node, value) || is_private) {
        return;
    }
    const auto write_if_last = [this, &attribute, name, change = ++attribute.changes] {
        if (change == attribute.changes) {
            write(name);
        }
    };
    scheduler_.after(attribute.dampening + millisecond, write_if_last);
}

void Attributes::write(const std::string& name)
{
    const auto& attribute = attributes_[name];
    bool is_new = false;
    for (auto& [node, values] : status_) {
        if (!attribute.values.contains(node)) {
            is_new = put(values, name, {}) || is_new;
        }
    }
    for (const auto& [node, value] : attribute.values) {
        is_new = put(status_[node], name, value) || is_new;
    }
    if (is_new) {
        changed_();
    }
}

const Attributes::ByName& Attributes::of_all(const std::string& name) const
{
    static const ByName nobody;
    const auto found = attributes_.find(name);
    return found == attributes_.end() ? nobody : found->second.values;
}

std::string Attributes::in_status(const std::string& node, const std::string& name) const
{
    return value_in(status_, node, name);
}

void Attributes::forget(const std::string& node)
{
    for (auto& [name, attribute] : attributes_) {
        attribute.values.erase(node);
    }
    status_.erase(node);
}

void Attributes::set_permanent(
    const std::string& node, const std::string& name, const std::string& value)
{
    world().earlier_values.note_text(node, name, value);
    if (put(cib_.permanent[node], name, value)) {
        reconfigured();
    }
}

std::string Attributes::permanent(const std::string& node, const std::string& name) const
{
    return value_in(cib_.permanent, node, name);
}

void Attributes::set_property(const std::string& name, const std::string& value)
{
    world().earlier_values.note_text("", name, value);
    if (put(cib_.properties, name, value)) {
        save_copy();
    }
}

void Attributes::set_admin_epoch(const std::string& number)
{
    cib_.admin_epoch = number;
    save_copy();
}

void Attributes::save_copy()
{
    if (world().rules.is_administered) {
        copies_[(scheduler_.now() / millisecond + 1) * millisecond] = cib_;
    }
}

void Attributes::reconfigured()
{
    save_copy();
    ++configuration_;
    changed_();
}

void Attributes::delete_permanent_values()
{
    cib_.permanent.clear();
    cib_.properties.clear();
    reconfigured();
}

void Attributes::remove_node(const std::string& node)
{
    forget(node);
    cib_.permanent.erase(node);
    drop_saved_copies();
    reconfigured();
}

void Attributes::restore(Time saved_at)
{
    cib_ = std::prev(copies_.upper_bound(saved_at))->second;
    reconfigured();
}

void Attributes::drop_saved_copies()
{
    copies_ = {{0, cib_}};
}

std::vector<Time> Attributes::moments_of_copies() const
{
    std::vector<Time> moments;
    for (const auto& [moment, copy] : copies_) {
        moments.push_back(moment);
    }
    return moments;
}

} // namespace simulation
