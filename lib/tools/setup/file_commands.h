// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Commands for files that use only what POSIX guarantees. Ubuntu's tools, for example, are not
// GNU's, and differ in their extensions.
#pragma once

#include <string>
#include <vector>

namespace mmm::config_tool {

/// Replaces the file with the command's input, and makes its directory if needed.
std::vector<std::string>
replacing_file(const std::string& path, const std::string& mode, const std::string& group = "root");

/// `owner` is "user:group".
std::vector<std::string> making_directory(
    const std::string& path, const std::string& mode, const std::string& owner = "root:root");

/// Gives the file the owner and the group of `model`.
std::vector<std::string> copying_owner(const std::string& model, const std::string& path);

} // namespace mmm::config_tool
