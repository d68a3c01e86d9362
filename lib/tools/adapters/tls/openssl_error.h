// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Turns OpenSSL's error queue into an Error.
#pragma once

#include "lib/base/result.h"

#include <string_view>

namespace mmm::tls {

/// "could not <what>: <the first of OpenSSL's reasons>". Empties the queue.
Error openssl_error(std::string_view what);

} // namespace mmm::tls
