// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Splits a monitoring program in two. The reader asks Pacemaker and the servers, and never sees a
// request. Its child, the listener, parses the requests after it has sealed itself (seal.h). All
// that the listener can tell the reader is one byte, which names a document.
#pragma once

#include "lib/base/result.h"

#include <functional>
#include <string>

namespace mmm::monitoring {

enum class Document : char { metrics, status, mib };

using Documents = std::function<std::string(Document)>;

/// Runs `listen` in a child, and answers its questions with `read` until the child ends. Returns
/// the child's exit status, which is the result of `listen`. The child ends with the caller. It
/// gets a copy of the caller's memory, so call this before any password is read. Errors: the child
/// could not start, or was killed.
Result<int>
run_listener(const std::function<int(const Documents& ask)>& listen, const Documents& read);

} // namespace mmm::monitoring
