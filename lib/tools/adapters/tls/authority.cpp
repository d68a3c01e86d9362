// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/tls/authority.h"

#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/tools/adapters/tls/digest.h"
#include "lib/tools/adapters/tls/openssl_error.h"
#include "lib/tools/adapters/tls/subject.h"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <array>
#include <cstdint>
#include <ctime>
#include <span>
#include <utility>

namespace mmm::tls {

namespace {

using SharedKey = std::shared_ptr<EVP_PKEY>;
using SharedCertificate = std::shared_ptr<X509>;
using Memory = std::unique_ptr<BIO, decltype(&BIO_free)>;
using Extensions = std::vector<std::pair<int, std::string>>;

constexpr std::string_view authority_prefix = "mmm-ha authority ";
/// A host whose clock has been reset must still accept the others.
constexpr const char* valid_from = "19700102000000Z";
constexpr std::time_t last_day_of_9999 = 253402214400;

Memory memory_with(std::string_view text)
{
    return {BIO_new_mem_buf(text.data(), static_cast<int>(text.size())), BIO_free};
}

template<typename Write>
std::string written_by(const Write& write)
{
    const Memory memory(BIO_new(BIO_s_mem()), BIO_free);
    std::string text;
    if (memory && write(memory.get()) == 1) {
        text.resize(BIO_ctrl_pending(memory.get()));
        BIO_read(memory.get(), text.data(), static_cast<int>(text.size()));
    }
    return text;
}

std::string pem_of(const SharedCertificate& certificate)
{
    return written_by([&](BIO* to) { return PEM_write_bio_X509(to, certificate.get()); });
}

std::vector<SharedCertificate> certificates_in(std::string_view text)
{
    std::vector<SharedCertificate> found;
    const auto memory = memory_with(text);
    while (auto* next =
               memory ? PEM_read_bio_X509(memory.get(), nullptr, nullptr, nullptr) : nullptr) {
        found.emplace_back(next, X509_free);
    }
    ERR_clear_error(); // the end of the text is one
    return found;
}

/// The empty passphrase keeps OpenSSL from asking at the terminal.
SharedKey key_in(std::string_view text)
{
    const auto memory = memory_with(text);
    std::string passphrase;
    return {
        memory ? PEM_read_bio_PrivateKey(memory.get(), nullptr, nullptr, passphrase.data())
               : nullptr,
        EVP_PKEY_free};
}

std::string common_name_of(const X509_NAME* name)
{
    const int index = X509_NAME_get_index_by_NID(name, NID_commonName, -1);
    if (index < 0) {
        return {};
    }
    const auto* text = X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, index));
    const std::span bytes(
        ASN1_STRING_get0_data(text), static_cast<std::size_t>(ASN1_STRING_length(text)));
    return {bytes.begin(), bytes.end()};
}

/// The NIST P-256 key whose number is a digest of the secret, by way of RFC 5915's encoding.
SharedKey key_of_secret(std::string_view secret)
{
    constexpr int rounds = 100000;
    constexpr int key_bytes = 32;
    const std::vector<unsigned char> salt(authority_prefix.begin(), authority_prefix.end());
    std::vector<unsigned char> number(key_bytes);
    if (PKCS5_PBKDF2_HMAC(
            secret.data(),
            static_cast<int>(secret.size()),
            salt.data(),
            static_cast<int>(salt.size()),
            rounds,
            EVP_sha256(),
            key_bytes,
            number.data()) != 1) {
        return {};
    }
    number.front() &= 0x7fU; // below the curve's order
    std::vector<unsigned char> encoded{0x30, 0x31, 0x02, 0x01, 0x01, 0x04, 0x20};
    constexpr std::array<unsigned char, 12> curve{
        0xa0, 0x0a, 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07};
    for (const auto byte : number) {
        encoded.push_back(byte);
    }
    for (const auto byte : curve) {
        encoded.push_back(byte);
    }
    const unsigned char* begin = encoded.data();
    return {
        d2i_PrivateKey(EVP_PKEY_EC, nullptr, &begin, static_cast<long>(encoded.size())),
        EVP_PKEY_free};
}

Extensions extensions_of_authority()
{
    return {
        {NID_basic_constraints, "critical,CA:TRUE"},
        {NID_key_usage, "critical,keyCertSign,cRLSign"},
        {NID_subject_key_identifier, "hash"}};
}

struct Subject {
    std::string name;
    EVP_PKEY* key;
    Extensions extensions;
};

