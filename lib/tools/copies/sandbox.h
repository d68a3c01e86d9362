// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A view of the file systems for one child program, in which it can change nothing but the
// directories that it is given: a mount namespace in which all else is read-only.
#pragma once

#include "lib/base/fd.h"
#include "lib/base/result.h"

#include <string>
#include <utility>
#include <vector>

namespace mmm::copies {

struct Sandbox {
    struct Directory {
        std::string path;
        std::string seen_at; ///< a directory that is there, and that the child sees no more
    };

    std::vector<Directory> writable = {};
    std::vector<std::string> hidden = {}; ///< directories that the child finds empty
    bool only_hides = false;              ///< nothing becomes read-only
};

/// What has to be opened before the child is made.
class OpenSandbox {
public:
    /// Errors: what the system says; the kernel has to be of version 5.12 at least.
    static Result<OpenSandbox> open(const Sandbox& sandbox);

    /// In the child, as root, with system calls only. Returns errno of what failed, else 0.
    [[nodiscard]] int enter() const;

private:
    std::vector<std::pair<Fd, std::string>> mounts_;
    std::vector<std::string> hidden_;
    bool only_hides_ = false;
};

} // namespace mmm::copies
