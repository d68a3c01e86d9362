// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the configuration section in a CIB document.
#pragma once

#include "lib/base/result.h"
#include "lib/cluster/xml_document.h"

namespace mmm::cluster {

struct CibConfiguration {
    XmlElement all;
    XmlElement resources;
};

/// "cibadmin --query" prints the configuration with or without a <cib> element around it.
/// Errors: malformed_input when the document has no configuration.
inline Result<CibConfiguration> find_configuration(const XmlDocument& document)
{
    auto found = document.root();
    if (found.name() == "cib") {
        found = found.child("configuration").value_or(found);
    }
    const auto resources = found.child("resources");
    if (found.name() != "configuration" || !resources) {
        return Error{Errc::malformed_input, "not the configuration of a cluster"};
    }
    return CibConfiguration{found, *resources};
}

} // namespace mmm::cluster
