// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Parses the parameter ip with its prefixes, and picks the addresses of one clone instance. Pure.
#pragma once

#include "ocf-agent/vip/vip_settings.h"

namespace mmm::vip {

/// The addresses parsed from a list. The errors name the words that could not be parsed.
struct AddressList {
    std::vector<WantedAddress> addresses;
    std::vector<Error> errors;
};

/// `list` is the parameter ip. `mask_name` and `mask` are the name and value of the parameter that
/// gives the prefix of addresses without their own (cidr_netmask or netmask, may be empty).
AddressList
parse_address_list(std::string_view list, std::string_view mask_name, std::string_view mask);

/// Instance i of a globally unique clone holds the i-th address; any other resource holds all of
/// them. With `shifts` (unique_clone_address) instance i holds the single IPv4 address plus i.
Result<std::vector<WantedAddress>> addresses_of_instance(
    const std::vector<WantedAddress>& list, const ocf::Environment& environment, bool shifts);

} // namespace mmm::vip
