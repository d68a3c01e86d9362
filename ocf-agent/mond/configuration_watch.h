// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Waits for changes of the cluster's configuration: Pacemaker replaces its file on disk with each,
// which inotify(7) tells.
#pragma once

#include "lib/base/fd.h"

namespace mmm::mond {

class ConfigurationWatch {
public:
    /// Without inotify, which is logged, each wait ends after ten seconds.
    ConfigurationWatch();

    /// Returns soon after a change, once for changes that come together.
    void wait();

private:
    Fd notices_;
};

} // namespace mmm::mond
