// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Server errors that several statements handle: by number, or by message text where a number has
// many meanings.
#pragma once

#include <string_view>

namespace mmm::db {

constexpr unsigned table_access_denied = 1142;
constexpr unsigned unreadable_source_files = 1201;
constexpr unsigned lock_wait_timeout = 1205;
constexpr unsigned no_such_log_event = 1220;
constexpr unsigned workers_left_gaps = 1802;
constexpr std::string_view no_such_log = "Could not find target log";

} // namespace mmm::db
