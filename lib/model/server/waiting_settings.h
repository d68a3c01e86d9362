// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which settings of the option files a running server does not have yet. Pure.
#pragma once

#include "lib/model/server/server_options.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// A number that is the same in every version of this program.
std::string digest_of(std::string_view text);

/// The options with a digest in place of each value, which may be a password.
ServerOptions digests_of(const ServerOptions& options);

/// Contains no values, because everybody in the cluster can read it.
struct WaitingSettings {
    std::vector<std::string> names = {};
    /// True if the files changed after the server started, and their earlier content is unknown.
    bool is_unknown = false;
    bool is_unreadable = false; ///< the server program rejects the files

    [[nodiscard]] bool empty() const { return names.empty() && !is_unknown && !is_unreadable; }

    bool operator==(const WaitingSettings&) const = default;
};

struct SettingsSeen {
    ServerOptions digests_at_start;
    ServerOptions in_files;
    ServerOptions variables; ///< of the running server, as far as it has reported them
    ServerOptions variable_digests_at_start = {};
};

/// Returns the options that changed in the files since the server started, except those that SET
/// GLOBAL has already set to the new value. A removed option waits while its old value is in force.
WaitingSettings find_waiting_settings(const SettingsSeen& seen);

/// For a node attribute; empty when nothing waits.
std::string to_text(const WaitingSettings& waiting);
WaitingSettings parse_waiting_settings(std::string_view text);

/// For people.
std::string describe(const WaitingSettings& waiting);

} // namespace mmm::model
