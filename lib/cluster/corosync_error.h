// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Turns a return code of corosync's libraries into an Error. Pure.
#pragma once

#include "lib/base/cat.h"
#include "lib/base/result.h"

#include <string_view>

namespace mmm::cluster {

/// `code` is a cs_error_t.
inline Error corosync_error(std::string_view what, int code)
{
    return Error{
        Errc::unreachable, cat("could not ", what, ": corosync answers with error ", code)};
}

} // namespace mmm::cluster
