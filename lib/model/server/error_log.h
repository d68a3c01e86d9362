// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A server's error log: where it is, and which of its lines says why a start failed. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// The files that the last log_error among a server's options may mean. The servers differ in what
/// they make of one without a name. None: the server logs to its standard error.
/// `options` are as --print-defaults prints them.
std::vector<std::string> error_log_files(
    std::string_view options,
    std::string_view datadir,
    std::string_view pid_file,
    std::string_view host);

/// Why a server ended, in its own words, from what it wrote since it was launched: the first error
/// that tells a cause, without time and tags. Values of options and parts of statements are left
/// out, since these may be passwords. Nothing when no line is an error.
std::optional<std::string> reason_in_log(std::string_view text);

} // namespace mmm::model
