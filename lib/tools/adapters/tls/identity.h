// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The key and certificate with which one end of a connection authenticates. They are created for
// one connection, and the peer knows their fingerprint. There is no certificate authority and no
// file.
#pragma once

#include "lib/base/result.h"

#include <memory>
#include <string>

struct x509_st;     // OpenSSL's own tag
struct evp_pkey_st; // OpenSSL's own tag

namespace mmm::tls {

class Identity {
public:
    /// Creates a new key (NIST P-256) and a self-signed certificate.
    static Result<Identity> make();

    /// SHA-256 of the certificate as 64 hexadecimal digits. It is not secret.
    [[nodiscard]] const std::string& fingerprint() const { return fingerprint_; }

    [[nodiscard]] x509_st* certificate() const { return certificate_.get(); }

    [[nodiscard]] evp_pkey_st* key() const { return key_.get(); }

private:
    Identity(std::shared_ptr<evp_pkey_st> key, std::shared_ptr<x509_st> certificate);

    std::shared_ptr<evp_pkey_st> key_;
    std::shared_ptr<x509_st> certificate_;
    std::string fingerprint_;
};

/// Fingerprint of any certificate, as above; empty when there is none.
std::string fingerprint_of(const x509_st* certificate);

} // namespace mmm::tls
