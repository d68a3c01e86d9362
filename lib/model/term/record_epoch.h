// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps an old copy of the cluster's configuration from bringing back old records. Pure.
//
// Pacemaker never takes a copy with a lower admin_epoch, so each change of the records raises it.
// A push of the section "configuration" leaves admin_epoch alone. A stamp inside that section
// repeats the number, and after such a push the two differ.
#pragma once

#include "lib/model/term/term_mark.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::model {

/// RecordEpoch::last_term after all hosts have been restored from a backup.
constexpr std::string_view terms_begin_anew = "restored";

struct RecordEpoch {
    std::int64_t admin_epoch = 0;
    /// "2003". After an old push it lists the databases whose records have been renewed since:
    /// "2004 only mysql".
    std::string stamp = {};
    /// The cluster property with the TermMark of one database. It outlasts the writer's node.
    std::string last_term = {};

    [[nodiscard]] TermMark last_mark() const { return TermMark::parse(last_term).value_or({}); }

    /// True if a term has ever been recorded in this cluster, under whatever resource name.
    [[nodiscard]] bool has_had_terms() const;

    /// False if the records of this database may be older than some that the cluster has had.
    [[nodiscard]] bool is_current(std::string_view resource) const;

    bool operator==(const RecordEpoch&) const = default;
};

enum class EpochStep {
    amendment,
    renewal,  ///< the writer has made the records true again
    promotion ///< a renewal that outweighs the amendments of a writer that is cut off
};

/// `last_term` is the new value of that property. The result has none if the property is to stay:
/// only a promotion replaces a later mark.
RecordEpoch raised(
    const RecordEpoch& epoch,
    EpochStep step,
    std::string_view resource,
    std::string_view last_term = {});

} // namespace mmm::model
