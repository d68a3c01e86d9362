// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How the database agent signals to the agent of the writer's address on the same host that the
// server is writable. The address comes up at that moment, and not before.
#pragma once

#include <string>

namespace mmm::ocf {

/// `resource` is the server's resource, here and below.
void note_open_server(const std::string& resource);

/// Call this before the server is made read-only or stopped.
void note_closed_server(const std::string& resource);

bool is_server_open(const std::string& resource);

/// Returns the file that exists while the server is writable, for callers that watch its directory.
std::string open_mark_path(const std::string& resource);

/// True if the database agent has run on this host for that resource.
bool is_server_known(const std::string& resource);

} // namespace mmm::ocf