/// Without an issuer the certificate signs itself. Each ends at another second of the year 9999, by
/// which lib/db/connection.cpp tells certificates apart. Null on failure.
SharedCertificate signed_certificate(const Subject& subject, X509* issuer, EVP_PKEY* issuers_key)
{
    constexpr std::uint64_t seconds_of_300_days = 300ULL * 24 * 60 * 60;
    SharedCertificate made(X509_new(), X509_free);
    std::array<unsigned char, 7> random{};
    if (!made || RAND_bytes(random.data(), random.size()) != 1) {
        return {};
    }
    std::uint64_t serial = 1;
    for (const auto byte : random) {
        serial = serial << 8U | byte;
    }
    auto* const certificate = made.get();
    issuer = issuer == nullptr ? certificate : issuer;
    const auto end = last_day_of_9999 - static_cast<std::time_t>(serial % seconds_of_300_days);
    bool works = X509_set_version(certificate, X509_VERSION_3) == 1 &&
                 ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), serial) == 1 &&
                 ASN1_TIME_set_string_X509(X509_getm_notBefore(certificate), valid_from) == 1 &&
                 ASN1_TIME_set(X509_getm_notAfter(certificate), end) != nullptr &&
                 set_subject(certificate, subject.name) &&
                 X509_set_issuer_name(certificate, X509_get_subject_name(issuer)) == 1 &&
                 X509_set_pubkey(certificate, subject.key) == 1;
    X509V3_CTX context{};
    X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
    for (const auto& [kind, value] : subject.extensions) {
        const std::unique_ptr<X509_EXTENSION, decltype(&X509_EXTENSION_free)> extension(
            X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str()), X509_EXTENSION_free);
        works = works && extension && X509_add_ext(certificate, extension.get(), -1) == 1;
    }
    return works && X509_sign(certificate, issuers_key, EVP_sha256()) > 0 ? made : nullptr;
}

} // namespace

Result<Authority> Authority::of_secret(std::string_view secret)
{
    constexpr std::size_t digits_in_name = 16;
    Authority authority;
    authority.key_ = key_of_secret(secret);
    auto* const key = authority.key_.get();
    if (key != nullptr) {
        const auto public_key = written_by([&](BIO* to) { return i2d_PUBKEY_bio(to, key); });
        authority.name_ = cat(authority_prefix, digest_of(public_key).substr(0, digits_in_name));
        authority.certificate_ =
            signed_certificate({authority.name_, key, extensions_of_authority()}, nullptr, key);
    }
    if (!authority.certificate_) {
        return openssl_error("make the cluster's certificate authority");
    }
    return authority;
}

std::string Authority::certificate() const
{
    return pem_of(certificate_);
}

Result<std::string> Authority::issue(
    const std::vector<std::string>& addresses,
    const std::optional<ServersOwnAuthority>& earlier) const
{
    // As MySQL's own: some clients offer no cipher for another kind of key.
    constexpr int level_of_128_bits = 3;
    const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> policy(
        SSL_CTX_new(TLS_method()), SSL_CTX_free);
    // A server does not start with a key that the host's OpenSSL finds too short.
    const unsigned key_bits =
        policy && SSL_CTX_get_security_level(policy.get()) >= level_of_128_bits ? 3072 : 2048;
    std::vector<std::string> names;
    names.reserve(addresses.size());
    for (const auto& address : addresses) {
        names.push_back(cat(net::parse_ip_address(address) ? "IP:" : "DNS:", address));
    }
    const SharedKey key(EVP_RSA_gen(key_bits), EVP_PKEY_free);
    const auto certificate =
        !key ? nullptr
             : signed_certificate(
                   {addresses.front(),
                    key.get(),
                    {{NID_basic_constraints, "critical,CA:FALSE"},
                     {NID_key_usage, "critical,digitalSignature,keyEncipherment"},
                     {NID_ext_key_usage, "serverAuth"},
                     {NID_authority_key_identifier, "keyid"},
                     {NID_subject_alt_name, join(names, ",")}}},
                   certificate_.get(),
                   key_.get());
    if (!certificate) {
        return openssl_error("make the server's certificate");
    }
    auto text = written_by([&](BIO* to) {
        return PEM_write_bio_PrivateKey(to, key.get(), nullptr, nullptr, 0, nullptr, nullptr);
    });
    text += pem_of(certificate);
    if (earlier) {
        const auto theirs = certificates_in(earlier->certificate);
        const auto their_key = key_in(earlier->key);
        const auto vouched = theirs.empty() || !their_key
                                 ? nullptr
                                 : signed_certificate(
                                       {name_, key_.get(), extensions_of_authority()},
                                       theirs.front().get(),
                                       their_key.get());
        if (!vouched) {
            return openssl_error("sign with the authority that MySQL has made");
        }
        text += pem_of(vouched) + pem_of(theirs.front());
    }
    return text + pem_of(certificate_);
}

std::optional<FoundAuthority> find_authority(std::string_view text)
{
    for (const auto& certificate : certificates_in(text)) {
        auto name = common_name_of(X509_get_subject_name(certificate.get()));
        if (name.starts_with(authority_prefix) &&
            name.find_first_not_of("0123456789abcdef", authority_prefix.size()) ==
                std::string::npos &&
            X509_self_signed(certificate.get(), 1) == 1) {
            return FoundAuthority{std::move(name), pem_of(certificate)};
        }
    }
    return std::nullopt;
}

bool is_made_by_mysql(const ServersOwnAuthority& authority, std::string_view server)
{
    const auto own = certificates_in(authority.certificate);
    const auto shown = certificates_in(server);
    const auto key = key_in(authority.key);
    const bool is_so = own.size() == 1 && !shown.empty() && key &&
                       common_name_of(X509_get_subject_name(own.front().get()))
                           .ends_with("_Auto_Generated_CA_Certificate") &&
                       X509_check_private_key(own.front().get(), key.get()) == 1 &&
                       X509_verify(shown.front().get(), key.get()) == 1;
    ERR_clear_error();
    return is_so;
}

} // namespace mmm::tls
