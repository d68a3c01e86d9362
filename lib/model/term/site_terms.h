// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which of two sites may write. A site term is the time for which one site writes. Its number is
// stored in each term record of that site, and in a database table that the other site reads. A
// site that sees a higher number than its own stays read-only. Pure.
#pragma once

#include "lib/model/term/writer_record.h"

#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

/// The latest row of the site term table; number 0 if the table has no row.
struct SiteTerm {
    std::uint64_t number = 0;
    /// True if the row asks the writing site to become read-only, so that the other site can take
    /// over.
    bool is_handover = false;

    bool operator==(const SiteTerm&) const = default;
};

/// Returns the site term number for the term after `last`. `in_data` is the latest row that the
/// candidate has applied.
std::uint64_t next_site_number(const std::optional<WriterRecord>& last, const SiteTerm& in_data);

/// Returns the record of a term in which the cluster replicates from the external `source`.
WriterRecord term_of_source(
    const std::string& source, const std::optional<WriterRecord>& last, std::int64_t now_ms);

/// The situation as seen by a master that knows of no other writer in its cluster.
struct SiteSituation {
    struct Source {
        bool is_open = false;
        /// Empty if the table could not be read on the source.
        std::optional<SiteTerm> term = std::nullopt;
    };

    std::string source_name;
    std::optional<WriterRecord> last = std::nullopt;
    bool has_ticket = false;
    /// True if this master is writable, or another master reports that it is writable.
    bool is_open = false;
    /// Empty if the source does not answer.
    std::optional<Source> source = std::nullopt;
};

enum class SiteChore {
    nothing,
    give_up_ticket, ///< Pacemaker then demotes the writer
    follow_source,  ///< record term_of_source()
    warn            ///< both sites are writable; the site terms do not make this one yield
};

SiteChore plan_site(const SiteSituation& situation);

} // namespace mmm::model
