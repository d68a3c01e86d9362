// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Records on disk how far a transfer of data to or from this host has got. After a kill or a power
// cut the next process reads the journal, and continues or undoes the transfer.
#pragma once

#include "lib/base/result.h"

#include <string>

namespace mmm::replace {

enum class Step {
    none,
    copying,   ///< the new data is being made beside the old data, which is untouched
    emptied,   ///< the old data is gone, and the new data is not complete
    replacing, ///< the new data is complete, and is being moved into the data directory
    joining,   ///< the new data is in the data directory
    giving,    ///< this host is the donor; its server is stopped while its files are copied
    ended
};

struct Journal {
    std::string transfer; ///< the id of the transfer
    Step step = Step::none;
    bool keeps_old = false; ///< the old data has transactions that are kept nowhere else
};

/// `name` is the database's resource. The step is Step::none if there is no journal.
Journal read_journal(const std::string& name);

/// Durably.
Result<> write_journal(const std::string& name, const Journal& journal);

} // namespace mmm::replace
