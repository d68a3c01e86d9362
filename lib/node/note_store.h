// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps a host's durable notes in files below /var/lib/mmm-ha.
#pragma once

#include "lib/base/result.h"
#include "lib/base/state_file.h"
#include "lib/model/notes/host_notes.h"

#include <functional>
#include <optional>
#include <string>

namespace mmm::mysql {

/// Errors: a file is there and cannot be read.
Result<model::HostNotes> read_host_notes(const std::string& resource);

/// Changes the notes under a lock, durably. Errors: they cannot be read or written.
Result<>
change_notes(const std::string& resource, const std::function<void(model::HostNotes&)>& change);

/// The number of the last move that made this host the writer; 0 for none, and for notes that
/// cannot be read.
std::uint64_t last_own_move(const std::string& resource);

/// Tells this boot of the host from every other one.
std::string this_boot();

/// Begins a quarantine, or ends one, in the role and in the notes. Errors: either cannot be
/// written.
Result<> set_quarantine(const std::string& resource, const std::optional<std::string>& reason);

/// Copies a quarantine from the notes into the role, which does not survive a reboot.
Result<> recall_quarantine(const std::string& resource);

/// The notes as their files have them, by the ends of the files' names. Released versions read and
/// write the first three.
struct NoteFiles {
    StateValues binlog;
    StateValues power;
    StateValues own;
    StateValues host;
    StateValues kept = {};
};

NoteFiles print_notes(const model::HostNotes& notes);
model::HostNotes parse_notes(const NoteFiles& files);

} // namespace mmm::mysql
