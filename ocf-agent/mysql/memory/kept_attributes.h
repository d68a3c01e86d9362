// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Configuration management may remove all node attributes that it does not know. Each host keeps
// copies of its orders and results in its notes, and puts them back. The attribute "kept" tells
// such a sweep from an operator who removes one attribute on purpose.
#pragma once

#include "lib/base/result.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Puts the attributes back if they were swept away, and renews the copies. The caller holds
/// lock_upkeep(). Errors: those of the notes and of Pacemaker's tools; refused, without quorum.
Result<> keep_attributes(const ocf::Call& call);

/// The same in the background, for an order that has just been given.
void keep_attributes_soon(const ocf::Call& call);

/// For a host without the attribute "admin": the order that is about to be put back, if any. A host
/// that was set offline must not replicate meanwhile.
std::string swept_order(const ocf::Call& call);

} // namespace mmm::mysql
