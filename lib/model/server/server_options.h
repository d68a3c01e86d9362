// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A server's options, as "mysqld --print-defaults" prints them. Pure.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct ServerOption {
    std::string name; ///< in lower case, with underscores, and without the prefix "loose"
    std::optional<std::string> value;
    std::string spelling; ///< the name as it was written

    bool operator==(const ServerOption&) const = default;
};

/// In the order in which the server takes them.
using OptionList = std::vector<ServerOption>;

/// `further` are arguments of the command line, which follow those of the files.
OptionList list_options(std::string_view printed, const std::vector<std::string>& further = {});

/// Nothing if the option is not set, or "skip-" has turned it off. Empty for one without a value.
std::optional<std::string> last_value(const OptionList& options, std::string_view name);

/// Keyed by the name of the option or variable.
using ServerOptions = std::map<std::string, std::string, std::less<>>;

/// True for a cumulative option: each of its lines counts.
bool adds_up(std::string_view option);

/// The last value wins, except for cumulative options.
ServerOptions by_name(const OptionList& options);

/// What an option file names in its lines "!include" and "!includedir".
struct OptionIncludes {
    std::vector<std::string> files;
    std::vector<std::string> directories;
};

OptionIncludes includes_in(std::string_view option_file);

} // namespace mmm::model
