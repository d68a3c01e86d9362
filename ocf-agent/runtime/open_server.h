// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the agent of the database tells that of the writer's address, on the same host: the address
// comes up when the server opens, and not before.
#pragma once

#include <string>

namespace mmm::ocf {

/// `resource` is that of the server, here and below.
void note_open_server(const std::string& resource);

/// It is about to be closed or stopped.
void note_closed_server(const std::string& resource);

bool is_server_open(const std::string& resource);

/// The file that is there while the server is open, for those who watch its folder.
std::string open_mark_path(const std::string& resource);

/// The database's agent has been at work on this host under that name.
bool is_server_known(const std::string& resource);

} // namespace mmm::ocf
