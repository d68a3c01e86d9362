// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Does for the server's package what it leaves to its systemd unit, which is masked in a cluster.
#pragma once

#include "lib/node/settings.h"

namespace mmm::mysql {

/// An upgrade of Debian's or Ubuntu's MySQL closes the socket's directory to all local users, and
/// counts on the unit to open it again.
void reopen_socket_directory(const Settings& settings);

/// Their logrotate removes the error log, and tells only a server of the unit, or one whose account
/// debian-sys-maint has this host's password. Starts a background process only if that was missed.
void reopen_rotated_logs(const Settings& settings);

} // namespace mmm::mysql
