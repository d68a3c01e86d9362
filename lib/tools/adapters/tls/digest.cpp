// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/tls/digest.h"

#include <openssl/evp.h>

#include <array>

namespace mmm::tls {

Digest::Digest()
    : context_(EVP_MD_CTX_new(), EVP_MD_CTX_free)
    , works_(context_ != nullptr && EVP_DigestInit_ex(context_.get(), EVP_sha256(), nullptr) == 1)
{
}

void Digest::add(std::string_view bytes)
{
    works_ = works_ && EVP_DigestUpdate(context_.get(), bytes.data(), bytes.size()) == 1;
}

std::string Digest::finish()
{
    constexpr std::string_view digits = "0123456789abcdef";
    std::array<unsigned char, EVP_MAX_MD_SIZE> bytes{};
    unsigned size = 0;
    works_ = works_ && EVP_DigestFinal_ex(context_.get(), bytes.data(), &size) == 1;
    std::string text;
    for (unsigned i = 0; works_ && i < size; ++i) {
        text += {digits[bytes.at(i) >> 4U], digits[bytes.at(i) & 0xfU]};
    }
    return text;
}

std::string digest_of(std::string_view bytes)
{
    Digest digest;
    digest.add(bytes);
    return digest.finish();
}

} // namespace mmm::tls
