// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Interface settings that exist only below /proc/sys/net, in the process's network namespace.
#pragma once

#include <string>

namespace mmm::net {

/// True if IPv6 is switched off for this interface, or the kernel has no IPv6.
bool is_ipv6_disabled(const std::string& link_name);

/// Turns promote_secondaries on for as long as this object lives. When the primary IPv4 address of
/// a network is removed, the kernel then promotes a secondary address instead of dropping them all.
/// Does nothing if the setting is already on or cannot be changed.
class SecondariesPromoted {
public:
    explicit SecondariesPromoted(const std::string& link_name);
    ~SecondariesPromoted();

    SecondariesPromoted(const SecondariesPromoted&) = delete;
    SecondariesPromoted& operator=(const SecondariesPromoted&) = delete;
    SecondariesPromoted(SecondariesPromoted&&) = delete;
    SecondariesPromoted& operator=(SecondariesPromoted&&) = delete;

private:
    std::string path_;
    bool switched_;
};

} // namespace mmm::net
