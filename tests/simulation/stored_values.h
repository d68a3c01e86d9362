// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The rows of lib/model/stored/stored_state.h in a simulated cluster: the values that they have
// had, and a way to change them behind the agent's back. A row is found by its kind and its name.
#pragma once

#include "lib/base/state_file.h"
#include "lib/model/stored/stored_state.h"
#include "tests/simulation/scheduler.h"

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace simulation {

using StoredRow = mmm::model::stored::Value;

/// None if the table has no such row.
const StoredRow* find_row(std::string_view name);

/// Empty `values` delete. A host that is off has no runtime files and no transient attributes.
void put_stored(const StoredRow& row, Host& host, const mmm::StateValues& values);

/// Notes nothing without Rules::keeps_earlier_values.
class EarlierValues {
public:
    /// `name` is an attribute's whole name, or a path. A cluster property has an empty `node`.
    void note(const std::string& node, std::string_view name, const mmm::StateValues& values);
    void note_text(const std::string& node, std::string_view name, const std::string& text);

    /// When the row got a value that it had not had before, rounded up to milliseconds.
    [[nodiscard]] std::vector<Time> moments(const StoredRow& row, const Host& host) const;

    /// Empty if the row had no value then.
    [[nodiscard]] mmm::StateValues at(Time moment, const StoredRow& row, const Host& host) const;

    [[nodiscard]] bool is_property(const StoredRow& row) const;

private:
    using Changes = std::map<Time, mmm::StateValues>;

    [[nodiscard]] const Changes& changes_of(const StoredRow& row, const Host& host) const;

    std::map<std::pair<std::string, std::string>, Changes> changes_; ///< by node and name
};

} // namespace simulation
