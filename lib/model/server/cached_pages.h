// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The pages in a server's buffer pool, summed up so briefly that a node attribute can carry them to
// the next writer. Pure.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// A buffer pool, in pages.
struct PoolCounts {
    std::uint64_t size = 0;
    std::uint64_t used = 0;
    std::uint64_t dirty = 0;
    std::uint64_t read = 0;    ///< from the disk, since the server's start
    std::uint64_t written = 0; ///< all that InnoDB has written since then, in pages of 16 KiB
};

/// The numbers of a server's tablespaces by name. Each server gives numbers of its own.
using Tablespaces = std::map<std::string, std::uint32_t, std::less<>>;

struct PageId {
    std::uint32_t space = 0;
    std::uint32_t page = 0;

    auto operator<=>(const PageId&) const = default;
};

/// Neighbouring pages of a tablespace.
struct PageRun {
    PageId first;
    std::uint32_t length = 0;
    std::uint32_t cached = 0; ///< how many of them were in the pool

    bool operator==(const PageRun&) const = default;
};

using PageRuns = std::vector<PageRun>;

/// A run has 44 characters at most, and an argument of Pacemaker's tools 128 KiB.
constexpr std::size_t most_page_runs = 2000;

/// One line of InnoDB's file ib_buffer_pool: "SPACE,PAGE".
std::optional<PageId> parse_page_line(std::string_view line);

/// Exact as long as half of `most` runs suffice. Otherwise the smallest gaps are bridged, and of
/// too many tablespaces those with the fewest pages are left out.
PageRuns sum_up_pages(std::vector<PageId> pages, std::size_t most = most_page_runs);

/// The text of a file ib_buffer_pool with all pages of the runs.
std::string page_lines(const PageRuns& runs);

/// mmm_control holds this user-level lock on a server while it has an order for that host. So
/// mmm_mond need not ask Pacemaker in each round, and the work ends with the command, even if that
/// is killed.
constexpr std::string_view warming_lock = "mmm_warming";

/// The attribute "warm" of a host: an order of mmm_control, until the host puts its answer there.
struct WarmMessage {
    enum class Kind {
        list, ///< order: sum up the most recently used `percent` of the pool
        load, ///< order: read `runs` into the pool
        working,
        done, ///< after `list` it has the `runs`
        failed
    };

    Kind kind = Kind::list;
    std::int64_t id = 0; ///< the same in an order and its answers
    int percent = 0;
    PageRuns runs = {};
    std::string error = {};

    [[nodiscard]] bool is_order() const { return kind == Kind::list || kind == Kind::load; }

    [[nodiscard]] std::string to_text() const;
    static std::optional<WarmMessage> parse(std::string_view text);

    bool operator==(const WarmMessage&) const = default;
};

} // namespace mmm::model
