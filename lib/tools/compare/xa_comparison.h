// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Compares which XA transactions are prepared. No query shows their rows.
#pragma once

#include "lib/tools/compare/schema_comparison.h"

namespace mmm::control {

/// Adds the result to `host.found`. A list that cannot be read counts only if `is_in_doubt`.
void compare_prepared_xa(
    ComparedServer& reference, ComparedHost& host, bool is_in_doubt, const CompareMonitor& monitor);

} // namespace mmm::control
