// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Notes for the post-mortem (mmm_control history NUMBER).
#pragma once

#include "lib/model/history/move_history.h"

#include <string>

namespace mmm::mysql {

/// Adds the event to the history and tells the other hosts, both in the background. What has
/// already happened since the last move is left out. A time of 0 means now.
void note_event(const std::string& resource, model::EventEntry event);

} // namespace mmm::mysql
