// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The certificate authority of a cluster. Each host derives its key from the same secret, so no
// host has to sign for another one. All text is PEM. Nothing that it signs expires.
#pragma once

#include "lib/base/result.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct x509_st;     // OpenSSL's own tag
struct evp_pkey_st; // OpenSSL's own tag

namespace mmm::tls {

/// The authority that a MySQL server has made for itself.
struct ServersOwnAuthority {
    std::string certificate;
    std::string key;
};

class Authority {
public:
    static Result<Authority> of_secret(std::string_view secret);

    /// "mmm-ha authority 0123456789abcdef": the same for the same secret, and no secret itself.
    [[nodiscard]] const std::string& name() const { return name_; }

    [[nodiscard]] std::string certificate() const;

    /// Returns a new key, its certificate for these addresses and DNS names, and the chain to this
    /// authority. With `earlier`, clients that trust that authority accept the certificate too.
    [[nodiscard]] Result<std::string> issue(
        const std::vector<std::string>& addresses,
        const std::optional<ServersOwnAuthority>& earlier) const;

private:
    Authority() = default;

    std::string name_;
    std::shared_ptr<evp_pkey_st> key_;
    std::shared_ptr<x509_st> certificate_;
};

struct FoundAuthority {
    std::string name;
    std::string certificate;
};

/// The first certificate of an Authority in the text.
std::optional<FoundAuthority> find_authority(std::string_view text);

/// True if MySQL has made this authority, the key is its key, and it has signed `server`.
bool is_made_by_mysql(const ServersOwnAuthority& authority, std::string_view server);

} // namespace mmm::tls
