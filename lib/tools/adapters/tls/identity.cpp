// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/tls/identity.h"

#include "lib/base/cat.h"
#include "lib/tools/adapters/tls/openssl_error.h"
#include "lib/tools/adapters/tls/subject.h"

#include <openssl/evp.h>
#include <openssl/x509.h>

#include <array>
#include <utility>

namespace mmm::tls {

namespace {

constexpr long valid_before_seconds = -24L * 60 * 60; // the clocks of two hosts differ
constexpr long valid_after_seconds = 30L * 24 * 60 * 60;
constexpr int version_3 = 2;

/// The serial number has to differ between certificates of one name, and is nobody's secret.
bool fill_in(X509* certificate, EVP_PKEY* key)
{
    return X509_set_version(certificate, version_3) == 1 &&
           ASN1_INTEGER_set(X509_get_serialNumber(certificate), 1) == 1 &&
           X509_gmtime_adj(X509_getm_notBefore(certificate), valid_before_seconds) != nullptr &&
           X509_gmtime_adj(X509_getm_notAfter(certificate), valid_after_seconds) != nullptr &&
           set_subject(certificate, "mmm-ha transfer") &&
           X509_set_issuer_name(certificate, X509_get_subject_name(certificate)) == 1 &&
           X509_set_pubkey(certificate, key) == 1 && X509_sign(certificate, key, EVP_sha256()) > 0;
}

} // namespace

Identity::Identity(std::shared_ptr<EVP_PKEY> key, std::shared_ptr<X509> certificate)
    : key_(std::move(key))
    , certificate_(std::move(certificate))
    , fingerprint_(fingerprint_of(certificate_.get()))
{
}

Result<Identity> Identity::make()
{
    const std::shared_ptr<EVP_PKEY> key(EVP_EC_gen("P-256"), EVP_PKEY_free);
    const std::shared_ptr<X509> certificate(X509_new(), X509_free);
    if (!key || !certificate || !fill_in(certificate.get(), key.get())) {
        return openssl_error("make a certificate");
    }
    return Identity(key, certificate);
}

std::string fingerprint_of(const X509* certificate)
{
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    if (certificate == nullptr ||
        X509_digest(certificate, EVP_sha256(), digest.data(), &size) != 1) {
        return {};
    }
    constexpr std::string_view digits = "0123456789abcdef";
    std::string text;
    for (unsigned i = 0; i < size; ++i) {
        text += digits[digest.at(i) >> 4U];
        text += digits[digest.at(i) & 0xfU];
    }
    return text;
}

} // namespace mmm::tls
