// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What of a server's binary log goes into the archive, and how that goes on from what is there.
// Pure.
#pragma once

#include "lib/tools/model/copies/archive_line.h"
#include "lib/tools/model/copies/logged_transaction.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

namespace mmm::model {

/// The file of the log from which on the archive can be continued, of files before which the server
/// had logged `headers`, oldest first. Nothing when even the first one is too late.
std::optional<std::size_t>
first_file_to_read(const ArchiveLine& line, const std::vector<Transactions>& headers);

/// The same for an archive that has nothing yet: it shall lead on from the position of the last
/// backup, if there is one and the log goes back so far.
std::size_t first_file_of_archive(
    const std::optional<Transactions>& backed_up, const std::vector<Transactions>& headers);

class LogSorter {
public:
    enum class Sort { archived, wanted, uncommitted };

    /// `line` may be empty, and has to outlive the sorter. `start` is what the server had logged
    /// before the first transaction that is sorted. `executed` is told by MySQL, whose log has
    /// transactions before they are committed.
    LogSorter(const ArchiveLine& line, Transactions start, std::optional<Transactions> executed);

    /// In the order of the log.
    Sort sort(const LoggedTransaction& transaction);

    /// At the end: what the server has besides the wanted transactions.
    [[nodiscard]] Transactions before() const;

    /// The server has transactions that are neither in the archive nor in its log.
    [[nodiscard]] bool leaves_hole() const;

    /// What the archive has and the server has not, as text; empty for nothing.
    [[nodiscard]] std::string withdrawn() const;

private:
    [[nodiscard]] bool is_archived(const LoggedTransaction& transaction) const;
    void begin_domain(const GtidRange& first);

    const ArchiveLine& line_;
    Transactions end_; ///< of the line
    Transactions common_;
    std::optional<Transactions> executed_;
    Transactions wanted_;
    std::set<std::uint32_t> parted_; ///< domains in which the log has left the line
};

} // namespace mmm::model
