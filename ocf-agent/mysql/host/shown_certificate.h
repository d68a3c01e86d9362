// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A site may replace the cluster's certificate by its own. The other hosts must not believe that of
// a connection, which anybody on the network could answer; so the host tells them through
// Pacemaker.
#pragma once

#include "lib/base/deadline.h"
#include "lib/node/settings.h"

#include <string>

namespace mmm::mysql {

/// Publishes whether this host's server shows the cluster's certificate. Failures are logged.
void tell_of_certificate(const Settings& settings, Deadline deadline);

/// Demands the cluster's certificate no longer of the hosts that have told of another one, or none.
void hear_of_certificates(const Settings& settings, Deadline deadline);

} // namespace mmm::mysql
