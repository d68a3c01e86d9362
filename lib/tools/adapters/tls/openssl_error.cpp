// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/tls/openssl_error.h"

#include "lib/base/cat.h"

#include <openssl/err.h>

namespace mmm::tls {

Error openssl_error(std::string_view what)
{
    const auto code = ERR_get_error();
    const char* reason = code == 0 ? nullptr : ERR_reason_error_string(code);
    ERR_clear_error();
    return Error{
        Errc::internal,
        cat("could not ", what, ": ", reason == nullptr ? "OpenSSL gives no reason" : reason)};
}

} // namespace mmm::tls
