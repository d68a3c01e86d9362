// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Renaming and removing with errors that name the files.
#pragma once

#include "lib/base/result.h"

#include <functional>
#include <string>
#include <string_view>

namespace mmm::copies {

bool is_there(const std::string& path);

Result<> rename_file(const std::string& from, const std::string& to);

/// Moves the entries of a directory for whose names `wanted` holds into another one on the same
/// file system.
Result<> move_entries(
    const std::string& from,
    const std::string& to,
    const std::function<bool(std::string_view name)>& wanted);

/// For root alone. One that is there already is no error; one around it that is missing is made,
/// too, so that everybody gets through it.
Result<> make_directory(const std::string& path);

/// Does nothing for one that is not empty, or not there.
void remove_if_empty(const std::string& path);

/// One that is not there is no error.
Result<> remove_tree(const std::string& path);

} // namespace mmm::copies
