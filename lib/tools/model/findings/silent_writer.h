// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Recognises a failed writer before the cluster has acted on it. Pure.
#pragma once

#include "lib/tools/model/findings/rule.h"

namespace mmm::model {

/// The host is still listed as the writer, but its server is down or cut off.
bool has_died_unrecorded(const Review& at, const Host& writer);

/// True if the writer has died in that way, or has dropped out of the cluster.
bool is_writer_silent(const Review& at);

} // namespace mmm::model
