// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The MIB's values on their way from the reading process to the listening one. Pure.
#pragma once

#include "lib/tools/model/monitoring/mib_values.h"

#include <string>
#include <string_view>

namespace mmm::monitoring {

/// One line for each object: its identifier, a space, a letter for its type, and its value.
std::string encode_mib(const model::MibValues& values);

/// Takes only what encode_mib() has made.
model::MibValues decode_mib(std::string_view document);

} // namespace mmm::monitoring
