// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Takes passwords and the server's words out of text that leaves the host. Pure.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace mmm::model {

constexpr std::string_view removed_secret = "[removed]";

using Secrets = std::set<std::string>;

/// Undoes the escapes in the value of an XML attribute.
std::string from_xml(std::string_view value);

/// The values that a configuration gives to names like "password": of an option file, a file of
/// MySQL-MMM, the CIB, or a server's options with one on each line.
Secrets secrets_in(std::string_view configuration);

/// Two nets, since each alone has holes: the known secrets go wherever they stand, and so does what
/// follows a word like "password" in its line. Of an nvpair only the value goes: the CIB stays XML.
std::string without_secrets(std::string_view text, const Secrets& known);

/// Output of "journalctl --output=short-iso" without the entries of database servers. One that logs
/// to syslog does so in Pacemaker's unit, and quotes rows.
std::string journal_without_server(std::string_view journal);

} // namespace mmm::model
