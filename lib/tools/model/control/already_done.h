// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The decision that a command has nothing to do. Pure.
#pragma once

#include <string>

namespace mmm::model {

/// A success, unlike the plain sentence with which a decision refuses.
struct AlreadyDone {
    std::string sentence;
};

} // namespace mmm::model
