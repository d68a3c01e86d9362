// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Names the subject of a certificate that is being made.
#pragma once

#include <openssl/x509.h>

#include <memory>
#include <string_view>
#include <vector>

namespace mmm::tls {

/// Since OpenSSL 4 a certificate's own name cannot be changed in place.
inline bool set_subject(X509* certificate, std::string_view common_name)
{
    const std::vector<unsigned char> bytes(common_name.begin(), common_name.end());
    const std::unique_ptr<X509_NAME, decltype(&X509_NAME_free)> name(
        X509_NAME_new(), X509_NAME_free);
    return name &&
           X509_NAME_add_entry_by_NID(
               name.get(),
               NID_commonName,
               MBSTRING_ASC,
               bytes.data(),
               static_cast<int>(bytes.size()),
               -1,
               0) == 1 &&
           X509_set_subject_name(certificate, name.get()) == 1;
}

} // namespace mmm::tls
