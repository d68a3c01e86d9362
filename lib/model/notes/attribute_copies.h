// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether a host's copies of its node attributes are newer than the cluster's configuration. Pure.
#pragma once

#include "lib/model/notes/host_notes.h"
#include "lib/model/stored/stored_state.h"

#include <string_view>

namespace mmm::model {

/// `kept` is the configuration's value of that attribute. It is empty after all attributes were
/// removed. It differs from the host's copy after another configuration has replaced the one in
/// which the host recorded a crash, as when the other master of two returns.
inline bool
are_copies_newer(const HostNotes& notes, std::string_view resource, std::string_view kept)
{
    const auto copy = notes.attributes.find(attribute_name("kept", resource));
    return kept.empty() || (copy != notes.attributes.end() && copy->second != kept);
}

} // namespace mmm::model
