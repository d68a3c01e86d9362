// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// SHA-256 checksums, which identify a file's content.
#pragma once

#include <memory>
#include <string>
#include <string_view>

struct evp_md_ctx_st; // OpenSSL's own tag

namespace mmm::tls {

class Digest {
public:
    Digest();

    void add(std::string_view bytes);

    /// Ends the digest and returns it in hexadecimal, like sha256sum. Empty if OpenSSL failed.
    std::string finish();

private:
    std::shared_ptr<evp_md_ctx_st> context_;
    bool works_;
};

std::string digest_of(std::string_view bytes);

} // namespace mmm::tls
