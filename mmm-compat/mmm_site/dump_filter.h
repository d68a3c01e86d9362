// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Takes the position out of a dump on its way to the server. A position that came with the first
// rows would make a host with half of the data look like a replica. Pure.
#pragma once

#include "lib/model/server/server_facts.h"

#include <optional>
#include <string>
#include <string_view>

namespace mmm::site {

class DumpFilter {
public:
    /// Gives what goes on to the server of this piece and of those before. Holds back little: long
    /// lines pass in pieces.
    std::string pass(std::string_view piece);
    /// What is left at the end of the dump.
    std::string finish();

    /// Where the source's binary log stood at the dump's snapshot.
    [[nodiscard]] const model::LogPlace& place() const { return place_; }

    /// The same as MySQL's GTIDs; nothing when the dump names none.
    [[nodiscard]] const std::optional<std::string>& gtids() const { return gtids_; }

private:
    /// True when the whole statement in held_ is about the position.
    bool take_position();

    std::string held_;
    bool is_passing_line_ = false;
    model::LogPlace place_;
    std::optional<std::string> gtids_;
};

} // namespace mmm::site
