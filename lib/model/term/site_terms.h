// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which of two sites may write. A site term is the time for which one site writes. Its number is in
// the record of each term of that site, and in a table of the data, where the other site reads it.
// A site that sees a higher number than its own stays closed. Pure.
#pragma once

#include "lib/model/term/writer_record.h"

#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

/// The latest row of that table; number 0 when there is none.
struct SiteTerm {
    std::uint64_t number = 0;
    /// The row asks the site that writes to close, so that the other one can take over.
    bool is_handover = false;

    bool operator==(const SiteTerm&) const = default;
};

/// The site term of the term that follows `last`; `in_data` is what the candidate has applied.
std::uint64_t next_site_number(const std::optional<WriterRecord>& last, const SiteTerm& in_data);

/// The term in which the cluster follows `source`.
WriterRecord term_of_source(
    const std::string& source, const std::optional<WriterRecord>& last, std::int64_t now_ms);

/// What a master sees that knows of no other writer in its cluster.
struct SiteSituation {
    struct Source {
        bool is_open = false;
        /// Nothing when the table could not be read there.
        std::optional<SiteTerm> term = std::nullopt;
    };

    std::string source_name;
    std::optional<WriterRecord> last = std::nullopt;
    bool has_ticket = false;
    /// This master is open, or another one answers that it is.
    bool is_open = false;
    /// Nothing when the source does not answer.
    std::optional<Source> source = std::nullopt;
};

enum class SiteChore {
    nothing,
    give_up_ticket, ///< Pacemaker then demotes the writer
    follow_source,  ///< put term_of_source() on record
    warn            ///< both sites are open, and no number says that this one has to close
};

SiteChore plan_site(const SiteSituation& situation);

} // namespace mmm::model
