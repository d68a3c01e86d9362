// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Configuration management may remove all node attributes that it does not know. Each host keeps
// copies of its orders and results in its notes, and puts them back. The attribute "kept" tells
// such a sweep from an operator who removes one attribute on purpose.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/gtid/transactions.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Puts the attributes back if they were swept away, and renews the copies. Only for
/// jobs::notes. Errors: those of the notes and of Pacemaker's tools; refused, without quorum.
Result<> keep_attributes(const ocf::Call& call);

/// The same in the background, if the host's attributes are not those of its copies.
void keep_attributes_soon(const ocf::Call& call, const model::NameValues& attributes);

/// Sets this host's attribute so that it survives a replacement of the whole configuration, too.
/// Errors: those of Pacemaker's tools.
Result<> set_kept_attribute(const ocf::Call& call, model::Stored what, const std::string& value);

/// Returns `text`, the value of this host's attribute, or else the copy that is about to be put
/// back. A host that was set offline must not replicate meanwhile, nor one that differs get
/// readers.
std::string with_swept_copy(const ocf::Call& call, model::Stored what, const std::string& text);

/// Raises this host's attribute "highest" to what it has executed. Every host does so, and so the
/// number outlasts the data, and the writer that has used it.
Result<> keep_highest_billion(const ocf::Call& call, const model::Transactions& executed);

} // namespace mmm::mysql
