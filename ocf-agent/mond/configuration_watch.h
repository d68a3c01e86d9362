// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Waits for changes of the cluster configuration. Pacemaker replaces its file on disk at each
// change, and inotify(7) reports that.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"

namespace mmm::mond {

class ConfigurationWatch {
public:
    /// If inotify is unavailable, that is logged and each wait ends after ten seconds.
    ConfigurationWatch();

    /// Returns true soon after a change, and only once for a burst of changes. Returns false at the
    /// deadline.
    bool wait(Deadline deadline);

private:
    Fd notices_;
};

} // namespace mmm::mond
