// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Everything that a command of mmm_restore works with, and the three things that it may restore.
#pragma once

#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/copies/restored_data.h"
#include "mmm-compat/mmm_restore/run_restore.h"

#include <chrono>
#include <string>

namespace mmm::restore {

constexpr std::chrono::seconds cluster_limit{30};
constexpr std::chrono::minutes join_limit{10};

struct RestoreContext {
    const RestoreCommand& command;
    const copies::ThisHost& host;
    copies::Store store;
    const Tell& tell;
    const copies::Stopped& stopped;

    /// Tells its warnings.
    [[nodiscard]] Result<copies::Restoration> plan() const;

    /// Errors: refused for a backup of another cluster.
    [[nodiscard]] Result<> check_mark(const model::Backup& backup, bool has_to_follow) const;

    /// The cluster as it is after a moment.
    [[nodiscard]] Result<copies::ThisHost> look_again() const;

    /// A null pointer when there is none.
    [[nodiscard]] const model::Host* writer() const;
};

/// What a dry run prints.
Outcome planned(const RestoreContext& context, const std::string& plan);

/// The same for a restore: `what` becomes of the data.
Outcome planned(
    const RestoreContext& context, const copies::Restoration& restoration, const std::string& what);

/// `who` has the data, and `word` is what has become of it.
Outcome restored(
    const RestoreContext& context,
    const std::string& who,
    const std::string& backup,
    const copies::RestoredData& data,
    const std::string& word);

Outcome restore_host(const RestoreContext& context);
Outcome restore_cluster(const RestoreContext& context);

/// An earlier restore was ended while the data changed places: what is complete goes into its
/// place.
Outcome finish_exchange(const RestoreContext& context);

} // namespace mmm::restore
